using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Kernel.Transitions;

/// <summary>
/// Plans for the leader, and publishes each plan. A planner that fails does not keep it from fencing.
/// </summary>
internal sealed class LeaderPlanner(
    Planner planner, IQuorum quorum, TransitionExecutor executor, TransitionPublisher publisher, PlanFaults faults,
    PlanHistory history, TimeProvider time, ILogger<LeaderPlanner> logger)
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(10);

    private readonly SchedulerInputs _inputs = new();
    private RecordClock _records = new(time);
    private (long Revision, IReadOnlySet<ActionKey> UnderWay, Plan Plan, long At, TimeSpan? Lasts)? _last;

    /// <summary>How long until time alone may change the last plan; null: never.</summary>
    public TimeSpan? RecheckIn => _last is { } last ? last.Lasts - time.GetElapsedTime(last.At) : null;

    /// <summary>
    /// Plans, unless all that the last plan was made from is as it was: an idle cluster costs nothing.
    /// </summary>
    public Plan PlanOf(ClusterSnapshot snapshot)
    {
        var now = time.GetUtcNow();
        var underWay = publisher.UnderWayKeys;
        var quorate = quorum.HasQuorum;
        var holds = executor.Holds(snapshot);
        if (quorate && _last is { } last && last.Revision == snapshot.ContentRevision
            && last.UnderWay.SetEquals(underWay) && holds.SetEquals(publisher.Holds) && !_inputs.IsAnythingHeldBack
            && RecheckIn is null or { Ticks: > 0 })
        {
            return last.Plan;
        }

        Plan plan;
        try
        {
            var input = _inputs.Build(_records.Correct(snapshot, now), quorate, underWay, now, time.Uptime());
            input = input with { Holds = [.. holds] };
            plan = planner(input);
            history.Planned(input, plan, snapshot);
            faults.Planned(plan.Actions, failure: "");
        }
        catch (Exception e)
        {
            DetachedTasks.LogFailed(logger, e, "the planner");
            plan = FencingOnlyPlan.Of(snapshot, quorate, holds) with { RecheckAt = now + RetryInterval };
            faults.Planned(plan.Actions, e.Message);
        }
        _last = quorate ? (snapshot.ContentRevision, underWay, plan, time.GetTimestamp(), plan.RecheckAt - now) : null;
        publisher.Planned(plan, [.. holds]);
        return plan;
    }

    /// <summary>This node leads no more.</summary>
    public void Clear()
    {
        publisher.Clear();
        faults.Planned([], failure: "");
        _last = null;
        _records = new RecordClock(time);
    }
}
