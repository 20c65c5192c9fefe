using Grpc.Core;
using Grpc.Core.Interceptors;

namespace Microkernel.Rpc;

/// <summary>Collects the methods of a service as <see cref="UntypedMethod"/>s.</summary>
/// <param name="interceptor">Sees each call of this service; null for none.</param>
internal sealed class UntypedBinder(Interceptor? interceptor) : ServiceBinderBase
{
    private readonly ServerServiceDefinition.Builder _service = ServerServiceDefinition.CreateBuilder();

    public ServerServiceDefinition Build() => _service.Build();

    public override void AddMethod<TRequest, TResponse>(
        Method<TRequest, TResponse> method, UnaryServerMethod<TRequest, TResponse>? handler) => AddUnary(
        UntypedMethod.Of(method),
        (request, call) => AnswerAsync(handler!((TRequest)request, call), task => ((Task<TResponse>)task).Result));

    public override void AddMethod<TRequest, TResponse>(
        Method<TRequest, TResponse> method, ClientStreamingServerMethod<TRequest, TResponse>? handler) =>
        AddClientStreaming(UntypedMethod.Of(method), (requests, call) => AnswerAsync(
            handler!(new TypedReader<TRequest>(requests), call), task => ((Task<TResponse>)task).Result));

    public override void AddMethod<TRequest, TResponse>(
        Method<TRequest, TResponse> method, ServerStreamingServerMethod<TRequest, TResponse>? handler) =>
        AddServerStreaming(
            UntypedMethod.Of(method), (request, responses, call) => handler!((TRequest)request, responses, call));

    public override void AddMethod<TRequest, TResponse>(
        Method<TRequest, TResponse> method, DuplexStreamingServerMethod<TRequest, TResponse>? handler) => AddDuplex(
        UntypedMethod.Of(method),
        (requests, responses, call) => handler!(new TypedReader<TRequest>(requests), responses, call));

    /// <summary>Not generic, or each type of response would have a state machine of its own.</summary>
    private static async Task<object> AnswerAsync(Task call, Func<Task, object> resultOf)
    {
        await call;
        return resultOf(call);
    }

    private void AddUnary(Method<object, object> method, UnaryServerMethod<object, object> handler) =>
        _service.AddMethod(method, interceptor is null
            ? handler
            : (request, call) => interceptor.UnaryServerHandler(request, call, handler));

    private void AddClientStreaming(
        Method<object, object> method, ClientStreamingServerMethod<object, object> handler) =>
        _service.AddMethod(method, interceptor is null
            ? handler
            : (requests, call) => interceptor.ClientStreamingServerHandler(requests, call, handler));

    private void AddServerStreaming(
        Method<object, object> method, ServerStreamingServerMethod<object, object> handler) =>
        _service.AddMethod(method, interceptor is null
            ? handler
            : (request, responses, call) =>
                interceptor.ServerStreamingServerHandler(request, responses, call, handler));

    private void AddDuplex(Method<object, object> method, DuplexStreamingServerMethod<object, object> handler) =>
        _service.AddMethod(method, interceptor is null
            ? handler
            : (requests, responses, call) =>
                interceptor.DuplexStreamingServerHandler(requests, responses, call, handler));
}
