using Grpc.Core;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.State;
using Microkernel.Store;

namespace Microkernel.Core.Hosting;

/// <summary>Remedies for errors of an external etcd, in terms of etcd's flags and this core's settings.</summary>
internal static class EtcdAdvice
{
    private static readonly Dictionary<string, string> ByError = new()
    {
        [StoreError.TooManyOperations.Status.Detail] =
            "nothing was changed; start each member of etcd with a higher --max-txn-ops, or apply fewer objects at once",
        [StoreError.RequestTooLarge.Status.Detail] =
            "nothing was changed; start each member of etcd with a higher --max-request-bytes (1.5 MiB by default), " +
            "or apply fewer objects at once",
        [StoreError.NoSpace.Status.Detail] =
            "nothing was changed; run 'etcdctl defrag' for each member of etcd, then 'etcdctl alarm disarm'",
        ["etcdserver: user name is empty"] = "etcd asks for a user: set store-user and store-password-file",
        ["etcdserver: authentication failed, invalid user ID or password"] =
            "set store-user and store-password-file to what etcd knows",
        ["etcdserver: permission denied"] =
            $"store-user needs a role in etcd that may read and write the keys that begin with {Table.Root}",
    };

    /// <summary>Returns what fixes an error; null where that is not known.</summary>
    public static string? For(Status status) =>
        // gRPC itself refuses what is more than half a MiB beyond etcd's limit.
        MessageTooLarge.Is(status)
            ? ByError[StoreError.RequestTooLarge.Status.Detail]
            : ByError.GetValueOrDefault(status.Detail);
}
