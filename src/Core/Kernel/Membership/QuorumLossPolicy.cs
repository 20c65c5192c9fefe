using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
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
    /// Time without quorum after which a node stops its resources; <see cref="TimeSpan.MaxValue"/>: it keeps them.
    /// </summary>
    public static TimeSpan TimeoutOf(ClusterSnapshot snapshot, string node, TwoNodeState state = TwoNodeState.None)
    {
        // What a leaving node runs was to stop anyway, and a shutdown waits for that. It only lets an election pass.
        var usual = UsualTimeout(snapshot, node, state);
        return GracefulLeave.IsWantedOf(snapshot, node) && usual > Defaults.GracePeriod ? Defaults.GracePeriod : usual;
    }

    private static TimeSpan UsualTimeout(ClusterSnapshot snapshot, string node, TwoNodeState state)
    {
        if (state is TwoNodeState.HoldsLease or TwoNodeState.NeedsLease)
        {
            return state == TwoNodeState.NeedsLease ? LeaselessRestart.DelayOf(snapshot, node) : TimeSpan.MaxValue;
        }

        // One of two loses its quorum whenever the other fails, and nobody else would run what it stops.
        if (state == TwoNodeState.Unarbitrated && !UnfencingPolicy.StepsOf(snapshot, node).Any() &&
            ArbiterPolicy.LevelOf(snapshot, node, BuiltInDevices.Watchdog) is null)
        {
            return snapshot.Cluster.QuorumLossTimeout ?? TimeSpan.MaxValue;
        }

        // A node that loses its storage, but not its power, still answers on the addresses that others take over.
        var timeout = snapshot.Cluster.QuorumLossTimeout ?? (UnfencingPolicy.StepsOf(snapshot, node).Any()
            ? GrantRenewer.LifetimeFor(snapshot.Cluster) - GrantRenewer.StopTime
            : Waits.Longest(Defaults.QuorumLossTimeout, snapshot.Cluster.Tolerance + Defaults.ResumeTime));
        // An armed watchdog resets the host unless all has stopped by the time that the last grant ends.
        var latest = snapshot.Reports.GetValueOrDefault(node)?.Watchdog?.Grant.ToTimeSpan() - GrantRenewer.StopTime;
        return latest < timeout ? latest.Value : timeout;
    }
}
