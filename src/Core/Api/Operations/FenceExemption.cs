using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Api.Operations;

/// <summary>
/// Decides on FenceRequest.unless_stopped: a node need not be fenced for a resource that is stopped there.
/// </summary>
internal static class FenceExemption
{
    /// <summary>Whether the resource is stopped on the node now; a stop that is under way is waited for.</summary>
    public static async Task<bool> HoldsAsync(
        ClusterTracker tracker, StateWriter writer, string node, string resource, CancellationToken ct)
    {
        // What this node has applied may be old, and a start may have begun since.
        await writer.ReadBarrierAsync(ct);
        var snapshot = await tracker.WaitUntilAsync(now => IsStopped(now, node, resource) is not null, ct);
        return IsStopped(snapshot, node, resource) == true;
    }

    /// <summary>
    /// Whether a snapshot shows the resource stopped on the node; null while its stop is under way. Pure.
    /// </summary>
    public static bool? IsStopped(ClusterSnapshot snapshot, string node, string resource)
    {
        // A driver asks by the name that it knows.
        resource = snapshot.Renamed.NameOf(resource);
        if (snapshot.DeclarationOf(resource) is null)
        {
            return false;
        }

        var record = snapshot.Resources.GetValueOrDefault(new ResourceOnNode(node, resource));
        return (snapshot.Members.GetValueOrDefault(node)?.State, record) switch
        {
            (MemberState.Online, { Pending: PendingOrder.Stop }) => null,
            (MemberState.Online or MemberState.Offline, not null) => !ActiveState.IsPossible(record),
            (MemberState.Offline, null) => true,
            _ => false,
        };
    }
}
