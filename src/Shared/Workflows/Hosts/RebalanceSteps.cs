using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Makes moves one at a time, so that a failure ends it early.</summary>
internal sealed class RebalanceSteps(Job job, JobCalls calls) : JobSteps
{
    private RebalanceJob Rebalance => job.Spec.Rebalance;

    private MoveRequest Move => Rebalance.Moves[(int)job.Done];

    private WaitRequest Arrived =>
        new(Goal.Of(ResourceTarget.MovedTo, [Move.Resource], Move.Node)) { TouchesAll = true };

    protected override async Task<JobStep> TakeAsync() => job.Phase switch
    {
        JobPhase.Checking => await ChooseAsync(await calls.OutlookAsync()),
        JobPhase.Moving => await MoveAsync(await calls.StatusAsync()),
        JobPhase.Settling => Settle(await calls.WaitAsync(Arrived), await calls.StatusAsync()),
        _ => Unknown,
    };

    private async Task<JobStep> ChooseAsync(Outlook outlook)
    {
        if (HasLostItsLeader(job, outlook.Status) && outlook is not { KnowsWhereToRun: true, Plan.Actions: [] })
        {
            return new JobStep.Wait("the cluster is not at rest");
        }

        if (Rebalance.Moves.Count == 0)
        {
            if (!outlook.Status.Quorate || outlook.Plan.Actions.Count > 0)
            {
                return new JobStep.Fail("The cluster is not at rest; nothing was changed.", JobFailureKind.Refused);
            }

            var live = (await calls.ListAsync("Resource")).Where(one => one.Resource.AllowMigrate)
                .Select(one => one.Name()).ToHashSet();
            var (moves, _) = await new Rebalancer(outlook.Status, calls.PlanAsync).ChooseAsync(live, !Rebalance.Live);
            Rebalance.Moves.Add(moves.Select(move => move.Request));
        }

        job.Total = (uint)Rebalance.Moves.Count;
        return Next(outlook.Status);
    }

    private async Task<JobStep> MoveAsync(GetStatusResponse status)
    {
        if (AwaitDestination(status) is { } absent)
        {
            return absent;
        }

        if (!IsMoving(status))
        {
            if (await HarmAsync() is { } harm)
            {
                return new JobStep.Fail($"{Move.Resource} was not moved, because {harm}.", JobFailureKind.Refused)
                {
                    MustLast = true,
                };
            }

            await calls.MoveAsync(Move);
        }

        return new JobStep.Enter(JobPhase.Settling);
    }

    /// <summary>The caller may have chosen the move, or the cluster may have changed since it was chosen.</summary>
    private async Task<string?> HarmAsync()
    {
        var plan = await calls.PlanAsync(new GetPlanRequest { Moves = { Move } });
        if (plan.Assessment?.Impacts is [var impact, ..])
        {
            return $"{impact.Resource} would stay down: {impact.Reason}";
        }

        List<string> interrupted = Rebalance.Live
            ? [.. Rebalancer.InterruptedBy(plan).Except(Rebalancer.InterruptedBy(await calls.PlanAsync(new())))]
            : [];
        return interrupted.Count > 0
            ? $"that would interrupt {string.Join(", ", interrupted)}, and only live migrations were asked for"
            : null;
    }

    private JobStep Settle(WaitResponse wait, GetStatusResponse status)
    {
        if ((AwaitDestination(status) ?? StepAfter($"Moving {Move.Resource}", wait)) is { } unfinished)
        {
            if (unfinished is not JobStep.Fail fail || !WasDisturbed(status)
                || NewFailure(job, status.Resources) is not null)
            {
                return unfinished;
            }

            // A destination that has just returned is not ready at once, or the failover has undone the move.
            return IsMoving(status) ? new JobStep.Wait(fail.Details[0]) { Finally = fail } : Next(status);
        }

        if (NewFailure(job, status.Resources.Where(one => one.State != RunState.Started)) is { } failure)
        {
            return new JobStep.Fail($"Moving {Move.Resource} has ended, but {failure}.");
        }

        job.Notes.Add(new JobNote { Message = $"{Move.Resource} has moved to {Move.Node}." });
        job.Done++;
        return Next(status);
    }

    private JobStep.Wait? AwaitDestination(GetStatusResponse status) =>
        status.Nodes.Any(node => node.Name == Move.Node && node.State != NodeState.Online)
            ? new JobStep.Wait($"{Move.Node} is not online")
            : null;

    private bool WasDisturbed(GetStatusResponse status) =>
        HasLostItsLeader(job, status) || Absentees(job, status).Contains(Move.Node);

    private bool IsMoving(GetStatusResponse status) => IsPending(status, PendingKind.Move, Move.Resource);

    private JobStep Next(GetStatusResponse status)
    {
        if (job.Done == job.Total)
        {
            return new JobStep.Finish();
        }

        job.Checkpoint.Term = status.Term;
        RememberNodes(job, status);
        RememberFailures(job, status);
        job.Situation = $"If the move of {Move.Resource} is pending, 'mkctl cancel {Move.Resource}' takes it back.";
        return new JobStep.Enter(JobPhase.Moving);
    }
}
