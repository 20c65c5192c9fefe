using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Restarts a guest on a snapshot, or on new volumes filled from a backup. It removes no data.</summary>
internal sealed class RevertGuestSteps(Job job, JobCalls calls) : FillSteps(job, calls)
{
    private string Guest => Job.Spec.RevertGuest.Guest;

    private IReadOnlyList<string> Old => Checkpoint.Resources;

    private string[] Wanted => GuestVolumes.Of(Checkpoint.Parameters);

    protected override async Task<JobStep> TakeAsync()
    {
        var storage = await Calls.StorageAsync();
        var guest = storage.Find("guest", GuestObjects.Agent, Guest, "guest");
        return Job.Phase switch
        {
            JobPhase.Checking => await CheckAsync(guest, storage),
            _ when !Equals(guest.Metadata.Created, Checkpoint.Created) => Changed(Guest),
            JobPhase.Declaring => await DeclareAsync(storage),
            JobPhase.Writing => await AwaitVolumesAsync("Copying the backup") ?? new JobStep.Enter(JobPhase.Moving),
            JobPhase.Moving => await SwitchAsync(guest, storage),
            _ when !GuestVolumes.Of(guest).SequenceEqual(Wanted) => Changed(Guest),
            JobPhase.Settling => await AwaitGuestAsync(storage) ?? new JobStep.Enter(JobPhase.Cleaning),
            JobPhase.Cleaning => await DetachAsync(storage),
            _ => Unknown,
        };
    }

    private async Task<JobStep> CheckAsync(V1.Object guest, Storage storage)
    {
        if (storage.Status.Of([Guest]).Any(one => !one.Managed))
        {
            throw Mistakes.Refused(
                "guest", $"{Guest} cannot be restarted while it is unmanaged or in maintenance",
                $"End the maintenance, or run 'mkctl manage {Guest}'.");
        }

        if (GuestCopies.FollowedBy(guest) is not null)
        {
            throw Mistakes.Refused(
                "guest", $"{Guest} is a standby copy", "Take it over first, or restore a copy with --name.");
        }

        var revert = Job.Spec.RevertGuest;
        Job.Checkpoint = new() { Created = guest.Metadata.Created, Resources = { GuestVolumes.Of(guest) } };
        if (revert.Snapshot.Length > 0)
        {
            Checkpoint.Parameters.Add(GuestReversion.ToSnapshot(guest, revert, storage));
            return new JobStep.Enter(JobPhase.Moving);
        }

        var plan = await GuestReversion.PlanAsync(guest, revert.Backup, storage, new JobReader(Calls));
        revert.Backup = plan.Backup;
        Checkpoint.Parameters.Add(plan.Parameters);
        Plan(plan.Volumes, mark: "");
        return new JobStep.Enter(JobPhase.Declaring);
    }

    private async Task<JobStep> SwitchAsync(V1.Object guest, Storage storage)
    {
        if (GuestVolumes.Of(guest).SequenceEqual(Old))
        {
            foreach (var (name, value) in Checkpoint.Parameters)
            {
                guest.Resource.Parameters.Remove(name);
                if (value.Length > 0)
                {
                    guest.Resource.Parameters[name] = value;
                }
            }

            // The other ties stay until it runs, so that one edit takes it back.
            var unusable = Old.Where(volume => !Storage.CopiesOf(storage.Status, volume).Exists(one => one.IsComplete));
            var volumes = Wanted.Select(name => storage.Find("volume", StorageObjects.VolumeAgent, name))
                .Where(volume => GuestCopies.SealOf(volume) is not null).ToList();
            volumes.ForEach(GuestCopies.Unseal);
            Job.Applied = await Calls.ApplyAsync(new ApplyRequest
            {
                Objects = { guest, volumes, Wanted.SelectMany(volume => GuestObjects.Uses(Guest, volume)) },
                Prune = { GuestReversion.Ties(storage.All, Guest, unusable).Select(one => one.Reference()) },
                Force = true,
            });
        }
        else if (!GuestVolumes.Of(guest).SequenceEqual(Wanted))
        {
            return Changed(Guest);
        }

        Job.Situation = $"{Guest} has been put back. Its earlier disks are kept: {string.Join(", ", Old)}.";
        return new JobStep.Enter(JobPhase.Settling);
    }

    /// <summary>It counts as started until its restart begins, so its new disk has to be in use too.</summary>
    private async Task<JobStep?> AwaitGuestAsync(Storage storage)
    {
        var isDisabled = storage.Status.Of([Guest]).All(one => one.Disabled);
        var goal = Goal.Of(isDisabled ? ResourceTarget.Stopped : ResourceTarget.Started, [Guest]);
        return StepAfter($"Restarting {Guest}", await Calls.WaitAsync(goal))
            ?? (isDisabled || Storage.CopiesOf(storage.Status, Wanted[0]).Exists(one => one.IsInUse)
                ? null
                : new JobStep.Wait($"{Guest} has not restarted yet"));
    }

    private async Task<JobStep> DetachAsync(Storage storage)
    {
        if (GuestReversion.Ties(storage.All, Guest, Old) is [_, ..] ties)
        {
            await Calls.DeleteAsync(ties);
        }

        Job.Notes.Add(new JobNote
        {
            Message = $"The earlier disks of {Guest} are kept until you run 'mkctl volume destroy' for each:"
                + $" {string.Join(", ", Old)}.",
        });
        return new JobStep.Finish();
    }
}
