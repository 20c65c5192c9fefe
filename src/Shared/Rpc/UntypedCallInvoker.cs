using System.Collections.Concurrent;
using Grpc.Core;

namespace Microkernel.Rpc;

/// <summary>Makes calls with one request as <see cref="UntypedMethod"/>s; others are rare, and stay typed.</summary>
public sealed class UntypedCallInvoker(CallInvoker channel) : CallInvoker
{
    /// <summary>A channel keeps something for each instance of a method that it has seen.</summary>
    private static readonly ConcurrentDictionary<IMethod, Method<object, object>> Methods = new();

    /// <inheritdoc/>
    public override AsyncUnaryCall<TResponse> AsyncUnaryCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options, TRequest request)
    {
        var call = channel.AsyncUnaryCall(Untyped(method), host, options, request);
        return new AsyncUnaryCall<TResponse>(
            TypedAsync<TResponse>(call.ResponseAsync), call.ResponseHeadersAsync, call.GetStatus, call.GetTrailers,
            call.Dispose);
    }

    /// <inheritdoc/>
    public override AsyncServerStreamingCall<TResponse> AsyncServerStreamingCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options, TRequest request)
    {
        var call = channel.AsyncServerStreamingCall(Untyped(method), host, options, request);
        return new AsyncServerStreamingCall<TResponse>(
            new TypedReader<TResponse>(call.ResponseStream), call.ResponseHeadersAsync, call.GetStatus,
            call.GetTrailers, call.Dispose);
    }

    /// <inheritdoc/>
    public override TResponse BlockingUnaryCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options, TRequest request) =>
        (TResponse)channel.BlockingUnaryCall(Untyped(method), host, options, request);

    /// <inheritdoc/>
    public override AsyncClientStreamingCall<TRequest, TResponse> AsyncClientStreamingCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options) =>
        channel.AsyncClientStreamingCall(method, host, options);

    /// <inheritdoc/>
    public override AsyncDuplexStreamingCall<TRequest, TResponse> AsyncDuplexStreamingCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options) =>
        channel.AsyncDuplexStreamingCall(method, host, options);

    private static Method<object, object> Untyped<TRequest, TResponse>(Method<TRequest, TResponse> method) =>
        Methods.TryGetValue(method, out var known) ? known : Methods.GetOrAdd(method, UntypedMethod.Of(method));

    private static async Task<T> TypedAsync<T>(Task<object> response) => (T)await response;
}
