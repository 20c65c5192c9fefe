using Grpc.Core;

namespace Microkernel.Store.External;

/// <summary>What a failed call says of the member that was asked.</summary>
internal static class EtcdFailure
{
    private static readonly string NoLeader = StoreError.NoLeader.Status.Detail;

    /// <summary>Tells whether another member may answer what this one could not.</summary>
    public static bool IsOfMember(Status status) =>
        status.StatusCode is StatusCode.Unavailable or StatusCode.DeadlineExceeded or StatusCode.Cancelled
            or StatusCode.Internal;

    /// <summary>Says what went wrong, with the cause that gRPC keeps beside it.</summary>
    public static string Describe(Status status) =>
        status.DebugException is { } cause && !status.Detail.Contains(cause.Message, StringComparison.Ordinal)
            ? $"{status.Detail} {cause.Message}"
            : status.Detail;

    /// <summary>
    /// Tells whether nothing was done: a member without a leader refuses requests that ask for one before it looks at
    /// them.
    /// </summary>
    public static bool IsUndone(Status status) => status.Detail == NoLeader;

    /// <summary>Tells whether a new login may help.</summary>
    public static bool IsOfLogin(string detail) =>
        detail.EndsWith("etcdserver: invalid auth token", StringComparison.Ordinal)
        || detail.EndsWith("etcdserver: user name is empty", StringComparison.Ordinal)
        || detail.EndsWith("etcdserver: revision of auth store is old", StringComparison.Ordinal);
}
