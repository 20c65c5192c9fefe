using Microkernel.Notify.V1;
using Microkernel.V1;

namespace Microkernel.Notify.Incidents;

/// <summary>Tells which warnings an operator expects of a job, a standby or a maintenance. Pure.</summary>
internal sealed class PlannedWork(NotifyState state, GetStatusResponse status)
{
    /// <summary>Work that takes longer may have been forgotten, and its warnings are reported.</summary>
    private static readonly TimeSpan LengthMax = TimeSpan.FromHours(1);

    /// <summary>For so long afterwards, replicas catch up and the drill looks again.</summary>
    private static readonly TimeSpan Aftermath = TimeSpan.FromMinutes(1);

    private readonly bool _hasJob = status.Pending.Any(one => one is { Kind: PendingKind.Job, Undo: not "" });

    private readonly bool _hasEmptiedHost = status.Problems.Any(problem => problem.Code == "MK-NODE-LEFT")
        || (status.Nodes.Any(node => node.Standby) && status.Problems.All(one => one.Code != "MK-NODE-QUARANTINED"));

    private readonly bool _isInMaintenance = status.Maintenance || status.Nodes.Any(node => node.Maintenance)
        || status.Resources.Any(one => one is { Managed: false, Verdict.Availability: Availability.Unknown });

    private bool IsUnderWay => _hasJob || _hasEmptiedHost || _isInMaintenance;

    /// <summary>Notes a stop that no incident explains, as in a move.</summary>
    public static void Take(NotifyState state, Event happened)
    {
        if (happened is { Code: "OperationStarted", Operation: "stop" or "demote" }
            && state.Incidents.All(incident => incident.DueSince is null))
        {
            state.WorkEnded = happened.Time;
        }
    }

    /// <summary>Notes in the state when work begins and ends.</summary>
    public void Follow()
    {
        if (!IsUnderWay && state.WorkBegan is not null)
        {
            state.WorkEnded = status.Time;
        }
        else if (state.WorkEnded is { } ended && status.Time.Since(ended) >= Aftermath)
        {
            state.WorkEnded = null;
        }

        state.WorkBegan = IsUnderWay ? state.WorkBegan ?? status.Time : null;
    }

    public bool Explains(Problem problem, bool wasExpected) => problem.Severity == Severity.Warning
        && state.WorkBegan is { } began && status.Time.Since(began) < LengthMax
        && (Topics.IsForecast(problem.Code)
            || (Topics.IsLackOfCopy(problem.Code) && (_hasJob || MayHaveTakenCopy(wasExpected)))
            || (_isInMaintenance && problem.Code is "MK-MAINTENANCE" or "MK-RESOURCE-UNKNOWN"));

    public bool MayHaveLeft(Problem problem) => problem.Severity == Severity.Warning && state.WorkEnded is not null
        && (Topics.IsForecast(problem.Code) || Topics.IsLackOfCopy(problem.Code));

    /// <summary>A copy that goes long after the host was emptied has failed on another host.</summary>
    private bool MayHaveTakenCopy(bool wasExpected) => _hasEmptiedHost && (wasExpected || status.Transition is not null
        || state.WorkEnded is not null || status.Time.Since(state.WorkBegan) < Aftermath);
}
