using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Kernel.Transitions;

/// <summary>
/// Plans for the leader, and publishes each plan. A planner that fails does not keep it from fencing.
/// </summary>
internal sealed class LeaderPlanner(
    Planner planner, IQuorum quorum, TransitionExecutor executor, TransitionPublisher publisher, PlanFaults faults,
    PlanHistory history, KernelContext context, InternalErrors errors, TimeProvider time) : IDisposable
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(10);

    private readonly SchedulerInputs _inputs = new();
    private readonly RestartsInPlace _restarts = new();
    private readonly RecordClock _records = new(time);
    private (long Revision, IReadOnlySet<ActionKey> UnderWay, Plan Plan, long At, TimeSpan? Lasts)? _last;

    /// <summary>How long until time alone may change the last plan; null: never.</summary>
    public TimeSpan? RecheckIn => _last is { } last ? last.Lasts - time.GetElapsedTime(last.At) : null;

    /// <summary>Whether the last plan still holds as far as it depends on the time, and not on the store.</summary>
    public bool IsTimely(HashSet<Hold> holds) =>
        holds.SetEquals(publisher.Holds) && !_inputs.IsAnythingHeldBack && RecheckIn is null or { Ticks: > 0 };

    /// <summary>
    /// Plans, unless all that the last plan was made from is as it was: an idle cluster costs nothing.
    /// </summary>
    public async Task<(Plan Plan, TimeSpan Took)> PlanAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var now = time.GetUtcNow();
        var underWay = publisher.UnderWayKeys;
        var quorate = quorum.HasQuorum;
        var holds = executor.Holds(snapshot);
        if (quorate && _last is { } last && last.Revision == snapshot.ContentRevision
            && last.UnderWay.SetEquals(underWay) && IsTimely(holds))
        {
            return (last.Plan, TimeSpan.Zero);
        }

        var (plan, failure, took) = await context.OffloadAsync(() => Compute(snapshot, quorate, underWay, holds, now));
        ct.ThrowIfCancellationRequested();
        faults.Planned(plan.Actions, failure);
        _last = quorate ? (snapshot.ContentRevision, underWay, plan, time.GetTimestamp(), plan.RecheckAt - now) : null;
        publisher.Planned(plan, [.. holds]);
        return (plan, took);
    }

    /// <summary>The term has ended.</summary>
    public void Dispose()
    {
        publisher.Clear();
        faults.Planned([], failure: "");
    }

    /// <summary>Runs off the kernel's context. Nothing else uses the caches meanwhile.</summary>
    private (Plan Plan, string Failure, TimeSpan Took) Compute(
        ClusterSnapshot snapshot, bool quorate, IReadOnlySet<ActionKey> underWay, HashSet<Hold> holds,
        DateTimeOffset now)
    {
        var began = time.GetTimestamp();
        try
        {
            var input = _inputs.Build(_records.Correct(snapshot, now), quorate, underWay, now, time.Uptime());
            _restarts.Resume(snapshot);
            input = _restarts.ApplyTo(input) with { Holds = [.. holds] };
            var plan = planner(input);
            _restarts.Planned(plan, snapshot);
            history.Planned(input, plan, snapshot);
            return (plan, "", time.GetElapsedTime(began));
        }
        catch (Exception e)
        {
            errors.Log("the planner", e);
            var plan = FencingOnlyPlan.Of(snapshot, quorate, holds) with { RecheckAt = now + RetryInterval };
            return (plan, e.Message, time.GetElapsedTime(began));
        }
    }
}
