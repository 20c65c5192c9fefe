using Grpc.Core;
using Microkernel.Api.Applications;
using Microkernel.Api.StatusReporting;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Kernel.Throttling;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Api.Alerts;

/// <summary>
/// Has a driver check the applications that run on this node, reports what it finds, and restarts what it asks for.
/// </summary>
internal sealed class CheckFeeder(
    DriverRegistry drivers, LocalResources local, Reloader reloader, StatusFeed feed, ActionThrottle throttle,
    ClusterTracker tracker, EventRecorder events, KernelContext kernel, TimeProvider time)
    : Controller(minInterval: TimeSpan.FromMilliseconds(100)), IReportSource
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(5);

    /// <summary>The pause after a restart was not possible, or has failed.</summary>
    private static readonly TimeSpan RestartPause = TimeSpan.FromSeconds(10);

    private readonly HashSet<string> _restarting = [];

    /// <summary>The run for which an agent was last asked to restart each instance.</summary>
    private readonly Dictionary<string, ulong> _restarted = [];
    private Dictionary<string, CheckReport> _reports = [];
    private bool _hasChecks;

    public event Action? Changed;

    public void AddTo(NodeReport report) => report.Checks.Add(_reports);

    public override void Watch(Triggers on) => on.Change(now => now.ObjectsRevision).While(_ => _hasChecks);

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        _hasChecks = CheckRuns.AreDeclared(snapshot);
        var wanted = (
            from copy in _hasChecks ? local.MaybeActive() : []
            where copy.Record is { State: RecordedState.Started, MigratedTo: "" }
                && copy.Record.Unfinished?.Order is not (PendingOrder.Start or PendingOrder.Stop)
            let check = snapshot.DeclarationOf(copy.Resource)?.Resource.Check
            where check is not null
            select KeyValuePair.Create(copy.Resource, CheckRuns.ForDriver(check, copy.Record, time.GetUtcNow())))
            .ToDictionary();
        if (wanted.Count + _reports.Count == 0)
        {
            return null;
        }

        var (findings, trouble) = await AskAsync(wanted, ct);
        var before = _reports;
        _reports = wanted.ToDictionary(
            one => one.Key, one => Take(one.Key, one.Value.Run, findings.GetValueOrDefault(one.Key), trouble));
        if (before.Count != _reports.Count || before.Except(_reports).Any())
        {
            Changed?.Invoke();
        }

        return Interval;
    }

    private async Task<(IReadOnlyDictionary<string, CheckFinding> Findings, string Trouble)> AskAsync(
        Dictionary<string, ApplicationCheck> wanted, CancellationToken ct)
    {
        var none = new Dictionary<string, CheckFinding>();
        if (drivers.Active(Capability.Checks) is not { } driver)
        {
            return (none, "no driver runs checks there; that takes the driver ocf");
        }

        try
        {
            var answer = await driver.Checks.RunChecksAsync(
                new() { DriverGeneration = driver.Generation, Checks = { wanted } },
                deadline: time.DeadlineAfter(CallTimeout), cancellationToken: ct);
            return (answer.Findings, "");
        }
        catch (RpcException) when (!ct.IsCancellationRequested)
        {
            return (none, $"the driver {driver.Name} does not answer");
        }
    }

    private CheckReport Take(string instance, ulong run, CheckFinding? finding, string trouble)
    {
        var last = _reports.GetValueOrDefault(instance) is { } known && known.Run == run ? known.Status : new();
        var status = finding switch
        {
            // A driver that has just taken over has no finding yet.
            null when trouble.Length == 0 && last.State != CheckState.Unspecified => last,
            null => new CheckStatus { Reason = trouble },
            { Failure: "" } => new() { State = CheckState.Passing },
            { Starting: true } => new() { State = CheckState.Starting, Reason = finding.Failure },
            _ => new() { State = CheckState.Failing, Reason = finding.Failure },
        };
        if (status.State != last.State && status.State is CheckState.Passing or CheckState.Failing)
        {
            events.Record(EventOf(InstanceNames.ResourceOf(instance), finding!));
        }

        if (finding is { WantsRestart: true } && _restarted.GetValueOrDefault(instance) != run
            && _restarting.Add(instance))
        {
            kernel.Spawn(RestartAsync(instance, run));
        }

        return new CheckReport { Run = run, Status = status };
    }

    private static Event EventOf(string resource, CheckFinding finding)
    {
        var age = ("age_ms", EventFactory.Milliseconds(finding.Age.ToTimeSpan()));
        return finding.Failure.Length == 0
            ? EventFactory.About(
                "Resource", resource, "CheckPassed", Severity.Info, $"the check of {resource} passes", age)
            : EventFactory.About(
                "Resource", resource, "CheckFailed", Severity.Warning,
                $"the check of {resource} fails: {finding.Failure}", age);
    }

    private async Task RestartAsync(string instance, ulong run)
    {
        try
        {
            var status = await feed.NextAsync(CancellationToken.None);
            var mayHelp = status is not null && !throttle.IsHostSaturated()
                && !CheckRuns.AwaitsOther(tracker.Current, status, InstanceNames.ResourceOf(instance));
            if (mayHelp && _reports.GetValueOrDefault(instance) is { Status.State: CheckState.Failing } now
                && now.Run == run)
            {
                await reloader.RestartAsync(instance, "its check fails", isOfCheck: true);
                _restarted[instance] = run;
            }
        }
        catch (RpcException)
        {
            // It is refused, and the status keeps reporting the check.
        }
        finally
        {
            await Task.Delay(RestartPause, time);
            _restarting.Remove(instance);
        }
    }
}
