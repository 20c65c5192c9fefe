using Microkernel.Model.Goals;
using Microkernel.Model.Reports;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Restarts the members of a database in turn, so that its clients are interrupted once.</summary>
/// <remarks>The primary is touched only when a replica has come back, so a bad setting never stops both.</remarks>
internal sealed class RestartDatabaseSteps(Job job, JobCalls calls) : JobSteps
{
    /// <summary>A replica learns of a lower limit from the WAL, which it may lack at its second restart.</summary>
    private const int RoundsMax = 3;

    private string Name => job.Spec.RestartDatabase.Database;

    private RestartCheckpoint Progress => job.Checkpoint.Restart;

    /// <summary>It follows from the stored job, so a repeated request restarts nothing a second time.</summary>
    private string RestartId => $"j{job.Id}s{job.Started.Seconds}n{job.Started.Nanos}r{job.Done}";

    protected override async Task<JobStep> TakeAsync()
    {
        var status = await calls.StatusAsync();
        var members = DatabaseMembers.Find(status, Name) ?? throw DatabaseMembers.NotFound(Name);
        return job.Phase switch
        {
            JobPhase.Checking => Check(members),
            _ when LostMember(status) is { } node => Disturbed($"{node} has been away"),
            _ when StoppedMember(members) is { } node =>
                Disturbed($"The member on {node} was stopped") with { MustLast = true },
            JobPhase.Restarting => await AskAsync(members),
            JobPhase.Starting => AwaitMember(members),
            JobPhase.Syncing => AwaitSuccessor(members),
            JobPhase.Moving => await SwitchOverAsync(members),
            JobPhase.Settling => await SettleAsync(),
            _ => Unknown,
        };
    }

    private JobStep Check(DatabaseMembers members)
    {
        var status = members.Status;
        var mayBeBetweenPrimaries = members.Primary is null && status.Transition is not null;
        var hasRequest = IsPending(status, PendingKind.Move, Name) || IsPending(status, PendingKind.Restart, Name);
        if (mayBeBetweenPrimaries || hasRequest)
        {
            return new JobStep.Wait($"{Name} is not at rest");
        }

        members.RequireRestartable();
        job.Checkpoint.Restart = new();
        RememberNodes(job, status);
        Progress.Primary = members.Primary;
        Progress.Replicas.Add(members.Replicas);
        job.Situation = $"Some members may not have restarted; 'mkctl restart {Name}' begins again.";
        return BeginRound();
    }

    private JobStep.Enter BeginRound()
    {
        Progress.Queue.Add(Progress.Replicas);
        Progress.Rounds++;
        return new(JobPhase.Restarting);
    }

    private async Task<JobStep> AskAsync(DatabaseMembers members)
    {
        var node = Progress.Queue[0];
        if (members.Primary != Progress.Primary)
        {
            return PrimaryChanged;
        }

        if (members.Hold is { } hold)
        {
            return new JobStep.Fail($"The restart of {Name} has stopped, because {hold}.", JobFailureKind.Refused);
        }

        if (members.Status.LastRestartOf(Name, node) != RestartId)
        {
            var answer = await calls.InstructAsync(
                new() { Node = node, Resource = Name, Command = "restart", Arguments = { ["id"] = RestartId } });
            if (!answer.Succeeded)
            {
                return new JobStep.Fail($"{Name}: {answer.Reason}.", JobFailureKind.Refused) { MustLast = true };
            }
        }

        return new JobStep.Enter(JobPhase.Starting);
    }

    private JobStep AwaitMember(DatabaseMembers members)
    {
        var node = Progress.Queue[0];
        if (members.Status.LastRestartOf(Name, node) != RestartId)
        {
            var hasFailedOver = members.Primary is { } primary && primary != Progress.Primary;
            return hasFailedOver
                ? PrimaryChanged
                : new JobStep.Wait($"the member on {node} restarts; {members.Details}");
        }

        Note($"The member on {node} has restarted.");
        Progress.Queue.RemoveAt(0);
        job.Done++;
        return new JobStep.Enter(Progress.Queue.Count > 0 ? JobPhase.Restarting : JobPhase.Syncing);
    }

    private JobStep AwaitSuccessor(DatabaseMembers members)
    {
        if (members.Successor is not { } successor)
        {
            return new JobStep.Wait($"no replica can take over yet; {members.Details}");
        }

        var isPrimaryDone = Progress.Rounds > 1 || Progress.Successor.Length > 0;
        var lacksSetting = members.Status.AwaitsRestart(Name, successor);
        if (isPrimaryDone)
        {
            var needsAnotherRound = lacksSetting && Progress.Rounds is > 1 and < RoundsMax;
            return needsAnotherRound ? BeginRound() : new JobStep.Finish();
        }

        if (members.Primary != Progress.Primary)
        {
            return PrimaryChanged;
        }

        if (lacksSetting)
        {
            Note("The primary restarts in place, because a replica can lower a limit only after it.");
            Progress.Queue.Add(Progress.Primary);
            return BeginRound();
        }

        // A member that has just started has yet to report its slots and locales.
        if (members.Gateway.Obstacles.FirstOrDefault(one => one.Node == successor.Node) is { } obstacle)
        {
            return new JobStep.Wait($"{successor.Node} cannot take over: {obstacle.Reason}");
        }

        Progress.Successor = successor.Node;
        return new JobStep.Enter(JobPhase.Moving);
    }

    /// <summary>Patroni restarts the former primary to make it a replica.</summary>
    private async Task<JobStep> SwitchOverAsync(DatabaseMembers members)
    {
        var move = new MoveRequest { Resource = Name, Node = Progress.Successor };
        if (members.Primary != move.Node && !IsPending(members.Status, PendingKind.Move, Name))
        {
            var preview = await calls.PlanAsync(new() { Moves = { move }, Goal = SwitchedOver });
            if (RefusalIn($"Switching {Name} over to {move.Node}", preview) is { } refusal)
            {
                return refusal;
            }

            job.Checkpoint.Revision = (await calls.MoveAsync(move)).Revision;
        }

        job.Situation = $"If the switchover is pending, 'mkctl cancel {Name}' takes it back.";
        return new JobStep.Enter(JobPhase.Settling);
    }

    private async Task<JobStep> SettleAsync()
    {
        var wait = await calls.WaitAsync(new(SwitchedOver) { Revision = job.Checkpoint.Revision });
        if (StepAfter($"Switching {Name} over to {Progress.Successor}", wait) is { } unfinished)
        {
            return unfinished;
        }

        Note($"{Progress.Successor} has taken over from {Progress.Primary}.");
        job.Situation = "";
        return new JobStep.Enter(JobPhase.Syncing);
    }

    private WaitRequest SwitchedOver => Goal.Of(ResourceTarget.MovedTo, [Name], Progress.Successor);

    /// <summary>The next member in the queue could be the one that serves now.</summary>
    private JobStep.Fail PrimaryChanged =>
        Disturbed($"{Progress.Primary} has ceased to be the primary") with { MustLast = true };

    private JobStep.Fail Disturbed(string what) =>
        new($"{what} during the restart of {Name}.", JobFailureKind.Conflict, "See 'mkctl status'.");

    private string? LostMember(GetStatusResponse status) =>
        Absentees(job, status).Intersect(Progress.Replicas.Append(Progress.Primary)).FirstOrDefault();

    private string? StoppedMember(DatabaseMembers members) =>
        Progress.Replicas.Append(Progress.Primary).Except(members.Gateway.Instances.Select(one => one.Node))
            .FirstOrDefault();

    private void Note(string message) => job.Notes.Add(new JobNote { Message = message });
}
