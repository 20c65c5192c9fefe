using Grpc.Core;

namespace Microkernel.Kernel.Drivers;

/// <summary>Words for a call that failed.</summary>
internal static class CallFailures
{
    public const string TimedOut = "the call timed out";

    /// <summary>Why it failed. gRPC gives no reason for a call whose time ran out.</summary>
    public static string Reason(this RpcException failure) =>
        failure.Status.Detail is { Length: > 0 } detail ? detail
        : failure.StatusCode == StatusCode.DeadlineExceeded ? TimedOut
        : $"the call failed ({failure.StatusCode})";
}
