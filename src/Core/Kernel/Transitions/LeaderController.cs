using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Kernel.Transitions;

/// <summary>
/// Decides which nodes are alive, plans, and dispatches actions. These are steps of one pass, so that no node is taken
/// back between the plan that fences it and the fencing.
/// </summary>
internal sealed class LeaderController(
    LeaderToken leader, LeaderWriter writer, IQuorum quorum, ClusterTracker tracker, MemberRecorder members,
    Unfencer unfencer, LeaderPlanner planner, TransitionExecutor executor, TransitionPublisher publisher,
    InFlightFencing inFlight, EventRecorder events, TimeProvider time) : Controller
{
    /// <summary>Silence grows without any event, so it is judged at least this often.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>Longest rest between two plans; what happened meanwhile goes into one.</summary>
    private static readonly TimeSpan RestMax = TimeSpan.FromMilliseconds(500);

    /// <summary>Each pass looks at all nodes, so with many of them it waits for several actions to end.</summary>
    private static readonly TimeSpan Gathering = TimeSpan.FromMilliseconds(20);

    /// <summary>Rests take so many times as long as planning, which leaves the processors to the agents.</summary>
    private const int RestFactor = 3;

    /// <summary>The uptime at which the rest ends, unless the members change before.</summary>
    private (TimeSpan Until, object? Members) _rest;

    public override void Watch(Triggers on)
    {
        members.Watch(on.Store().Quorum());
        executor.Progressed += Wake;
    }

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        // Each node knows by itself what to do without a quorum.
        if (!quorum.HasQuorum || !quorum.LeadsIn(leader.Term))
        {
            return PollInterval;
        }

        await writer.WriteAsync(WatchdogFence.AnswerRebooted(snapshot, time.GetUtcNow()), ct);
        await writer.WriteAsync(MutualFencing.DropLosers(tracker.Current, quorum.Leader), ct);
        await writer.WriteAsync(inFlight.ForgetEnded(tracker.Current), ct);
        await members.RecordAsync(tracker.Current, ct);
        await writer.WriteAsync(Deletions.Forget(tracker.Current), ct);
        unfencer.Dispatch(tracker.Current, ct);
        if (await executor.HandOverIfRequestedAsync(tracker.Current, ct))
        {
            return PollInterval;
        }

        snapshot = tracker.Current;
        if (planner.IsTimely(executor.Holds(snapshot)) && executor.Continue(snapshot, ct))
        {
            await Task.Delay(ClusterSize.IsLarge(snapshot) ? Gathering : TimeSpan.Zero, time, ct);
            return PollInterval;
        }

        var rest = _rest.Until - time.Uptime();
        if (rest > TimeSpan.Zero && ReferenceEquals(_rest.Members, snapshot.Members))
        {
            return Waits.Longest(rest, TimeSpan.FromMilliseconds(1));
        }

        await PlanAndDispatchAsync(snapshot, ct);
        var recheck = planner.RecheckIn;
        return recheck < PollInterval ? Waits.Longest(recheck.Value, TimeSpan.FromMilliseconds(1)) : PollInterval;
    }

    private async Task PlanAndDispatchAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        if (LapsedClaims.InMaintenance(snapshot) is { Count: > 0 } scopes)
        {
            // The write wakes this controller again.
            await writer.WriteAsync([.. Refreshes.Writes(scopes)], ct);
            return;
        }

        if (Reservations.Update(snapshot) is { Count: > 0 } reservations)
        {
            await writer.WriteAsync(reservations, ct);
            return;
        }

        var dispatched = publisher.UnderWayKeys;
        var (plan, took) = await planner.PlanAsync(snapshot, ct);
        await writer.WriteAsync([.. plan.FulfilledMoves.Select(move => Tables.Moves.Delete(move.Resource))], ct);
        foreach (var ended in MoveEvents.Of(snapshot, plan))
        {
            events.Record(ended);
        }

        await writer.WriteAsync(Restarts.Forget(snapshot, plan), ct);
        ct.ThrowIfCancellationRequested();
        executor.Dispatch(plan, snapshot, dispatched, ct);
        await writer.WriteAsync(Restarts.OfSurplus(snapshot, publisher.UnderWayKeys, time.GetUtcNow()), ct);
        await writer.WriteAsync(StandIns.Update(tracker.Current, plan), ct);
        _rest = (time.Uptime() + (RestFactor * took < RestMax ? RestFactor * took : RestMax), snapshot.Members);
    }
}
