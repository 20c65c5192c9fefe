using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Monitors each resource on this node as soon as it has a role, and then at the intervals declared for that role.
/// </summary>
internal sealed class RecurringMonitors : BackgroundService
{
    private readonly ClusterTracker _tracker;
    private readonly LocalResources _local;
    private readonly MonitorRunner _runner;
    private readonly TimeProvider _time;
    private readonly Signal _signal = new(rest: TimeSpan.FromMilliseconds(500));
    private readonly Dictionary<Watch, CancellationTokenSource> _running = [];

    public RecurringMonitors(ClusterTracker tracker, LocalResources local, MonitorRunner runner, TimeProvider time)
    {
        (_tracker, _local, _runner, _time) = (tracker, local, runner, time);
        _tracker.Follow(now => (now.Objects, now.Deletions), _signal.Set);
        _local.Changed += _signal.Set;
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            while (true)
            {
                Reconcile(stoppingToken);
                await _signal.WaitAsync(Timeout.InfiniteTimeSpan, _time, stoppingToken);
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            foreach (var stop in _running.Values)
            {
                stop.Dispose();
            }
        }
    }

    private void Reconcile(CancellationToken ct)
    {
        var snapshot = _tracker.Current;
        var wanted = _local.Own(record =>
                snapshot.MonitorsStopped || record is not { State: RecordedState.Stopped, UnmanagedFinding: "" })
            .SelectMany(own => MonitorRunner.DueFor(snapshot, own.Resource, own.Record)
                .Select(monitor => new Watch(own.Resource, monitor, own.Record.StartSequence, own.Record.Promoted)))
            .ToHashSet();

        foreach (var (key, stop) in _running.Where(running => !wanted.Contains(running.Key)).ToList())
        {
            stop.Cancel();
            stop.Dispose();
            _running.Remove(key);
        }
        foreach (var key in wanted.Where(key => !_running.ContainsKey(key)))
        {
            var stop = CancellationTokenSource.CreateLinkedTokenSource(ct);
            _running[key] = stop;
            _ = RepeatAsync(key.Resource, key.Monitor, stop.Token);
        }
    }

    private async Task RepeatAsync(string resource, RecurringMonitor monitor, CancellationToken ct)
    {
        using var timer = new PeriodicTimer(monitor.Interval, _time);
        try
        {
            // Agents report promotion scores in their monitors, which nobody should wait an interval for.
            do
            {
                await _runner.RunAsync(resource, monitor, ct);
            }
            while (await timer.WaitForNextTickAsync(ct));
        }
        catch (OperationCanceledException)
        {
            // No longer wanted.
        }
    }

    /// <summary>A monitor of a resource; it begins again with each start and each change of the role.</summary>
    private readonly record struct Watch(string Resource, RecurringMonitor Monitor, ulong StartSequence, bool Promoted);
}
