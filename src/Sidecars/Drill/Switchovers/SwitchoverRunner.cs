using Grpc.Core;
using Microkernel.V1;
using Microsoft.Extensions.Logging;
using Object = Microkernel.V1.Object;

namespace Microkernel.Drill.Switchovers;

/// <summary>Carries out scheduled switchovers on the examiner, by the calls that an operator would make.</summary>
internal sealed partial class SwitchoverRunner(TimeProvider time, ILogger logger)
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromMinutes(10);

    /// <summary>The start of the last window in which each service was tried.</summary>
    private readonly Dictionary<string, DateTimeOffset> _tried = [];
    private readonly Dictionary<string, string> _reasons = [];
    private ulong _idleBasis;
    private (bool IsOnStandby, long Since)? _rest;

    /// <summary>Takes the next step, if one is due.</summary>
    public async Task StepAsync(CoreClients core, GetDrillResponse last, CancellationToken ct)
    {
        var options = new CallOptions(deadline: DateTime.UtcNow + CallTimeout, cancellationToken: ct);
        // A new Location changes the basis.
        if (last.Basis != _idleBasis)
        {
            var locations = await core.Objects.ListAsync(new ListRequest { Kind = "Location" }, options);
            if (locations.Objects.FirstOrDefault(one => Switchover.Of(one) is not null) is { } location)
            {
                await ContinueAsync(core, location, last.Report, options);
                return;
            }

            _idleBasis = last.Basis;
            _rest = null;
        }

        if (last.Basis == last.Report?.Basis)
        {
            await BeginAsync(core, last.Report, options);
        }
    }

    private async Task BeginAsync(CoreClients core, DrillReport report, CallOptions options)
    {
        GetStatusResponse? status = null;
        foreach (var takeover in report.Takeovers)
        {
            if (Switchover.DueSince(takeover, time.GetUtcNow()) is not { } opened)
            {
                continue;
            }

            status ??= await core.Cluster.GetStatusAsync(new GetStatusRequest(), options);
            if (Switchover.For(takeover, status) is not { } due || _tried.GetValueOrDefault(due.Service) == opened
                || Waits(due, opened, Switchover.Unrest(status) ?? due.Objection(report, status)
                    ?? (due.HasFailures(status) ? "it has failures that were not cleaned up" : null)))
            {
                continue;
            }

            // The last drill may be minutes old.
            var fresh = (await core.Drills.RunDrillAsync(new RunDrillRequest(), options)).Report;
            var unchanged = (await core.Drills.GetDrillAsync(new GetDrillRequest(), options)).Basis == report.Basis;
            if (!unchanged || Switchover.DueSince(takeover, time.GetUtcNow()) is null
                || Waits(due, opened, due.Objection(fresh, status)))
            {
                return;
            }

            _tried[due.Service] = opened;
            var move = new MoveRequest { Resource = due.Service, Node = due.Standby };
            var plan = await core.Operations.GetPlanAsync(
                new GetPlanRequest { Objects = { due.Location }, Moves = { move } }, options);
            if (!Waits(due, opened, due.Objection(plan, status)))
            {
                LogBegan(logger, due.Service, due.Home, due.Standby);
                var alone = await core.Operations.GetPlanAsync(
                    new GetPlanRequest { Objects = { due.Location } }, options);
                await core.Objects.ApplyAsync(new ApplyRequest { Objects = { due.Location } }, options);
                // A preference does not outweigh an infinite stickiness.
                if (due.Objection(alone, status) is not null)
                {
                    await core.Operations.MoveAsync(move, options);
                }
            }

            return;
        }
    }

    private async Task ContinueAsync(CoreClients core, Object location, DrillReport? report, CallOptions options)
    {
        var under = Switchover.Of(location)!;
        var status = await core.Cluster.GetStatusAsync(new GetStatusRequest(), options);
        var isThere = under.RunsOn(under.Standby, status);
        if (status.Transition is not null || _rest?.IsOnStandby != isThere)
        {
            _rest = (isThere, time.GetTimestamp());
        }

        var isLate = time.GetUtcNow() - location.Metadata.Created.ToDateTimeOffset() > Switchover.Timeout;
        var hasFailed = under.HasFailures(status) && status.Transition is null;
        var isSyncing = report?.Findings.Any(finding => finding.Check == DrillCheck.Replica) == true;
        if (!isLate && !hasFailed && (time.GetElapsedTime(_rest.Value.Since) < Switchover.Stay || isSyncing))
        {
            return;
        }

        var reason = !isThere ? $"it does not run on {under.Standby}"
            : isLate ? "it took too long"
            : under.IsOverruled(status) ? "an operator has intervened"
            : null;
        if (reason is null)
        {
            // This drill records the proof, and checks the way back.
            var fresh = await core.Drills.RunDrillAsync(new RunDrillRequest { ReuseAnswers = true }, options);
            reason = fresh.Report.Findings.FirstOrDefault(finding => finding.Weight == DrillWeight.Obstacle
                && finding.Losses.Contains(under.Standby))?.Message;
        }

        var hold = new ObjectReference { Kind = "Location", Name = Switchover.LocationName };
        await core.Objects.DeleteAsync(new DeleteRequest { Objects = { hold } }, options);
        if (reason is not null)
        {
            LogAbandoned(logger, under.Service, reason);
            return;
        }

        LogReturns(logger, under.Service, under.Standby, under.Home);
        await core.Operations.MoveAsync(new MoveRequest { Resource = under.Service, Node = under.Home }, options);
    }

    /// <summary>Logs a reason once in a window, and returns whether there is one.</summary>
    private bool Waits(Switchover due, DateTimeOffset opened, string? reason)
    {
        if (reason is not null && _reasons.GetValueOrDefault(due.Service) != $"{opened} {reason}")
        {
            _reasons[due.Service] = $"{opened} {reason}";
            LogPutOff(logger, due.Service, reason);
        }

        return reason is not null;
    }

    [LoggerMessage(
        4, LogLevel.Information, "The scheduled switchover moves {Service} from {Home} to {Standby}",
        EventName = "SwitchoverBegan")]
    private static partial void LogBegan(ILogger logger, string service, string home, string standby);

    [LoggerMessage(
        5, LogLevel.Information, "{Service} has run on {Standby}, and returns to {Home}",
        EventName = "SwitchoverReturns")]
    private static partial void LogReturns(ILogger logger, string service, string standby, string home);

    [LoggerMessage(
        6, LogLevel.Warning, "The scheduled switchover of {Service} is put off: {Reason}",
        EventName = "SwitchoverPutOff")]
    private static partial void LogPutOff(ILogger logger, string service, string reason);

    [LoggerMessage(
        7, LogLevel.Warning, "The scheduled switchover of {Service} ends without a move back: {Reason}",
        EventName = "SwitchoverAbandoned")]
    private static partial void LogAbandoned(ILogger logger, string service, string reason);
}
