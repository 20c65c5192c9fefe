using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using DriverState = Microkernel.V1.DriverState;

namespace Microkernel.Kernel.Drivers;

/// <summary>Has drivers end that nothing needs, and start again as soon as something is declared that does.</summary>
internal sealed partial class IdleDrivers(
    DriverRegistry drivers, ClusterTracker tracker, IQuorum quorum, CoreOptions options, NodeIdentity self,
    TimeProvider time, ILogger<IdleDrivers> logger)
    : RetryingService(time, RetryInterval)
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    /// <summary>Between two looks at a driver that may become idle, or whose last resources may stop.</summary>
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(5);

    private readonly Signal _signal = new(rest: TimeSpan.FromMilliseconds(100));
    private HashSet<DriverConnection> _needed = [];

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        drivers.Changed += _signal.Set;
        tracker.Follow(now => now.ObjectsRevision, _signal.Set);
        return options.DriverIdle is null ? Task.CompletedTask : base.StartAsync(cancellationToken);
    }

    protected override async Task TurnAsync(CancellationToken ct)
    {
        var snapshot = tracker.Current;
        var able = drivers.Drivers.Where(driver => driver is { State: DriverState.Active, Handshake.CanIdle: true })
            .ToList();
        var needed = able.Where(driver => DriverDemand.IsNeeded(driver.Handshake!, snapshot, self.Node)).ToHashSet();
        // The time of one that was needed until now begins now.
        foreach (var driver in needed.Union(_needed))
        {
            _ = driver.WakeAsync();
        }

        _needed = needed;
        var spare = able.Where(driver => !driver.IsIdle && !needed.Contains(driver)).ToList();
        // A core that has not caught up with the store may not know of all that is declared.
        if (quorum.HasQuorum && snapshot.Reports.GetValueOrDefault(self.Node)?.Incarnation == self.Incarnation)
        {
            foreach (var driver in spare.Where(driver => !drivers.IsSwapping(driver.Name)))
            {
                driver.OfferIdle(options.DriverIdle!.Value);
            }
        }

        var mayChange = spare.Count > 0 || !snapshot.Deletions.IsEmpty;
        await _signal.WaitAsync(mayChange ? LookInterval : Timeout.InfiniteTimeSpan, Time, ct);
    }

    protected override void Report(Exception failure) => LogNotChecked(logger, failure.Message);

    [LoggerMessage(1007, LogLevel.Warning, "The need for drivers was not checked: {Reason}",
        EventName = "DriverDemandNotChecked")]
    private static partial void LogNotChecked(ILogger logger, string reason);
}
