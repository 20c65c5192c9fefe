using Google.Protobuf;
using Grpc.Core;

namespace Simulation.Cluster.Calls;

/// <summary>The methods that a process serves.</summary>
internal sealed class CallTable : ServiceBinderBase
{
    private readonly Dictionary<string, Delegate> _handlers = [];
    private readonly Dictionary<string, UnaryServerMethod<IMessage, IMessage>> _encoded = [];

    public override void AddMethod<TRequest, TResponse>(
        Method<TRequest, TResponse> method, UnaryServerMethod<TRequest, TResponse>? handler)
    {
        _handlers[method.FullName] = handler!;
        _encoded[method.FullName] = async (request, context) =>
            (IMessage)await handler!(Recode<TRequest>(request), context);
    }

    public override void AddMethod<TRequest, TResponse>(
        Method<TRequest, TResponse> method, ServerStreamingServerMethod<TRequest, TResponse>? handler) =>
        _handlers[method.FullName] = handler!;

    /// <summary>Finds what serves a method; null when nothing does.</summary>
    public T? Find<T>(IMethod method)
        where T : Delegate => _handlers.GetValueOrDefault(method.FullName) as T;

    /// <summary>The same for a caller that has compiled the protos into types of its own.</summary>
    public UnaryServerMethod<TRequest, TResponse>? FindRecoding<TRequest, TResponse>(Method<TRequest, TResponse> method)
        where TRequest : class
        where TResponse : class => _encoded.GetValueOrDefault(method.FullName) is { } handler
        ? async (request, context) => Recode<TResponse>(await handler((IMessage)request, context))
        : null;

    private static T Recode<T>(IMessage message)
    {
        var copy = Activator.CreateInstance<T>();
        ((IMessage)copy!).MergeFrom(message.ToByteArray());
        return copy;
    }
}
