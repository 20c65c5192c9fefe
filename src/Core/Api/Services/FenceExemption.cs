using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Api.Services;

/// <summary>
/// Decides on FenceRequest.unless_stopped: a node need not be fenced for a resource that is stopped there.
/// </summary>
internal static class FenceExemption
{
    /// <summary>Whether the resource is stopped on the node now; a stop that is under way is waited for.</summary>
    public static async Task<bool> HoldsAsync(
        ClusterTracker tracker, StateWriter writer, string node, string resource, CancellationToken ct)
    {
        // What this node has applied may be old, and a start may have begun since: a linearizable read says how far to
        // catch up.
        var read =
            new RequestOp { RequestRange = new RangeRequest { Key = ByteString.CopyFromUtf8(StateKeys.Member(node)) } };
        var snapshot = await tracker.WaitForAsync(await writer.TryAsync([], [read], ct) ?? 0, ct);
        while (true)
        {
            if (IsStopped(snapshot, node, resource) is { } stopped)
            {
                return stopped;
            }

            snapshot = await tracker.WaitForAsync(snapshot.Revision + 1, ct);
        }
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
