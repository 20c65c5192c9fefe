using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Gives a running guest a new volume. A tie to a volume that has yet to start would restart it.</summary>
internal sealed class AddDiskSteps(Job job, JobCalls calls) : FillSteps(job, calls)
{
    private string Guest => Job.Spec.AddDisk.Guest;

    protected override async Task<JobStep> TakeAsync()
    {
        var storage = await Calls.StorageAsync();
        var guest = storage.Find("guest", GuestObjects.Agent, Guest, "guest");
        return Job.Phase switch
        {
            JobPhase.Checking => Check(guest, storage),
            JobPhase.Declaring => await DeclareAsync(storage),
            JobPhase.Writing => await AwaitVolumesAsync($"Preparing {New[0]}") ?? new JobStep.Enter(JobPhase.Moving),
            JobPhase.Moving => await TieAsync(guest, storage),
            JobPhase.Settling => await AttachAsync(storage),
            _ => Unknown,
        };
    }

    private JobStep.Enter Check(V1.Object guest, Storage storage)
    {
        var volume = StorageChanges.NewDisk(Job.Spec.AddDisk, guest, storage);
        // Data that was there before the job is not the job's to destroy.
        Plan(volume, Job.Spec.AddDisk.Reuse ? "" : NewMark());
        return new(JobPhase.Declaring);
    }

    private async Task<JobStep> TieAsync(V1.Object guest, Storage storage)
    {
        if (!GuestVolumes.Of(guest).Contains(New[0]))
        {
            var parameters = guest.Resource.Parameters;
            parameters[GuestVolumes.Added] = $"{parameters.GetValueOrDefault(GuestVolumes.Added)},{New[0]}".Trim(',');
            Job.Applied = await Calls.ApplyAsync(
                new ApplyRequest { Objects = { guest, Finished(storage), GuestObjects.Uses(Guest, New[0]) } });
        }

        (Checkpoint.Mark, Job.Situation) = ("", $"{Guest} has {New[0]} from its next start on at the latest.");
        return new JobStep.Enter(JobPhase.Settling);
    }

    private async Task<JobStep> AttachAsync(Storage storage)
    {
        if (storage.Status.Of([Guest]).SelectMany(one => one.Nodes).FirstOrDefault() is { } node)
        {
            var answer = await Calls.InstructAsync(new() { Node = node, Resource = Guest, Command = "admin-attach" });
            if (!answer.Results.GetValueOrDefault("volumes", "").Split(',').Contains(New[0]))
            {
                return new JobStep.Fail($"{New[0]} could not be plugged in. {answer.Reason}".TrimEnd())
                {
                    MustLast = true,
                    Pause = TimeSpan.FromSeconds(2),
                };
            }
        }

        Note(Job, $"{Guest} has the new disk {New[0]}.");
        return new JobStep.Finish();
    }
}
