using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.State;
using Microkernel.Model;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// How long a node without quorum keeps what it runs. Pure. Others start it only after this node was proven off, so a
/// stop makes nothing safer where that proof is a power switch; it is the second line behind an operator who confirms
/// wrongly.
/// </summary>
internal static class QuorumLossPolicy
{
    /// <summary>
    /// A node that loses its storage, but not its power, still answers on the addresses that others take over.
    /// </summary>
    public static readonly TimeSpan CutOffTimeout = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Time without quorum after which a node stops its resources; <see cref="TimeSpan.MaxValue"/>: it keeps them.
    /// </summary>
    public static TimeSpan TimeoutOf(ClusterSnapshot snapshot, string node, TwoNodeState state = TwoNodeState.None)
    {
        // What it runs was to stop anyway, and anyone who switches the host off waits for it.
        if (GracefulLeave.IsWantedOf(snapshot, node))
        {
            return TimeSpan.Zero;
        }

        // Either it has the lease, or its watchdog resets it.
        if (state is TwoNodeState.HoldsLease or TwoNodeState.NeedsLease)
        {
            return TimeSpan.MaxValue;
        }

        // One of two loses its quorum whenever the other fails, and nobody else would run what it stops.
        if (state == TwoNodeState.Unarbitrated && !UnfencingPolicy.StepsOf(snapshot, node).Any() &&
            ArbiterPolicy.LevelOf(snapshot, node, BuiltInDevices.Watchdog) is null)
        {
            return snapshot.Cluster.QuorumLossTimeout ?? TimeSpan.MaxValue;
        }

        var timeout = snapshot.Cluster.QuorumLossTimeout
            ?? (UnfencingPolicy.StepsOf(snapshot, node).Any() ? CutOffTimeout : Defaults.QuorumLossTimeout);
        // An armed watchdog resets the host unless all has stopped by the time that the last grant ends.
        var half = snapshot.Reports.GetValueOrDefault(node)?.Watchdog?.Grant.ToTimeSpan() / 2;
        return half < timeout ? half.Value : timeout;
    }
}
