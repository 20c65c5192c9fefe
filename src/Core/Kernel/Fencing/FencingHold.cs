using Microkernel.Kernel.State;

namespace Microkernel.Kernel.Fencing;

/// <summary>Decides whether maintenance of a node or of the cluster holds fencing back.</summary>
internal static class FencingHold
{
    /// <summary>Whether a node is not to be fenced unless an operator asks for it.</summary>
    public static bool HoldsFencing(ClusterSnapshot snapshot, string node) =>
        !snapshot.FenceRequests.ContainsKey(node) && snapshot.IsInMaintenance(node);
}
