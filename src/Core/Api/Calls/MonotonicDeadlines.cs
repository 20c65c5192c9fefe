using Grpc.Core;
using Grpc.Core.Interceptors;
using Microkernel.Kernel.Drivers;

namespace Microkernel.Api.Calls;

/// <summary>
/// Ends a call when the time to its deadline has passed. gRPC compares deadlines with the time of day, and waits on
/// when that is set back. Such a call never fails without a reason, because records take an empty one for success.
/// </summary>
internal sealed class MonotonicDeadlines(TimeProvider time) : Interceptor
{
    /// <summary>While the clock is left alone, gRPC ends the call first.</summary>
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(1);

    /// <summary>About the longest that a timer takes.</summary>
    private static readonly TimeSpan LimitMax = TimeSpan.FromDays(40);

    public override AsyncUnaryCall<TResponse> AsyncUnaryCall<TRequest, TResponse>(
        TRequest request, ClientInterceptorContext<TRequest, TResponse> context,
        AsyncUnaryCallContinuation<TRequest, TResponse> continuation)
    {
        var call = continuation(request, context);
        if (context.Options.Deadline - time.GetUtcNow().UtcDateTime is not { Ticks: > 0 } limit || limit > LimitMax)
        {
            return call;
        }

        return new AsyncUnaryCall<TResponse>(
            AnswerAsync(), call.ResponseHeadersAsync, call.GetStatus, call.GetTrailers, call.Dispose);

        async Task<TResponse> AnswerAsync()
        {
            try
            {
                return await call.ResponseAsync.WaitAsync(limit + Margin, time);
            }
            catch (TimeoutException)
            {
                call.Dispose();
                throw new RpcException(new Status(StatusCode.DeadlineExceeded, CallFailures.TimedOut));
            }
            catch (RpcException e) when (string.IsNullOrEmpty(e.Status.Detail))
            {
                throw new RpcException(new Status(e.StatusCode, e.Reason(), e.Status.DebugException), e.Trailers);
            }
        }
    }
}
