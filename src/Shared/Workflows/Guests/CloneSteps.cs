using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Copies a guest, and starts the copy as a guest of its own.</summary>
internal sealed class CloneSteps(Job job, JobCalls calls) : ExportSteps(job, calls, job.Spec.CloneGuest.Guest)
{
    private CloneGuestJob Clone => Job.Spec.CloneGuest;

    protected override async Task PrepareAsync(V1.Object guest, Pool pool, Storage storage)
    {
        var name = Storage.CheckName(Clone.Name);
        var original = ParametersOf(guest);
        var recipe = new RestoredGuestRecipe { Name = name, Bridges = { Clone.Bridges }, Network = Clone.Network };
        var parameters = RestoredGuest.ParametersOf(recipe, original, name);
        GuestBackups.BeginSeries(parameters, storage.Status);
        storage.RequireNew(GuestObjects.Guest(name, parameters), mayReuse: false);
        await GuestHardware.FixAsync(
            name, parameters, pool.Running, new JobReader(Calls), CancellationToken.None, original);
        Checkpoint.Parameters.Add(parameters);
    }

    protected override async Task<JobStep> KeepAsync(Storage storage)
    {
        if (Job.Phase == JobPhase.Starting)
        {
            var started = await Calls.WaitAsync(Goal.Of(ResourceTarget.Started, [Clone.Name]));
            return StepAfter($"Starting {Clone.Name}", started) ?? new JobStep.Finish();
        }

        if (!AreKept(storage))
        {
            var clone = GuestObjects.Guest(Clone.Name, Checkpoint.Parameters.ToDictionary()).Select(CreateOnly);
            await Calls.ApplyAsync(new ApplyRequest { Objects = { clone, Finished(storage) } });
        }

        Checkpoint.Mark = "";
        Job.Situation = $"{Clone.Name} is complete, and starts as soon as it can.";
        return new JobStep.Enter(JobPhase.Starting);
    }
}
