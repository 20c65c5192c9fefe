using Microkernel.Api;
using Microkernel.Api.Configuration;
using Microkernel.Kernel;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using DriverState = Microkernel.V1.DriverState;

namespace Microkernel.Core.Drivers;

/// <summary>Makes the drivers idle that nothing needs, and wakes them as soon as something does.</summary>
internal sealed class IdleDrivers(
    DriverRegistry drivers, DriverDemand demand, IQuorum quorum, CoreOptions options, NodeIdentity self,
    KernelContext context) : Controller(minInterval: TimeSpan.FromMilliseconds(100))
{
    /// <summary>A new leader starts its drill only at the next check, since its failover is more urgent.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(5);

    private HashSet<DriverConnection> _needed = [];

    public override void Watch(Triggers on)
    {
        drivers.Changed += Wake;
        on.Change(now => now.ObjectsRevision);
        on.Change(StoredJobs.AnyRuns);
    }

    public override Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct) =>
        Task.FromResult(options.DriverIdle is { } unused ? Reconcile(snapshot, unused) : null);

    private TimeSpan? Reconcile(ClusterSnapshot snapshot, TimeSpan unused)
    {
        var able = drivers.Drivers.Where(driver => driver is { State: DriverState.Active, Handshake.CanIdle: true })
            .ToList();
        var needed = able.Where(driver => demand.IsNeeded(driver.Handshake!, snapshot, self.Node)).ToHashSet();
        // The time of one that was needed until now begins now.
        foreach (var driver in needed.Union(_needed))
        {
            context.Spawn(driver.WakeAsync());
        }

        _needed = needed;
        var spare = able.Where(driver => !driver.IsIdle && !needed.Contains(driver)).ToList();
        // A core that has not caught up with the store may not know of all that is declared.
        if (quorum.HasQuorum && snapshot.Reports.GetValueOrDefault(self.Node)?.Incarnation == self.Incarnation)
        {
            foreach (var driver in spare.Where(driver => !drivers.IsSwapping(driver.Name)))
            {
                driver.OfferIdle(unused);
            }
        }

        return PollInterval;
    }
}
