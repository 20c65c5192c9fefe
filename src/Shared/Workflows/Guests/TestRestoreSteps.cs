using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Restores a guest's newest backup as a copy without a network, sees it boot, and destroys it.</summary>
internal sealed class TestRestoreSteps(Job job, JobCalls calls) : FillSteps(job, calls)
{
    /// <summary>If a host is lost meanwhile, the memory goes to the other guests.</summary>
    /// <remarks>A lower one would count against its host in a race to fence.</remarks>
    private const int Priority = -1;

    /// <summary>A system waits minutes for a network that is not there, and may check its disks.</summary>
    private static readonly TimeSpan BootTimeout = TimeSpan.FromMinutes(20);

    private TestRestoreJob Test => Job.Spec.TestRestore;

    private string Trial => $"{Test.Guest[..Math.Min(Test.Guest.Length, 26)]}-trial";

    protected override async Task<JobStep> TakeAsync()
    {
        var storage = await Calls.StorageAsync();
        return Job.Phase switch
        {
            JobPhase.Checking => await CheckAsync(storage),
            JobPhase.Declaring => await DeclareAsync(storage),
            JobPhase.Writing => await AwaitVolumesAsync("Copying the backup") ?? new JobStep.Enter(JobPhase.Enabling),
            JobPhase.Enabling => await StartAsync(storage),
            JobPhase.Booting => await AwaitBootAsync(storage),
            _ => Unknown,
        };
    }

    private async Task<JobStep> CheckAsync(Storage storage)
    {
        var guest = storage.Find("guest", GuestObjects.Agent, Test.Guest, "guest");
        var place = GuestBackups.PlaceOf(guest, storage.Status.Cluster) ?? throw Mistakes.Refused(
            "guest", $"{Test.Guest} has no scheduled backups", "Give it a backup-directory or a backup-repository.");
        var left = storage.All.Where(one => one.Resource is not null).Select(one => one.Name())
            .Union(storage.Pools.SelectMany(one => one.Stored))
            .Where(name => name == Trial || name == $"{Trial}-disk0").ToList();
        if (left.Count > 0)
        {
            throw Mistakes.Refused(
                "guest", $"{left[0]} exists already, as after a test that was cancelled",
                $"Remove it with 'mkctl vm delete {Trial}' and 'mkctl volume destroy'.");
        }

        var pool = Test.Pool is [] ? storage.PoolOfVolume(GuestVolumes.Of(guest)[0]) : storage.PoolNamed(Test.Pool);
        var cluster = new JobReader(Calls);
        var found = await GuestBackups.FindAsync(place, pool.RequireServing(), cluster, CancellationToken.None);
        var objects = await RestoredGuest.ExpandAsync(
            new() { Pool = pool.Name, Name = Trial }, found, storage, cluster, CancellationToken.None);
        Job.Checkpoint = new() { HasAgent = found.Backup.Frozen, Parameters = { objects[0].Resource.Parameters } };
        Checkpoint.Parameters["trial"] = "true";
        Checkpoint.Parameters.Remove("agent-timeout");
        Checkpoint.Parameters.Remove("on-shutdown");
        Note(Job, $"Restoring {found.Backup.Path} as {Trial}.");
        Plan(StorageObjects.WithConstraints(objects, GuestVolumes.Of(objects[0])), NewMark());
        return new JobStep.Enter(JobPhase.Declaring);
    }

    private async Task<JobStep> StartAsync(Storage storage)
    {
        var objects = GuestObjects.Guest(Trial, Checkpoint.Parameters.ToDictionary());
        objects[0].Resource.Priority = Priority;
        Job.Situation = $"'mkctl vm delete {Trial}' and 'mkctl volume destroy' remove what is left of the test.";
        return await CreateAsync(objects.Select(Marked), storage) ?? new JobStep.Enter(JobPhase.Booting);
    }

    private async Task<JobStep> AwaitBootAsync(Storage storage)
    {
        var trial = storage.Find("guest", GuestObjects.Agent, Trial);
        if (NewFailure(Job, storage.Status.Of([Trial])) is { } failure)
        {
            return new JobStep.Fail($"The restored guest has failed: {failure}.");
        }

        if (StepAfter($"Starting {Trial}", await Calls.WaitAsync(Goal.Of(ResourceTarget.Started, [Trial]))) is { } step)
        {
            return step;
        }

        if (ProofIn(storage.Status) is { } proof)
        {
            Note(Job, $"{Trial} has booted: {proof}.");
            return new JobStep.Enter(JobPhase.Discarding);
        }

        var lack = Checkpoint.HasAgent ? "its guest agent has not answered" : "it has not begun to use its disks";
        return (storage.Status.Time - trial.Metadata.Created).ToTimeSpan() > BootTimeout
            ? new JobStep.Fail($"The restored guest has not booted within {DurationText.Format(BootTimeout)}: {lack}.")
            : new JobStep.Wait($"{Trial} runs, but {lack}") { IsUnlimited = true, Pause = TimeSpan.FromSeconds(2) };
    }

    /// <summary>Reads "INSTANCE SIGN". A guest whose agent has answered for the backup must show that again.</summary>
    private string? ProofIn(GetStatusResponse status)
    {
        var signs = status.Nodes.Select(node => node.Attributes.GetValueOrDefault($"booted:{Trial}")).ToList();
        var instance = Checkpoint.Parameters["instance-id"];
        return signs.Contains($"{instance} agent") ? "its guest agent answers"
            : signs.Contains($"{instance} writes") && !Checkpoint.HasAgent
                ? "it has written to its disks, and has kept running for a minute"
                : null;
    }
}
