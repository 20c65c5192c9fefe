using Microkernel.Kernel.State;
using Microkernel.Store;
using Microkernel.V1;

namespace Microkernel.Api.Objects;

/// <summary>Keeps the declared objects within their part of the store.</summary>
internal static class ObjectsSize
{
    /// <exception cref="Grpc.Core.RpcException">FAILED_PRECONDITION: the changes add what finds no room.</exception>
    public static void Check(ClusterSnapshot snapshot, IEnumerable<AuditChange> changes, StoreSpace space)
    {
        var added = changes.Sum(change => BytesOf(change.New) - BytesOf(change.Old));
        var bytesMax = StoreBudget.ObjectsBytes(space);
        var bytes = added > 0 ? snapshot.Objects.Values.Sum(BytesOf) + added : 0;
        if (added > 0 && bytes > bytesMax)
        {
            throw CallErrors.Precondition(
                $"the objects would take {bytes} bytes, and may take {bytesMax} of the store's quota: "
                + "delete some, or raise the setting store-quota on each node");
        }
    }

    private static long BytesOf(V1.Object? declared) => declared?.CalculateSize() ?? 0;
}
