using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Deletes a volume's objects, waits until they have stopped, and removes its data from both hosts.</summary>
internal sealed class DestroyVolumeSteps(Job job, JobCalls calls) : JobSteps
{
    private string Volume => job.Spec.DestroyVolume.Volume;

    private WaitRequest Stopped => Goal.Of(ResourceTarget.Stopped, job.Checkpoint.Resources);

    protected override async Task<JobStep> TakeAsync()
    {
        var storage = await calls.StorageAsync();
        var declared = storage.OfAgent(StorageObjects.VolumeAgent).FirstOrDefault(one => one.Name() == Volume);
        var isOriginal = declared is not null && Equals(declared.Metadata.Created, job.Checkpoint.Created);
        return job.Phase switch
        {
            JobPhase.Checking => Check(VolumeDestruction.Of(storage, Volume), declared),
            JobPhase.Declaring when isOriginal => await DeleteAsync(VolumeDestruction.Of(storage, Volume)),
            _ when declared is not null => Spare(job, Volume),
            JobPhase.Declaring => new JobStep.Enter(JobPhase.Settling),
            JobPhase.Settling =>
                StepAfter($"Stopping {Volume}", await calls.WaitAsync(Stopped)) ?? new JobStep.Enter(JobPhase.Writing),
            JobPhase.Writing =>
                await DestroyAsync(job, calls, storage.PoolNamed(job.Checkpoint.Pool), Volume) ?? new JobStep.Finish(),
            _ => Unknown,
        };
    }

    private JobStep.Enter Check(VolumeDestruction destruction, V1.Object? declared)
    {
        if (!HasLostItsLeader(job, destruction.Pool.Status))
        {
            destruction.Pool.RequireWhole();
        }

        destruction.RequireStoppable();
        job.Checkpoint = new JobCheckpoint
        {
            Pool = destruction.Pool.Name,
            Created = declared?.Metadata.Created,
            Resources = { destruction.Resources },
        };
        job.Situation = $"'mkctl volume list' shows what is left of {Volume}; 'mkctl volume destroy' removes it.";
        return new JobStep.Enter(JobPhase.Declaring);
    }

    private async Task<JobStep> DeleteAsync(VolumeDestruction destruction)
    {
        destruction.RequireStoppable();
        await calls.DeleteAsync(destruction.Objects);
        return new JobStep.Enter(JobPhase.Settling);
    }

    /// <summary>Removes a stopped volume's data from all hosts; returns null if that worked.</summary>
    public static async Task<JobStep?> DestroyAsync(Job job, JobCalls calls, Pool pool, string volume)
    {
        if (pool.Nodes.FirstOrDefault(node => pool.On(node) is null || !pool.RunsOn(node)) is { } absent)
        {
            return new JobStep.Wait($"the pool {pool.Name} is not available on {absent}");
        }

        var answer = await calls.InstructAsync(new InstructResourceRequest
        {
            Node = pool.Nodes[0],
            NextNodes = { pool.Nodes.Skip(1) },
            Resource = pool.Name,
            Command = "admin-destroy",
            Arguments = { ["volume"] = volume },
        });
        job.Destroyed = answer;
        return answer.Succeeded
            ? null
            : new JobStep.Fail($"{pool.Nodes[(int)answer.NextNodesInstructed]}: {answer.Reason}");
    }
}
