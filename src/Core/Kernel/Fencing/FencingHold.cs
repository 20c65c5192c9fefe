using Microkernel.Kernel.State;

namespace Microkernel.Kernel.Fencing;

/// <summary>Decides whether maintenance of a node or of the cluster holds fencing back.</summary>
internal static class FencingHold
{
    /// <summary>Whether a node is not to be fenced unless an operator asks for it.</summary>
    public static bool HoldsFencing(ClusterSnapshot snapshot, string node) =>
        !snapshot.FenceRequests.ContainsKey(node) && snapshot.IsInMaintenance(node);

    /// <summary>Whether starts elsewhere wait for a node that is held, so its devices are asked.</summary>
    public static bool DelaysOthers(ClusterSnapshot snapshot, string node) =>
        HoldsFencing(snapshot, node) && snapshot.Cluster is { FencingEnabled: true, Maintenance: false };
}
