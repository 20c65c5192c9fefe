using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Destroys the volumes of a snapshot.</summary>
internal sealed class DeleteSnapshotSteps(Job job, JobCalls calls) : JobSteps
{
    protected override async Task<JobStep> TakeAsync()
    {
        var (storage, named) = (await calls.StorageAsync(), job.Spec.DeleteSnapshot);
        var guest = storage.Find("guest", GuestObjects.Agent, named.Guest, "guest");
        var volumes = SnapshotSteps.Find(guest, named.Name, storage).Volumes;
        foreach (var destruction in volumes.Select(volume => VolumeDestruction.Of(storage, volume)))
        {
            destruction.Pool.RequireWhole();
            destruction.RequireStoppable();
        }

        return DisposalSteps.Begin(job, volumes.Select(one => storage.Find("volume", StorageObjects.VolumeAgent, one)));
    }
}
