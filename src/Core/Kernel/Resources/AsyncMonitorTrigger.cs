using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using DriverState = Microkernel.V1.DriverState;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Has a resource looked at as soon as its driver says that it changed by itself, or may have, instead of at the next
/// interval. Nothing is taken on a driver's word: what counts is what the monitor finds.
/// </summary>
internal sealed class AsyncMonitorTrigger(
    DriverRegistry drivers, LocalResources local, ClusterTracker tracker, ResourceLocks locks, MonitorRunner runner,
    TimeProvider time)
    : IDisposable
{
    /// <summary>Least time between two such monitors of one resource, however much is reported.</summary>
    private static readonly TimeSpan Rest = TimeSpan.FromMilliseconds(500);

    private readonly Lock _lock = new();
    private readonly CancellationTokenSource _stop = new();

    /// <summary>The resources that are being looked at, each with what was reported since its monitor began.</summary>
    private readonly Dictionary<string, ResourceChange?> _underWay = [];

    public void Listen()
    {
        drivers.StateReceived += OnState;
        drivers.Changed += OnDriversChanged;
    }

    public void Dispose()
    {
        drivers.StateReceived -= OnState;
        drivers.Changed -= OnDriversChanged;
        _stop.Cancel();
    }

    /// <summary>Whether a change says other than what is recorded, of a resource that the driver runs.</summary>
    /// <param name="change">What the driver says.</param>
    /// <param name="record">What is recorded; null for nothing.</param>
    /// <param name="agentClasses">Classes of agents that the driver runs.</param>
    public static bool IsNews(ResourceChange change, ResourceRecord? record, IEnumerable<string> agentClasses) =>
        record is not null && agentClasses.Any(own => record.Agent.StartsWith(own + ":", StringComparison.Ordinal)) &&
        Differs(change, record);

    private static bool Differs(ResourceChange change, ResourceRecord record) =>
        record.State == RecordedState.Started &&
            (change.State, record.Pending) switch
            {
                // No order's result says this, and the order under way may not see the failure.
                (ResourceState.Unspecified, _) => true,
                (_, not PendingOrder.Unspecified) => false,
                (ResourceState.Stopped or ResourceState.Failed, _) => true,
                (ResourceState.Promoted, _) => !record.Promoted,
                (ResourceState.Started, _) => record.Promoted,
                _ => false,
            };

    private void OnState(DriverConnection driver, WatchStateResponse message)
    {
        if (message.EventCase == WatchStateResponse.EventOneofCase.Resource)
        {
            Take(driver, [message.Resource]);
        }
        else if (message.EventCase == WatchStateResponse.EventOneofCase.Snapshot)
        {
            Take(driver, message.Snapshot.Resources);
        }
    }

    /// <summary>What an instance reports while it is activated may arrive before the answer that it is.</summary>
    private void OnDriversChanged()
    {
        foreach (var driver in drivers.Drivers.Where(driver => driver.State == DriverState.Active))
        {
            Take(driver, driver.Known.Resources.Where(change => change.State == ResourceState.Unspecified));
        }
    }

    private void Take(DriverConnection driver, IEnumerable<ResourceChange> changes)
    {
        foreach (var change in changes.Where(change => IsNews(
            change, local.Find(change.Resource), driver.Handshake!.AgentClasses)))
        {
            bool isFirst;
            lock (_lock)
            {
                (isFirst, _underWay[change.Resource]) = (!_underWay.ContainsKey(change.Resource), change);
            }

            if (isFirst)
            {
                _ = LookAsync(change.Resource, _stop.Token);
            }
        }
    }

    private async Task LookAsync(string instance, CancellationToken ct)
    {
        try
        {
            // The driver that reported it is in the middle of reading its stream.
            await Task.Yield();
            // In its turn: no monitor is due while an order is under way.
            while (await locks.RunAsync(instance, () => Task.FromResult(Next(instance)), ct) is { } change)
            {
                var resource = tracker.Current.Renamed.NameOf(instance);
                if (local.Find(resource) is { } record && Differs(change, record) &&
                    MonitorRunner.DueFor(tracker.Current, resource, record) is [var monitor, ..] &&
                    await runner.RunAsync(resource, monitor, ct))
                {
                    await Task.Delay(Rest, time, ct);
                }
            }
        }
        catch (Exception)
        {
            // The core stops, or this monitor could not be run; the next report begins again.
            lock (_lock)
            {
                _underWay.Remove(instance);
            }
        }
    }

    private ResourceChange? Next(string instance)
    {
        lock (_lock)
        {
            if (_underWay.Remove(instance, out var change) && change is not null)
            {
                _underWay[instance] = null;
            }

            return change;
        }
    }
}
