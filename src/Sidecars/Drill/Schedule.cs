using Grpc.Core;
using Microkernel.Drill.Switchovers;
using Microkernel.Driver;
using Microkernel.Model;
using Microkernel.V1;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Microkernel.Drill;

/// <summary>
/// What the examiner does by itself: a drill when the last one is old or the cluster has changed, switchovers, and the
/// quarantine of hosts. On all other nodes it only looks whether this one has become the examiner, and whether a
/// Pacemaker has started or stopped there.
/// </summary>
internal sealed partial class Schedule(
    IDriverSession session, uint fenceLimit, TimeProvider time, ILogger<Schedule> logger) : BackgroundService
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(5), CallTimeout = TimeSpan.FromSeconds(30);

    /// <summary>A drill that takes longer hangs; the next one may get through.</summary>
    private static readonly TimeSpan DrillTimeout = TimeSpan.FromHours(2);

    private readonly SwitchoverRunner _switchovers = new(time, logger);
    private bool _sawPacemaker;
    private ulong _lastBasis;
    private string _lastSummary = "";

    // Two loops: a drill that waits for a slow device must not let a host back in.
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(RepeatAsync(ExamineAsync, stoppingToken), fenceLimit > 0
            ? RepeatAsync(QuarantineAsync, stoppingToken)
            : Task.CompletedTask);

    private static DateTime Soon => DateTime.UtcNow + CallTimeout;

    private async Task RepeatAsync(
        Func<CoreClients, GetDrillResponse, CancellationToken, Task> turn, CancellationToken ct)
    {
        var lastFailure = "";
        using var core = new CoreClients(session);
        using var timer = new PeriodicTimer(LookInterval, time);
        while (await timer.WaitForNextTickAsync(ct))
        {
            if (!session.IsActive || session.CoreSocket.Length == 0)
            {
                continue;
            }

            try
            {
                var last = await core.Drills.GetDrillAsync(
                    new GetDrillRequest(), deadline: Soon, cancellationToken: ct);
                await turn(core, last, ct);
                lastFailure = "";
            }
            catch (RpcException e)
            {
                if (e.Status.Detail != lastFailure && !ct.IsCancellationRequested)
                {
                    LogFailed(logger, e.Status.Detail);
                }

                lastFailure = e.Status.Detail;
            }
        }
    }

    private async Task ExamineAsync(CoreClients core, GetDrillResponse last, CancellationToken ct)
    {
        await DrillIfDueAsync(core, last, ct);
        if (last.Examiner == session.Node)
        {
            await _switchovers.StepAsync(core, last, ct);
        }
    }

    private async Task DrillIfDueAsync(CoreClients core, GetDrillResponse last, CancellationToken ct)
    {
        await ReportPacemakerAsync(core, ct);
        if (last.Examiner != session.Node)
        {
            return;
        }

        var isSteady = last.Basis == _lastBasis;
        _lastBasis = last.Basis;
        var age = last.Report is { } report
            ? time.GetUtcNow() - report.Time.ToDateTimeOffset() - report.Took.ToTimeSpan()
            : (TimeSpan?)null;
        // What lies far ahead was dated by a wrong clock.
        var isOld = age?.Duration() >= last.Report?.Interval.ToTimeSpan();
        var isLate = age?.Duration() >= last.Report?.Interval.ToTimeSpan() * 2;
        if (!isOld && last.Basis == last.Report?.Basis)
        {
            return;
        }

        if (!isLate && !(isSteady && await IsAtRestAsync(core, ct)))
        {
            return;
        }

        var answer = await core.Drills.RunDrillAsync(
            new RunDrillRequest { Node = session.Node, ReuseAnswers = !isOld, Periodic = true },
            deadline: DateTime.UtcNow + DrillTimeout, cancellationToken: ct);
        var summary = answer.Report.Summary();
        if (summary != _lastSummary)
        {
            LogVerdict(logger, summary);
        }

        _lastSummary = summary;
    }

    /// <summary>The store does not show that change, so this node asks the examiner for a drill.</summary>
    private async Task ReportPacemakerAsync(CoreClients core, CancellationToken ct)
    {
        var runs = LocalPacemaker.Runs;
        if (runs != _sawPacemaker && await IsAtRestAsync(core, ct))
        {
            await core.Drills.RunDrillAsync(
                new RunDrillRequest { ReuseAnswers = true }, deadline: DateTime.UtcNow + DrillTimeout,
                cancellationToken: ct);
            _sawPacemaker = runs;
        }
    }

    private static async Task<bool> IsAtRestAsync(CoreClients core, CancellationToken ct) =>
        await core.Cluster.GetStatusAsync(
            new GetStatusRequest(), deadline: Soon, cancellationToken: ct) is { Transition: null } status &&
        status.Nodes.All(node => node.State != NodeState.Joining);

    private async Task QuarantineAsync(CoreClients core, GetDrillResponse last, CancellationToken ct)
    {
        if (last.Examiner != session.Node)
        {
            return;
        }

        var fencings = await core.Fencings.ListFencingsAsync(
            new ListFencingsRequest { Limit = 1000 }, deadline: Soon, cancellationToken: ct);
        if (fencings.Fencings.Count == 0)
        {
            return;
        }

        var nodes = await core.Objects.ListAsync(
            new ListRequest { Kind = "Node" }, deadline: Soon, cancellationToken: ct);
        foreach (var node in nodes.Objects)
        {
            var now = time.GetUtcNow();
            var isConcerned = node.Metadata.Annotations.ContainsKey(DrillReports.Quarantined)
                || Quarantine.Change(node, fencings.Fencings, fenceLimit, now) is not null;
            var isLastHost = isConcerned && Quarantine.IsLastHost(
                node.Name(), await core.Cluster.GetStatusAsync(new(), deadline: Soon, cancellationToken: ct));
            if (Quarantine.Change(node, fencings.Fencings, fenceLimit, now, isLastHost) is not { } changed)
            {
                continue;
            }

            // It carries the revision that was read, so an operator's change in between is not overwritten.
            await core.Objects.ApplyAsync(
                new ApplyRequest { Objects = { changed } }, deadline: Soon, cancellationToken: ct);
            if (changed.Node.Standby)
            {
                LogQuarantined(logger, node.Metadata.Name, fenceLimit);
            }
        }
    }

    [LoggerMessage(1, LogLevel.Information, "Drill: {Summary}", EventName = "DrillVerdict")]
    private static partial void LogVerdict(ILogger logger, string summary);

    [LoggerMessage(2, LogLevel.Warning, "The drill has to wait: {Reason}", EventName = "DrillFailed")]
    private static partial void LogFailed(ILogger logger, string reason);

    [LoggerMessage(
        3, LogLevel.Warning, "{Node} was fenced {Count} times within an hour, and is put into standby",
        EventName = "NodeQuarantined")]
    private static partial void LogQuarantined(ILogger logger, string node, uint count);
}
