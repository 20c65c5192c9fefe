using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Kernel.Fencing;

/// <summary>Decides whether maintenance of a node, its resources or the cluster holds fencing back.</summary>
internal static class FencingHold
{
    /// <summary>Whether a node is not to be fenced unless an operator asks for it.</summary>
    public static bool HoldsFencing(ClusterSnapshot snapshot, string node) => !snapshot.FenceRequests.ContainsKey(node)
        && (snapshot.IsInMaintenance(node) || LeavesOnlyUnmanaged(snapshot, node));

    /// <summary>Whether starts elsewhere wait for a node that is held, so its devices are asked.</summary>
    public static bool DelaysOthers(ClusterSnapshot snapshot, string node) =>
        HoldsFencing(snapshot, node) && snapshot.Cluster is { FencingEnabled: true, Maintenance: false };

    /// <summary>Whether a node is away, and would be fenced as soon as it was no longer to leave.</summary>
    public static bool RestsOnLeave(ClusterSnapshot snapshot, string node) =>
        snapshot.Members.GetValueOrDefault(node)?.State == MemberState.Unclean && LeavesOnlyUnmanaged(snapshot, node);

    /// <summary>
    /// Whether a node is shutting down, and has handed over all but its unmanaged resources. Those would not be
    /// recovered after a fencing.
    /// </summary>
    private static bool LeavesOnlyUnmanaged(ClusterSnapshot snapshot, string node)
    {
        if (snapshot.Find(Kind.Node, node) is not { Node.Leave: true })
        {
            return false;
        }

        var claimed = Claims.On(snapshot, node).Select(InstanceNames.ResourceOf).ToList();
        var unmanaged = claimed.FindAll(name => snapshot.DeclarationOf(name) is { } one && !snapshot.IsManaged(one));
        // The first report of its next boot ends its claims, a moment before its heartbeats arrive.
        var hasNewCore = snapshot.Reports.GetValueOrDefault(node)?.Incarnation is { } reported
            && snapshot.Members.GetValueOrDefault(node) is { State: MemberState.Unclean } member
            && reported != member.Incarnation;
        return (unmanaged.Count > 0 || hasNewCore) && unmanaged.Count == claimed.Count;
    }
}
