using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver;
using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Copies a guest's disks, as they are at one moment, into new volumes. The guest keeps running.</summary>
internal abstract class ExportSteps(Job job, JobCalls calls, string name) : FillSteps(job, calls)
{
    protected string Guest => name;

    protected override async Task<JobStep> TakeAsync()
    {
        var storage = await Calls.StorageAsync();
        if (Job.Phase is JobPhase.Settling or JobPhase.Starting)
        {
            return await KeepAsync(storage);
        }

        var guest = storage.Find("guest", GuestObjects.Agent, Guest, "guest");
        return Job.Phase switch
        {
            JobPhase.Checking => await CheckAsync(guest, storage),
            // The host serves the disks that the guest has now, in their present order.
            _ when !GuestVolumes.Of(guest).SequenceEqual(Checkpoint.Resources) => Changed(Guest),
            JobPhase.Exporting => await ExportAsync(guest, storage),
            JobPhase.Declaring => await DeclareAsync(storage),
            JobPhase.Writing => await CopyAsync(guest, storage),
            _ => Unknown,
        };
    }

    /// <summary>Sets the checkpoint's parameters, which name the new volumes.</summary>
    protected abstract Task PrepareAsync(V1.Object guest, Pool pool, Storage storage);

    /// <summary>Puts the complete volumes to use.</summary>
    protected abstract Task<JobStep> KeepAsync(Storage storage);

    /// <summary>Returns what a guest's next start would use, as its backup has it.</summary>
    protected static Dictionary<string, string> ParametersOf(V1.Object guest)
    {
        var byDeferral = guest.Resource.Parameters
            .ToLookup(one => one.Key.StartsWith(Defaults.NextStartPrefix, StringComparison.Ordinal));
        var parameters = byDeferral[false].ToDictionary();
        foreach (var (key, value) in byDeferral[true])
        {
            parameters[key[Defaults.NextStartPrefix.Length..]] = value;
        }

        parameters["volumes"] = string.Join(',', GuestVolumes.DisksOf(parameters));
        parameters.Remove(GuestVolumes.Added);
        return parameters;
    }

    private static bool RunsOn(string node, V1.Object guest, Storage storage) =>
        storage.Status.Of([guest.Name()]).Any(one => one.Nodes.Contains(node));

    private async Task<JobStep> CheckAsync(V1.Object guest, Storage storage)
    {
        var (disks, mark) = (GuestVolumes.Of(guest), NewMark());
        var pools = Array.ConvertAll(disks, disk => storage.PoolOfVolume(disk).RequireServing());
        var complete = disks.Select(disk => Storage.CopiesOf(storage.Status, disk).FindAll(copy => copy.IsComplete));
        var hosts = pools[0].Serving.Where(node => complete.All(copies => copies.Exists(copy => copy.Node == node)));
        var exporter = storage.Status.Of([Guest]).SelectMany(one => one.Nodes).Concat(hosts).FirstOrDefault();
        if (exporter is null || !hosts.Contains(exporter))
        {
            throw Mistakes.Refused(
                "guest", $"The host of {Guest} has no complete copy of its volumes", "See 'mkctl volume list'.");
        }

        Job.Checkpoint = new() { Exporter = exporter, Resources = { disks } };
        await PrepareAsync(guest, pools[0], storage);
        var volumes = GuestVolumes.Of(Checkpoint.Parameters).Zip(disks, pools).SelectMany(one =>
        {
            var (copy, disk, pool) = one;
            var sizeMiB = Storage.CopiesOf(storage.Status, disk).Max(present => present.SizeMiB);
            return StorageObjects.Volume(copy, new(GuestObjects.Disk(pool.Name, $"{sizeMiB}M"))
            {
                ["image"] = GuestExports.PathOf(mark, disk),
                ["source"] = exporter,
            });
        }).ToList();
        storage.RequireNew(volumes, mayReuse: false);
        storage.Accommodate(volumes, "guest");
        Plan(volumes, mark);
        return new JobStep.Enter(JobPhase.Exporting);
    }

    private async Task<JobStep> ExportAsync(V1.Object guest, Storage storage)
    {
        switch (ReportOn(guest, storage))
        {
            case [_, "open", var seconds]:
                Checkpoint.Moment = new Timestamp { Seconds = long.Parse(seconds, provider: null) };
                Note(Job, $"Copying {Guest} as it was at {Checkpoint.Moment.ToDateTime():u}. Wait for the end.");
                return new JobStep.Enter(JobPhase.Declaring);
            case [_, "failed", var reason]:
                return Broken(reason);
            case null:
                var host = guest.Resource.Parameters.GetValueOrDefault("host", GuestObjects.Host);
                var answer = await Calls.InstructAsync(new()
                {
                    Node = Checkpoint.Exporter,
                    Resource = RunsOn(Checkpoint.Exporter, guest, storage) ? Guest : host,
                    Command = "admin-export",
                    Arguments = { ["id"] = Checkpoint.Mark, ["guest"] = guest.InstanceName() },
                });
                if (!answer.Results.ContainsKey("export"))
                {
                    return Broken(answer.Succeeded ? $"the driver on {Checkpoint.Exporter} is too old" : answer.Reason);
                }

                break;
        }

        return new JobStep.Wait($"{Checkpoint.Exporter} is fixing the moment");
    }

    /// <summary>Complete volumes prove nothing: only their source knows that it has served one moment.</summary>
    private async Task<JobStep> CopyAsync(V1.Object guest, Storage storage) => ReportOn(guest, storage) switch
    {
        [_, "done", _] => await AwaitVolumesAsync($"Copying {Guest}") ?? new JobStep.Enter(JobPhase.Settling),
        [_, "open", _] => await AwaitVolumesAsync($"Copying {Guest}") ?? new JobStep.Wait("the copy is being closed"),
        [_, "failed", var reason] => Broken(reason),
        _ => Broken($"{Checkpoint.Exporter} or its driver has been lost") with { MustLast = true },
    };

    private JobStep.Fail Broken(string reason) =>
        new($"{Guest} could not be copied: {reason.TrimEnd('.')}.", Remedy: "The guest is not affected.");

    /// <summary>Reads "ID STATE DETAIL"; null if it is of another export, or the host is gone.</summary>
    private string[]? ReportOn(V1.Object guest, Storage storage) =>
        storage.Status.Nodes.FirstOrDefault(node => node.Name == Checkpoint.Exporter && node.IsPresent())
            ?.Attributes.GetValueOrDefault($"export:{guest.InstanceName()}")?.Split(' ', 3) is [var id, ..] words
        && id == Checkpoint.Mark
            ? words
            : null;
}
