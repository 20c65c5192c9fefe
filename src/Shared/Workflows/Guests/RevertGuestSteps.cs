using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Fills new volumes from a backup, and then restarts a guest on them. It removes no data.</summary>
internal sealed class RevertGuestSteps(Job job, JobCalls calls) : JobSteps
{
    private string Guest => job.Spec.RevertGuest.Guest;

    private IReadOnlyList<string> Old => job.Checkpoint.Resources;

    private string[] New => GuestVolumes.Of(job.Checkpoint.Parameters);

    protected override async Task<JobStep> TakeAsync()
    {
        var storage = await calls.StorageAsync();
        var guest = storage.Find("guest", GuestObjects.Agent, Guest, "guest");
        return job.Phase switch
        {
            JobPhase.Checking => await CheckAsync(guest, storage),
            _ when !Equals(guest.Metadata.Created, job.Checkpoint.Created) => Changed(Guest),
            JobPhase.Declaring => await DeclareAsync(storage),
            JobPhase.Writing => await AwaitVolumesAsync() ?? new JobStep.Enter(JobPhase.Moving),
            JobPhase.Moving => await SwitchAsync(guest, storage),
            _ when !GuestVolumes.Of(guest).SequenceEqual(New) => Changed(Guest),
            JobPhase.Settling => await AwaitGuestAsync(storage) ?? new JobStep.Enter(JobPhase.Cleaning),
            JobPhase.Cleaning => await DetachAsync(storage),
            _ => Unknown,
        };
    }

    private static JobStep.Fail Changed(string name) =>
        new($"Somebody else has changed {name} meanwhile, so it is left alone.", JobFailureKind.Conflict);

    private async Task<JobStep> CheckAsync(V1.Object guest, Storage storage)
    {
        if (storage.Status.Of([Guest]).Any(one => !one.Managed))
        {
            throw Mistakes.Refused(
                "guest", $"{Guest} cannot be restarted while it is unmanaged or in maintenance",
                $"End the maintenance, or run 'mkctl manage {Guest}'.");
        }

        var plan = await GuestReversion.PlanAsync(guest, job.Spec.RevertGuest.Backup, storage, new JobReader(calls));
        job.Spec.RevertGuest.Backup = plan.Backup;
        job.Notes.Add(Storage.NotesOn(plan.Volumes).Select(note => new JobNote { Message = note }));
        job.Checkpoint = new JobCheckpoint
        {
            Created = guest.Metadata.Created,
            Resources = { GuestVolumes.Of(guest) },
            Objects = { plan.Volumes },
            Parameters = { plan.Parameters },
        };
        return new JobStep.Enter(JobPhase.Declaring);
    }

    private async Task<JobStep> DeclareAsync(Storage storage)
    {
        var request = new ApplyRequest();
        foreach (var wanted in job.Checkpoint.Objects)
        {
            var found = storage.All.FirstOrDefault(one => one.Title() == wanted.Title());
            if (found is null)
            {
                request.Objects.Add(wanted.Clone());
                request.Objects[^1].Metadata.Revision = Defaults.CreateOnlyRevision;
            }
            else if (!Equals(found.Resource?.Parameters, wanted.Resource?.Parameters))
            {
                return Changed(wanted.Name());
            }
        }

        if (request.Objects.Count > 0)
        {
            await calls.ApplyAsync(request);
        }

        job.Situation = $"{Guest} still has its own disks. 'mkctl volume destroy' removes {string.Join(", ", New)}.";
        return new JobStep.Enter(JobPhase.Writing);
    }

    private async Task<JobStep?> AwaitVolumesAsync() =>
        StepAfter("Copying the backup", await calls.WaitAsync(Storage.GoalOf(job.Checkpoint.Objects)));

    private async Task<JobStep> SwitchAsync(V1.Object guest, Storage storage)
    {
        if (GuestVolumes.Of(guest).SequenceEqual(Old))
        {
            foreach (var (name, value) in job.Checkpoint.Parameters)
            {
                guest.Resource.Parameters.Remove(name);
                if (value.Length > 0)
                {
                    guest.Resource.Parameters[name] = value;
                }
            }

            // The other ties stay until it runs, so that one edit takes it back.
            var unusable = Old.Where(volume => !Storage.CopiesOf(storage.Status, volume).Exists(one => one.IsComplete));
            job.Applied = await calls.ApplyAsync(new ApplyRequest
            {
                Objects = { guest, New.SelectMany(volume => GuestObjects.Uses(Guest, volume)) },
                Prune = { GuestReversion.Ties(storage.All, Guest, unusable).Select(one => one.Reference()) },
                Force = true,
            });
        }
        else if (!GuestVolumes.Of(guest).SequenceEqual(New))
        {
            return Changed(Guest);
        }

        job.Situation = $"{Guest} has the disks of the backup. Its earlier ones are kept: {string.Join(", ", Old)}.";
        return new JobStep.Enter(JobPhase.Settling);
    }

    /// <summary>It counts as started until its restart begins, so its new disk has to be in use too.</summary>
    private async Task<JobStep?> AwaitGuestAsync(Storage storage)
    {
        var isDisabled = storage.Status.Of([Guest]).All(one => one.Disabled);
        var goal = Goal.Of(isDisabled ? ResourceTarget.Stopped : ResourceTarget.Started, [Guest]);
        return StepAfter($"Restarting {Guest}", await calls.WaitAsync(goal))
            ?? (isDisabled || Storage.CopiesOf(storage.Status, New[0]).Exists(one => one.IsInUse)
                ? null
                : new JobStep.Wait($"{Guest} has not restarted yet"));
    }

    private async Task<JobStep> DetachAsync(Storage storage)
    {
        if (GuestReversion.Ties(storage.All, Guest, Old) is [_, ..] ties)
        {
            await calls.DeleteAsync(ties);
        }

        job.Notes.Add(new JobNote
        {
            Message = $"The earlier disks of {Guest} are kept until you run 'mkctl volume destroy' for each:"
                + $" {string.Join(", ", Old)}.",
        });
        return new JobStep.Finish();
    }
}
