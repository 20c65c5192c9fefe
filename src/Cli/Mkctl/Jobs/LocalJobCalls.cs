using Grpc.Core;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Workflows;

namespace Microkernel.Cli.Jobs;

/// <summary>The calls of a job that mkctl runs itself.</summary>
internal sealed class LocalJobCalls(CommandSession session, CancellationToken cancellation) : JobCalls
{
    /// <inheritdoc/>
    public override Task<T> ReadAsync<T>(Func<CallInvoker, CallOptions, AsyncUnaryCall<T>> start) =>
        AsRpcAsync(session.Cluster.CallAsync(start, cancellation, isRead: true));

    /// <inheritdoc/>
    public override Task<T> ChangeAsync<T>(Func<CallInvoker, CallOptions, AsyncUnaryCall<T>> start) =>
        AsRpcAsync(session.Cluster.CallAsync(start, cancellation));

    private static async Task<T> AsRpcAsync<T>(Task<T> call)
    {
        try
        {
            return await call;
        }
        catch (CommandFailure e)
        {
            var code = e.ExitCode switch
            {
                _ when e.IsUnknownCall => StatusCode.Unimplemented,
                ExitCodes.Unreachable or ExitCodes.Timeout => StatusCode.Unavailable,
                _ when e.IsDenied => StatusCode.PermissionDenied,
                ExitCodes.Refused => StatusCode.FailedPrecondition,
                ExitCodes.Conflict => StatusCode.Aborted,
                ExitCodes.NotFound => StatusCode.NotFound,
                _ => StatusCode.Unknown,
            };
            throw new RpcException(new Status(code, e.Message));
        }
    }
}
