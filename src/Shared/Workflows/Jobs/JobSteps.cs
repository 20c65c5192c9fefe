using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>The phases of one kind of job.</summary>
/// <remarks>
/// The runner may be lost between a step and its record, so repeating a step must be harmless. Whatever a later step
/// needs goes into the job. The phase Checking changes nothing in the cluster.
/// </remarks>
internal abstract class JobSteps
{
    protected static JobStep Unknown => new JobStep.Fail("The job was started by a later version.");

    /// <summary>Makes one attempt at the job's phase, and notes in the job what it has learnt.</summary>
    public static Task<JobStep> TakeAsync(Job job, JobCalls calls) => job.Spec.WorkCase switch
    {
        _ when DisposalSteps.HasBegun(job) => new DisposalSteps(job, calls).TakeAsync(),
        JobSpec.WorkOneofCase.Patch => new PatchSteps(job, calls).TakeAsync(),
        JobSpec.WorkOneofCase.Rebalance => new RebalanceSteps(job, calls).TakeAsync(),
        JobSpec.WorkOneofCase.DestroyVolume => new DestroyVolumeSteps(job, calls).TakeAsync(),
        JobSpec.WorkOneofCase.ReplaceDisk => new ReplaceDiskSteps(job, calls).TakeAsync(),
        JobSpec.WorkOneofCase.RepairArray => new RepairArraySteps(job, calls).TakeAsync(),
        JobSpec.WorkOneofCase.RevertGuest => new RevertGuestSteps(job, calls).TakeAsync(),
        JobSpec.WorkOneofCase.RestartDatabase => new RestartDatabaseSteps(job, calls).TakeAsync(),
        JobSpec.WorkOneofCase.DeleteDatabase => new DeleteDatabaseSteps(job, calls).TakeAsync(),
        JobSpec.WorkOneofCase.RestoreDatabase => new RestoreDatabaseSteps(job, calls).TakeAsync(),
        JobSpec.WorkOneofCase.ResolvePool => new ResolvePoolSteps(job, calls).TakeAsync(),
        JobSpec.WorkOneofCase.SnapshotGuest => new SnapshotSteps(job, calls).TakeAsync(),
        JobSpec.WorkOneofCase.DeleteSnapshot => new DeleteSnapshotSteps(job, calls).TakeAsync(),
        JobSpec.WorkOneofCase.CloneGuest => new CloneSteps(job, calls).TakeAsync(),
        JobSpec.WorkOneofCase.TestRestore => new TestRestoreSteps(job, calls).TakeAsync(),
        JobSpec.WorkOneofCase.FollowGuest => new FollowGuestSteps(job, calls).TakeAsync(),
        JobSpec.WorkOneofCase.AddDisk => new AddDiskSteps(job, calls).TakeAsync(),
        _ => Task.FromResult(Unknown),
    };

    protected abstract Task<JobStep> TakeAsync();

    /// <summary>Returns null when a goal is reached.</summary>
    protected static JobStep? StepAfter(string doing, WaitResponse wait) => wait switch
    {
        { Reached: true } => null,
        { Stuck: true } =>
            new JobStep.Fail($"{doing} cannot be completed.") { Details = wait.Obstacles, MustLast = true },
        _ => new JobStep.Wait(wait.Missing) { IsUnlimited = wait.Unlimited },
    };

    /// <summary>Returns null if a preview finds nothing in the way of its goal.</summary>
    protected static JobStep.Fail? RefusalIn(string doing, GetPlanResponse preview) => preview.Obstacles.Count == 0
        ? null
        : new($"{doing} is not possible now.", JobFailureKind.Refused, "Fix what is named above and repeat.")
        {
            Details = preview.Obstacles,
            MustLast = true,
        };

    /// <summary>A job is refused while the cluster is unwell, but waits if its leader has been lost since.</summary>
    protected static bool HasLostItsLeader(Job job, GetStatusResponse status) =>
        job.Checkpoint.Term != 0 && job.Checkpoint.Term != status.Term;

    protected static bool IsPending(GetStatusResponse status, PendingKind kind, string resource) =>
        status.Pending.Any(pending => pending.Kind == kind && pending.About.Name == resource);

    protected static JobStep.Fail Changed(string name) =>
        new($"Somebody else has changed {name} meanwhile, so it is left alone.", JobFailureKind.Conflict);

    protected static void Note(Job job, params IEnumerable<string> messages) =>
        job.Notes.Add(messages.Select(message => new JobNote { Message = message }));

    /// <summary>Ends a deletion whose name now belongs to a new object.</summary>
    protected static JobStep.Fail Spare(Job job, string name)
    {
        job.Situation = "";
        return new JobStep.Fail($"{name} has been declared again, so it is left alone.", JobFailureKind.Conflict);
    }

    protected static void RememberNodes(Job job, GetStatusResponse status)
    {
        foreach (var node in status.Nodes.Where(one => one.Name != job.Node && one.Since is not null))
        {
            job.Checkpoint.OnlineSince[node.Name] = node.Since;
        }
    }

    /// <summary>Returns the other nodes that have been away since <see cref="RememberNodes"/>.</summary>
    protected static IEnumerable<string> Absentees(Job job, GetStatusResponse status) =>
        from node in status.Nodes
        where job.Checkpoint.OnlineSince.GetValueOrDefault(node.Name)?.Equals(node.Since) == false
        select node.Name;

    protected static void RememberFailures(Job job, GetStatusResponse status)
    {
        job.Checkpoint.Failures.Clear();
        foreach (var (key, _, failures) in FailuresOf(status.Resources))
        {
            job.Checkpoint.Failures[key] = failures.Sum(one => (long)one.Count);
        }
    }

    /// <summary>Describes a failure that has happened since <see cref="RememberFailures"/>.</summary>
    protected static string? NewFailure(Job job, IEnumerable<ResourceStatus> resources) => (
        from found in FailuresOf(resources)
        where found.Failures.Sum(one => (long)one.Count) > job.Checkpoint.Failures.GetValueOrDefault(found.Key)
        let last = found.Failures[^1]
        select $"{last.Operation} of {found.Resource} failed on {last.Node}: {last.Reason}").FirstOrDefault();

    private static IEnumerable<(string Key, string Resource, List<ResourceFailure> Failures)> FailuresOf(
        IEnumerable<ResourceStatus> resources) =>
        from resource in resources
        from onNode in resource.Failures.GroupBy(failure => failure.Node)
        select ($"{resource.Name} {onNode.Key}", resource.Name, onNode.ToList());
}
