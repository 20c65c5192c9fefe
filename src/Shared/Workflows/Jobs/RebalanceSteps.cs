using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Workflows.Jobs;

/// <summary>Makes moves one at a time, so that a failure ends it early.</summary>
internal sealed class RebalanceSteps(Job job, JobCalls calls) : JobSteps
{
    private RebalanceJob Rebalance => job.Spec.Rebalance;

    private MoveRequest Move => Rebalance.Moves[(int)job.Done];

    protected override async Task<JobStep> TakeAsync() => job.Phase switch
    {
        JobPhase.Checking => await ChooseAsync(await calls.OutlookAsync()),
        JobPhase.Moving => await MoveAsync(await calls.StatusAsync()),
        JobPhase.Settling => Settle(await calls.OutlookAsync()),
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

        if (!IsPending(status))
        {
            await calls.MoveAsync(Move);
        }

        return new JobStep.Enter(JobPhase.Settling);
    }

    private JobStep Settle(Outlook outlook)
    {
        var status = outlook.Status;
        if ((AwaitDestination(status) ?? Pursue(new MoveGoal(Move, status) { Undo = "" }, outlook)) is { } unfinished)
        {
            // If the lost leader was the destination, the failover has undone the move.
            var isUndone = unfinished is JobStep.Fail && !IsPending(status) && HasLostItsLeader(job, status)
                && NewFailure(job, status.Resources) is null;
            return isUndone ? Next(status) : unfinished;
        }

        if (outlook.Plan.Actions is [var action, ..])
        {
            return new JobStep.Wait($"{action.Operation} {action.Resource} on {action.Node}");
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

    private bool IsPending(GetStatusResponse status) =>
        status.Pending.Any(pending => pending.Kind == PendingKind.Move && pending.About.Name == Move.Resource);

    private JobStep Next(GetStatusResponse status)
    {
        if (job.Done == job.Total)
        {
            return new JobStep.Finish();
        }

        job.Checkpoint.Term = status.Term;
        RememberFailures(job, status);
        job.Situation = $"If the move of {Move.Resource} is pending, 'mkctl cancel {Move.Resource}' takes it back.";
        return new JobStep.Enter(JobPhase.Moving);
    }
}
