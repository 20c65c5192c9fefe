using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Model;

namespace Microkernel.Kernel.SelfFencing;

/// <summary>Decides whether a node may keep running or must fence itself. Pure.</summary>
internal static class SelfFencePolicy
{
    /// <summary>Why the watchdog is not to be fed; null when it is.</summary>
    /// <param name="active">What may be active on this node.</param>
    /// <param name="sinceGrant">Time since the last grant was asked for that was given; null when none ever
    /// was.</param>
    /// <param name="grant">How long a grant lasts.</param>
    /// <param name="fences">Whether there is no quorum and the cluster's policy is then to fence, whatever
    /// runs.</param>
    public static string? WhyNot(
        IReadOnlyCollection<string> active, TimeSpan? sinceGrant, TimeSpan grant, bool fences = false)
    {
        if (sinceGrant < grant || (active.Count == 0 && !fences))
        {
            return null;
        }

        var runs = active.Count == 0
            ? "the policy without a quorum is to fence"
            : $"it may still run {string.Join(", ", active.Take(5))}{(active.Count > 5 ? " and more" : "")}";
        return sinceGrant is { } since
            ? $"the cluster has not granted for {since.TotalSeconds:F1} s that this node keeps running resources, and {runs}"
            : $"the cluster has never granted that this node keeps running resources, and {runs}";
    }

    /// <summary>The same for one of two nodes with an arbiter, whatever it runs.</summary>
    /// <param name="since">Time since the younger of its last grant and its last lease was asked for.</param>
    public static string? WhyNotWithoutLease(TimeSpan since) => since < ArbiterPolicy.Lease
        ? null
        : $"for {since.TotalSeconds:F1} s it has had neither the other node's grant nor the arbiter's lease";

    /// <summary>
    /// The same for a core that the cluster has fenced or is fencing, even if it runs nothing: only a new core is
    /// allowed to join again.
    /// </summary>
    public static string? WhyNotWhenFenced(ClusterSnapshot snapshot, NodeIdentity self) =>
        IsAwaited(snapshot, self.Node) && snapshot.Members.TryGetValue(self.Node, out var member)
        && member.Incarnation == self.Incarnation
        && (member.Proof is not null || snapshot.InFlightFencings.ContainsKey(self.Node))
            ? $"the cluster has fenced this node ({member.Reason})"
            : null;

    /// <summary>Whether a leader may be waiting for a node's watchdog, or may have done so.</summary>
    public static bool IsAwaited(ClusterSnapshot snapshot, string node) =>
        GrantRenewer.IsRevoked(snapshot, node) && IsFenceDevice(snapshot, node);

    /// <summary>Whether a fencing level relies on a node's watchdog.</summary>
    public static bool IsFenceDevice(ClusterSnapshot snapshot, string node) =>
        (ArbiterPolicy.LevelOf(snapshot, node, BuiltInDevices.Watchdog)
            ?? ArbiterPolicy.LevelOf(snapshot, node, BuiltInDevices.Arbiter)) is not null;
}
