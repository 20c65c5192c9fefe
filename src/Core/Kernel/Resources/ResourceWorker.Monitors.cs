using System.Diagnostics.CodeAnalysis;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Resources;

/// <summary>Monitors: at their intervals, and at once when a driver reports a change.</summary>
[SuppressMessage("Design", "CA1001", Justification = "Its token sources have no timers, and end with the core.")]
internal sealed partial class ResourceWorker
{
    /// <summary>
    /// Agents report promotion scores in their monitors, so the first one does not wait for its interval. It does let
    /// the plan's next action go first, and slows the restarts of a service that fails at once.
    /// </summary>
    private static readonly TimeSpan FirstMonitorDelay = TimeSpan.FromMilliseconds(250);

    /// <summary>The least time between two monitors that a driver's reports cause.</summary>
    private static readonly TimeSpan ReportInterval = TimeSpan.FromMilliseconds(500);

    private IReadOnlyList<RecurringMonitor> _monitors = [];
    private CancellationTokenSource? _schedule;

    /// <summary>A monitor that waits for those of other resources must not hold up an action of this one.</summary>
    private CancellationTokenSource _actionArrived = new();

    private Func<bool>? _isReportNews;
    private Task _verifying = Task.CompletedTask;

    /// <summary>The uptime until which an announced action is waited for; its leader may be gone.</summary>
    private TimeSpan _monitorsResumeAt;

    /// <summary>A driver has reported a state. Only what a monitor then finds is recorded.</summary>
    public void Verify(ResourceChange change, IEnumerable<string> agentClasses)
    {
        if (change.State == ResourceState.Unspecified)
        {
            // In its turn, because the report may overtake the result of a stop or a probe.
            context.Spawn(HandleAsync(() =>
            {
                if (Own is { } own && MonitorPolicy.NeedsProbe(tracker.Current, new(self.Node, Name), own))
                {
                    Write(ResourceOutcome.NotKnown(own));
                }
            }));
        }

        if (!IsNews())
        {
            return;
        }

        _isReportNews = IsNews;
        if (_verifying.IsCompleted)
        {
            _verifying = VerifyReportsAsync();
            context.Spawn(_verifying);
        }

        bool IsNews() => MonitorPolicy.IsNews(change, local.RecordOf(instance), agentClasses);
    }

    private async Task VerifyReportsAsync()
    {
        while (_isReportNews is not null)
        {
            if (await HandleAsync(VerifyLastAsync, stopping))
            {
                await Task.Delay(ReportInterval, time, stopping);
            }
        }

        async Task<bool> VerifyLastAsync()
        {
            var isNews = _isReportNews!();
            _isReportNews = null;
            return isNews && DueMonitors() is [var monitor, ..] && await MonitorAsync(monitor, stopping);
        }
    }

    private IReadOnlyList<RecurringMonitor> DueMonitors() =>
        Own is { } record && !tracker.Current.Renamed.IsLeftOver(instance)
            ? MonitorPolicy.DueFor(tracker.Current, Name, record)
            : [];

    /// <summary>No monitor is due during an action, so the intervals begin again after each.</summary>
    private void ScheduleMonitors()
    {
        var due = DueMonitors();
        if (due.SequenceEqual(_monitors))
        {
            return;
        }

        using var replaced = _schedule;
        _monitors = due;
        _schedule = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        foreach (var monitor in due)
        {
            context.Spawn(RepeatAsync(monitor, _schedule.Token));
        }

        replaced?.Cancel();
    }

    private async Task RepeatAsync(RecurringMonitor monitor, CancellationToken ct)
    {
        await Task.Delay(FirstMonitorDelay, time, ct);
        using var timer = new PeriodicTimer(monitor.Interval, time);
        do
        {
            // An exception is reported, and the next interval tries again.
            var run = HandleAsync(() => MonitorAsync(monitor, ct), ct);
            context.Spawn(run);
            await run.Ended();
        }
        while (await timer.WaitForNextTickAsync(ct));
    }

    /// <summary>Returns false if the monitor is no longer due, or no driver answers.</summary>
    private async Task<bool> MonitorAsync(RecurringMonitor monitor, CancellationToken ct)
    {
        var began = tracker.Current;
        var record = Record;
        if (!DueMonitors().Contains(monitor) || Refreshes.IsDue(began, new ResourceOnNode(self.Node, Name), record)
            || time.Uptime() < _monitorsResumeAt)
        {
            return false;
        }

        try
        {
            var (definition, response) = await runner.MonitorAsync(Name, record, monitor, ct, _actionArrived.Token);
            if (record.State == RecordedState.Failed && DueMonitors().Count == 0)
            {
                return false;
            }

            var (next, failure) = MonitorOutcome.Apply(
                MonitorOutcome.Watched(record, answered: true, time.GetUtcNow()), definition, response,
                ActionContext.Of(began, tracker.Current, instance, self, time));
            WriteIfChanged(next);
            if (failure is not null)
            {
                events.Record(OperationEvents.MonitorFailed(Name, failure, monitor.Interval));
            }

            return true;
        }
        catch (OperationCanceledException e) when (e.CancellationToken == _actionArrived.Token)
        {
            context.Spawn(HandleAsync(() => MonitorAsync(monitor, ct), ct));
            return false;
        }
        catch (Exception e) when (!ct.IsCancellationRequested)
        {
            // Without a driver nothing is watched here, which the node's report says.
            if (e is not NoDriverException)
            {
                WriteIfChanged(MonitorOutcome.Watched(Record, answered: false, time.GetUtcNow()));
            }

            if (e is not RpcException unanswered)
            {
                throw;
            }

            LogMonitorUnanswered(logger, Name, unanswered.Status.Detail);
            return false;
        }
    }

    private void WriteIfChanged(ResourceRecord next)
    {
        if (next != Own)
        {
            Write(next);
        }
    }

    [LoggerMessage(1311, LogLevel.Warning, "Monitor of {Resource} was not answered: {Reason}",
        EventName = "MonitorUnanswered")]
    private static partial void LogMonitorUnanswered(ILogger logger, string resource, string reason);
}
