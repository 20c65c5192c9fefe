using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>The steps by which any job destroys the volumes that it no longer needs, and a trial's guest.</summary>
internal sealed class DisposalSteps(Job job, JobCalls calls) : JobSteps
{
    private IReadOnlyList<V1.Object> Doomed => job.Checkpoint.Doomed;

    private string[] Names => [.. Doomed.Select(one => one.Name())];

    private IEnumerable<V1.Object> Volumes => Doomed.Where(FillSteps.IsVolume);

    public static bool HasBegun(Job job) => job.Phase is JobPhase.Discarding or JobPhase.Destroying;

    /// <summary>Whether a job that fails may have declared something that is to go.</summary>
    public static bool IsDue(Job job) =>
        job.Checkpoint.Mark.Length > 0 && job.Phase != JobPhase.Checking && !HasBegun(job);

    /// <summary>Returns the step that begins to destroy some declared resources.</summary>
    public static JobStep Begin(Job job, IEnumerable<V1.Object> resources, JobPhase after = JobPhase.Unspecified)
    {
        job.Checkpoint.Doomed.Clear();
        job.Checkpoint.Doomed.Add(resources);
        job.Checkpoint.AfterDestroying = after;
        var volumes = job.Checkpoint.Doomed.Where(FillSteps.IsVolume).Select(one => one.Name()).ToList();
        job.Situation = volumes is [] ? "" : $"'mkctl volume destroy' removes {string.Join(", ", volumes)}.";
        return new JobStep.Enter(JobPhase.Destroying);
    }

    protected override async Task<JobStep> TakeAsync()
    {
        var storage = await calls.StorageAsync();
        if (job.Phase == JobPhase.Discarding)
        {
            var marked = storage.All.Where(one => FillSteps.IsMarked(one, job.Checkpoint.Mark)).ToList();
            return marked is [] ? End() : Begin(job, marked);
        }

        var declared = storage.All.Where(one => one.Resource is not null && Names.Contains(one.Name())).ToList();
        if (declared.Find(one => !IsDoomed(one, storage)) is { } wanted)
        {
            return Changed(wanted.Name());
        }

        return declared.Count > 0 ? await DeleteAsync(storage) : await DestroyAsync(storage) ?? End();
    }

    private bool IsDoomed(V1.Object one, Storage storage) =>
        Equals(one.Metadata.Created, Doomed.First(doomed => doomed.Name() == one.Name()).Metadata.Created)
        && storage.OfAgent(GuestObjects.Agent)
            .All(guest => Names.Contains(guest.Name()) || !GuestVolumes.Of(guest).Contains(one.Name()));

    /// <summary>Only a test waits for a lost host. Any other job would keep further ones from its guest.</summary>
    private async Task<JobStep> DeleteAsync(Storage storage)
    {
        foreach (var volume in job.Spec.TestRestore is null ? Volumes : [])
        {
            storage.PoolNamed(Storage.PoolOf(volume)).RequireWhole();
        }

        await calls.DeleteAsync(StorageObjects.WithConstraints(storage.All, Names));
        return new JobStep.Wait($"{string.Join(", ", Names)} must stop");
    }

    private async Task<JobStep?> DestroyAsync(Storage storage)
    {
        var step = StepAfter($"Stopping {Names[0]}", await calls.WaitAsync(Goal.Of(ResourceTarget.Stopped, Names)));
        foreach (var volume in Volumes)
        {
            var pool = storage.PoolNamed(Storage.PoolOf(volume));
            step ??= await DestroyVolumeSteps.DestroyAsync(job, calls, pool, volume.Name());
        }

        return step is JobStep.Wait wait && job.Spec.TestRestore is not null ? wait with { IsUnlimited = true } : step;
    }

    /// <summary>The stepper puts the recorded failure in the place of any other.</summary>
    private JobStep End()
    {
        job.Situation = "";
        return job.Checkpoint switch
        {
            { Failure: { } failure } => new JobStep.Fail(failure.Message),
            { AfterDestroying: JobPhase.Unspecified } => new JobStep.Finish(),
            var checkpoint => new JobStep.Enter(checkpoint.AfterDestroying),
        };
    }
}
