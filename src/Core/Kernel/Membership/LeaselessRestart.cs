using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// Spares the node that gets no lease its reset. Once it runs nothing, a new core is as good as a new boot, and the old
/// one disarms the watchdog as it ends. If any of that is late, the watchdog still fires.
/// </summary>
internal sealed class LeaselessRestart(
    ILeaseHolder lease, IQuorum quorum, LocalResources local, ICoreRestart restart, PendingLeave leave,
    NodeIdentity self, TimeProvider time) : Controller
{
    /// <summary>For the stops and the end of the core.</summary>
    private static readonly TimeSpan Lead = TimeSpan.FromSeconds(7);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private TimeSpan? _since;

    /// <summary>How long a node without the lease waits for the other, before it stops what it runs.</summary>
    public static TimeSpan DelayOf(ClusterSnapshot snapshot, string node) =>
        snapshot.Reports.GetValueOrDefault(node)?.Watchdog?.DeviceTimeout is { } timeout
            ? Waits.Longest(snapshot.Cluster.Tolerance, ArbiterPolicy.Lease + timeout.ToTimeSpan() - Lead)
            : TimeSpan.MaxValue;

    public override void Watch(Triggers on) => on.Quorum();

    public override Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        // A core that the store does not know has armed no watchdog, unless it has had the lease.
        var mayBeReset = !quorum.HasQuorum && snapshot.HasReportOf(self);
        _since = mayBeReset && lease.Standing == TwoNodeState.NeedsLease ? _since ?? time.Uptime() : null;
        // A request to leave that no quorum has recorded would end with this core.
        if (time.Uptime() - _since >= DelayOf(snapshot, self.Node) && local.MaybeActive().Count == 0
            && leave.Leaves != true)
        {
            restart.BeginAsAfterBoot("this node has no lease and runs nothing, so only its core restarts");
            return Task.FromResult<TimeSpan?>(null);
        }

        return Task.FromResult<TimeSpan?>(mayBeReset && lease.Standing != TwoNodeState.None ? PollInterval : null);
    }
}
