using Grpc.Core;

namespace Microkernel.Store;

/// <summary>A request to the store failed, and changed nothing unless the error says that this is not known.</summary>
/// <remarks>Being an <see cref="RpcException"/>, it reaches a gRPC client as the status that etcd would send.</remarks>
public sealed class StoreException : RpcException
{
    /// <summary>Creates an exception for a known error.</summary>
    /// <param name="error">What went wrong.</param>
    public StoreException(StoreError error)
        : base((error ?? throw new ArgumentNullException(nameof(error))).Status) => Error = error;

    /// <summary>Creates an exception for a known error that can be fixed.</summary>
    /// <param name="error">What went wrong.</param>
    /// <param name="advice">What to do about it, for people; null for nothing.</param>
    public StoreException(StoreError error, string? advice)
        : base(Advised((error ?? throw new ArgumentNullException(nameof(error))).Status, advice)) => Error = error;

    /// <summary>Gets what went wrong.</summary>
    public StoreError Error { get; }

    private static Status Advised(Status status, string? advice) =>
        advice is null ? status : new Status(status.StatusCode, $"{status.Detail}: {advice}");
}
