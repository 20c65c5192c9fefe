using Grpc.Core;

namespace Microkernel.Kernel.Drivers;

/// <summary>Words for a call that failed.</summary>
internal static class CallFailures
{
    /// <summary>Why it failed. gRPC gives no reason for a call whose time ran out.</summary>
    public static string Reason(this RpcException failure) =>
        failure.Status.Detail is { Length: > 0 } detail ? detail : "the call timed out";
}
