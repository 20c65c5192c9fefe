using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using static Microkernel.Replay.Status.OperationRecord;

namespace Microkernel.Replay.Status;

/// <summary>Reduces the operations of a resource on a node to what a node of a running cluster would have
/// recorded.</summary>
internal static class ResourceHistory
{
    /// <summary>Returns what is known after one more operation.</summary>
    public static ResourceObservation After(ResourceObservation seen, OperationRecord done) => done switch
    {
        { IsPending: true, Name: "migrate_to" } =>
            seen with { Pending = ActionKind.MigrateTo, MigratingTo = done.Target },
        { IsPending: true } => seen with { Pending = ActionNames.KindOf(done.Name) ?? seen.Pending },
        { Name: "monitor", Recurs: false } => AfterProbe(seen, done),
        { Name: "monitor" or "asyncmon" } => AfterMonitor(seen, done),
        _ when ActionNames.KindOf(done.Name) is { } kind => AfterAction(seen, kind, done),
        _ => seen,
    };

    private static ResourceObservation AfterAction(ResourceObservation seen, ActionKind kind, OperationRecord done)
    {
        if (done.Code == Success || (kind, done.Code) is (ActionKind.Stop, NotRunning))
        {
            return Effects.Of(seen, kind, done.Target);
        }

        var failed = Failed(seen, done);
        return kind switch
        {
            ActionKind.Stop => failed with { State = ObservedState.StopFailed },
            ActionKind.Promote => failed with { MayBePromoted = true },
            _ => failed,
        };
    }

    // As in the manual's table "What a look at a node proves".
    private static ResourceObservation AfterProbe(ResourceObservation seen, OperationRecord done) => done.Code switch
    {
        Success or RunningPromoted or NotRunning => Found(seen, done.Code),
        NotInstalled when !seen.IsActive() => Found(seen, NotRunning) with { Unfit = ReasonOf(done) },
        _ => Failed(seen, done) with { Doubtful = seen.Doubtful || !seen.IsActive() },
    };

    private static ResourceObservation AfterMonitor(ResourceObservation seen, OperationRecord done) => done.Code switch
    {
        Unimplemented => seen,
        _ when done.Code == done.Expected => seen.State == ObservedState.StopFailed ? seen : Found(seen, done.Code),
        Success or RunningPromoted => Found(seen, done.Code) with { LastFailure = FailureOf(done) },
        _ => Failed(seen, done),
    };

    private static ResourceObservation Found(ResourceObservation seen, int code) => seen with
    {
        State = code switch
        {
            NotRunning => ObservedState.Stopped,
            RunningPromoted => ObservedState.Promoted,
            _ => ObservedState.Started,
        },
        MayBePromoted = code == RunningPromoted,
        MigratedTo = code == NotRunning ? null : seen.MigratedTo,
        Doubtful = false,
        Unfit = null,
    };

    private static ResourceObservation Failed(ResourceObservation seen, OperationRecord done) => seen with
    {
        State = seen.State == ObservedState.StopFailed ? seen.State : ObservedState.Failed,
        MayBePromoted = done.Code is RunningPromoted or FailedPromoted
            || (seen.MayBePromoted && done.Code != NotRunning),
        LastFailure = FailureOf(done),
        MigratedTo = null,
    };

    private static FailureRecord FailureOf(OperationRecord done) => new(
        ActionNames.FailureOf(done.Name),
        done.Time ?? DateTimeOffset.UnixEpoch,
        done.Code switch
        {
            NotConfigured => FailureScope.Cluster,
            > Error and <= NotInstalled => FailureScope.Node,
            _ => FailureScope.Passing,
        },
        ReasonOf(done));

    private static string ReasonOf(OperationRecord done) =>
        done.Source?.Text("exit-reason") is { Length: > 0 } reason
            ? reason : $"{done.Name} ended with code {done.Code}";
}
