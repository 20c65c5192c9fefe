using Grpc.Core;
using Microkernel.Driver.V1;

namespace Microkernel.Kernel.Drivers;

/// <summary>
/// Calls a driver. A caller that still holds an instance which the core has released, such as a swap whose new instance
/// has died, gets the same error as for any driver that is gone.
/// </summary>
/// <param name="channel">The way to the driver.</param>
/// <param name="wake">Wakes an idle driver for a unary call: drivers that can be idle have no others.</param>
internal sealed class DriverCallInvoker(CallInvoker channel, Func<Task>? wake = null) : CallInvoker
{
    public override TResponse BlockingUnaryCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options, TRequest request) =>
        Begin(() => channel.BlockingUnaryCall(method, host, options, request));

    public override AsyncUnaryCall<TResponse> AsyncUnaryCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options, TRequest request)
    {
        // What is asked of every driver at intervals would keep all of them running.
        if (request is GetMetricsRequest or PruneFilesRequest || wake?.Invoke() is not { IsCompleted: false } awake)
        {
            return Begin(() => channel.AsyncUnaryCall(method, host, options, request));
        }

        // The core reads neither headers nor trailers of a call; those of a failure are in its exception.
        return new AsyncUnaryCall<TResponse>(
            AnswerAsync(), Task.FromResult(Metadata.Empty), () => Status.DefaultSuccess, () => Metadata.Empty,
            () => { });

        async Task<TResponse> AnswerAsync()
        {
            await awake;
            return await Begin(() => channel.AsyncUnaryCall(method, host, options, request));
        }
    }

    public override AsyncServerStreamingCall<TResponse> AsyncServerStreamingCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options, TRequest request) =>
        Begin(() => channel.AsyncServerStreamingCall(method, host, options, request));

    public override AsyncClientStreamingCall<TRequest, TResponse> AsyncClientStreamingCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options) =>
        Begin(() => channel.AsyncClientStreamingCall(method, host, options));

    public override AsyncDuplexStreamingCall<TRequest, TResponse> AsyncDuplexStreamingCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options) =>
        Begin(() => channel.AsyncDuplexStreamingCall(method, host, options));

    private static T Begin<T>(Func<T> call)
    {
        try
        {
            return call();
        }
        catch (ObjectDisposedException)
        {
            throw new RpcException(new Status(StatusCode.Unavailable, "the driver's instance is gone"));
        }
    }
}
