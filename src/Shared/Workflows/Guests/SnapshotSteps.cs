using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Copies a guest into sealed volumes. They count as a snapshot from the last step on.</summary>
internal sealed class SnapshotSteps(Job job, JobCalls calls) : ExportSteps(job, calls, job.Spec.SnapshotGuest.Guest)
{
    private string Name => Job.Spec.SnapshotGuest.Name;

    public static IEnumerable<StoredSnapshot> AllOf(V1.Object guest, Storage storage) =>
        GuestCopies.Snapshots(storage.All)[guest.InstanceName()];

    /// <exception cref="MistakeException">The guest has none of that name.</exception>
    public static StoredSnapshot Find(V1.Object guest, string name, Storage storage) =>
        AllOf(guest, storage).FirstOrDefault(one => one.Name == name) ?? throw Mistakes.NotFound(
            "name", $"{guest.Name()} has no snapshot named '{name}'",
            $"It has: {string.Join(", ", AllOf(guest, storage).Select(one => one.Name).DefaultIfEmpty("none"))}.");

    protected override Task PrepareAsync(V1.Object guest, Pool pool, Storage storage)
    {
        if (Name.Length is 0 or > 32 || !Name.All(one => char.IsAsciiLetterOrDigit(one) || one == '-'))
        {
            throw Mistakes.Invalid("name", Name, "1 to 32 letters, digits and dashes");
        }

        if (AllOf(guest, storage).Any(one => one.Name == Name))
        {
            throw Mistakes.Refused(
                "name", $"{Guest} has a snapshot named '{Name}' already",
                $"Take another name, or: mkctl vm delete-snapshot {Guest} {Name}");
        }

        var parameters = ParametersOf(guest);
        var copies = GuestReversion.FreeNames(guest.InstanceName(), parameters, storage);
        Checkpoint.Parameters.Add(GuestReversion.OnVolumes(parameters, copies));
        return Task.CompletedTask;
    }

    protected override async Task<JobStep> KeepAsync(Storage storage)
    {
        if (!AreKept(storage))
        {
            var (guest, volumes) = (storage.Find("guest", GuestObjects.Agent, Guest), Finished(storage));
            GuestCopies.Record(
                new(guest.InstanceName(), Name, Checkpoint.Moment, Checkpoint.Parameters.ToDictionary()), volumes);
            await Calls.ApplyAsync(new ApplyRequest { Objects = { volumes } });
        }

        return new JobStep.Finish();
    }
}
