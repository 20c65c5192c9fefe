using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Fills new volumes from another cluster's newest backup, and gives them to a disabled guest.</summary>
internal sealed class FollowGuestSteps(Job job, JobCalls calls) : FillSteps(job, calls)
{
    private FollowGuestJob Follow => Job.Spec.FollowGuest;

    private string Guest => Follow.Guest;

    protected override async Task<JobStep> TakeAsync()
    {
        var storage = await Calls.StorageAsync();
        var guest = storage.OfAgent(GuestObjects.Agent).FirstOrDefault(one => one.Name() == Guest);
        return Job.Phase switch
        {
            JobPhase.Checking => await SweepAsync(storage, JobPhase.Checking) ?? await CheckAsync(guest, storage),
            JobPhase.Declaring => await DeclareAsync(storage),
            JobPhase.Writing => await AwaitVolumesAsync("Copying the backup") ?? new JobStep.Enter(JobPhase.Moving),
            JobPhase.Moving when AreKept(storage) => Kept(),
            JobPhase.Moving => await SwitchAsync(guest, storage),
            JobPhase.Cleaning => await SweepAsync(storage, JobPhase.Unspecified) ?? new JobStep.Finish(),
            _ => Unknown,
        };
    }

    private static bool IsOff(V1.Object guest, Storage storage) => guest.Resource.TargetRole == TargetRole.Stopped
        && storage.Status.Of([guest.Name()]).All(one => one.State == RunState.Stopped);

    private async Task<JobStep> CheckAsync(V1.Object? guest, Storage storage)
    {
        if (guest is not null && !IsOff(guest, storage))
        {
            throw Mistakes.Refused(
                "guest", $"{Guest} is not disabled here", $"If the other site has it: mkctl disable {Guest} --wait");
        }

        var followed = guest is null ? null : GuestCopies.FollowedBy(guest);
        var name = Storage.CheckName(guest?.InstanceName() ?? Guest, "guest");
        var place = StandbyCopy.CheckPlace(
            Follow.Backups is [] ? followed ?? throw NoCopy() : Follow.Backups, name, storage.Status.Cluster);
        var disk = guest is null ? null : storage.Find("volume", StorageObjects.VolumeAgent, GuestVolumes.Of(guest)[0]);
        var pool = storage.PoolNamed(Follow.Pool is [] && disk is not null ? Storage.PoolOf(disk) : Follow.Pool);
        var cluster = new JobReader(Calls);
        var (node, backup) = await GuestBackups.FindAsync(place, pool.RequireServing(), cluster, default);
        if (!backup.Verified)
        {
            throw Mistakes.Refused("backups", $"{place} has no good backup", $"See 'mkctl vm backups {place}'.");
        }

        var isChanged = followed != place || Follow is not { Pool: [], Bridges: [] };
        if (GuestCopies.MomentOf(disk) is { } moment && (isChanged ? moment > backup.Time : moment >= backup.Time))
        {
            var verdict = $"{place} has no newer backup than the copy, which is from {moment.ToDateTime():u}";
            Note(Job, isChanged ? throw Mistakes.Refused("backups", verdict, "Wait for one.") : $"{verdict}.");
            return new JobStep.Finish();
        }

        if (pool.Serving.Count < pool.Nodes.Count && Spares(storage) is [var spare, ..])
        {
            throw Mistakes.Refused(
                "pool", $"The earlier copy {spare.Name()} cannot be destroyed without both hosts of {pool.Name}",
                "Further copies would fill the pool. Bring that host or its disk back.");
        }

        var parameters = StandbyCopy.ParametersOf(new(Follow) { Backups = place }, backup, guest, storage.Status);
        var names = GuestReversion.FreeNames(name, backup.Parameters, storage);
        foreach (var (key, value) in GuestReversion.OnVolumes(backup.Parameters, names).Where(one => one.Value != ""))
        {
            parameters[key] = value;
        }

        await GuestHardware.FixAsync(name, parameters, pool.Running, cluster, default, backup.Parameters);
        var volumes = new List<V1.Object>();
        foreach (var (volume, saved) in names.Zip(GuestVolumes.Of(backup.Parameters)))
        {
            var objects = await new HostImages(cluster, pool)
                .VolumeFromAsync(volume, "backups", node, GuestBackups.ImageOf(backup, saved), default);
            GuestCopies.Seal(objects[0], StandbyCopy.SealFor(name), backup.Time);
            volumes.AddRange(objects);
        }

        storage.RequireNew(guest is null ? [.. volumes, .. GuestObjects.Guest(name, parameters)] : volumes, false);
        storage.Accommodate(volumes, "pool");
        Job.Checkpoint = new() { Pool = pool.Name, Created = guest?.Metadata.Created, Parameters = { parameters } };
        Checkpoint.Resources.Add(guest is null ? [] : GuestVolumes.Of(guest));
        Note(Job, $"Copying {backup.Path}.");
        Plan(volumes, NewMark());
        return new JobStep.Enter(JobPhase.Declaring);
    }

    private MistakeException NoCopy() =>
        Mistakes.NotFound("guest", $"There is no standby copy named '{Guest}'", "Make one with 'mkctl vm follow'.");

    private async Task<JobStep> SwitchAsync(V1.Object? guest, Storage storage)
    {
        var isTakenOver = guest is not null
            && (!IsOff(guest, storage) || (Follow.Backups is [] && GuestCopies.FollowedBy(guest) is null));
        if (isTakenOver || !Equals(guest?.Metadata.Created, Checkpoint.Created)
            || (guest is not null && !GuestVolumes.Of(guest).SequenceEqual(Checkpoint.Resources)))
        {
            return Changed(Guest);
        }

        var request = new ApplyRequest { Objects = { Finished(storage) } };
        if (guest is null)
        {
            var objects = GuestObjects.Guest(Guest, Checkpoint.Parameters.ToDictionary());
            objects[0].Resource.TargetRole = TargetRole.Stopped;
            var hosts = GuestObjects.Hosts(storage.All, storage.PoolNamed(Checkpoint.Pool).Nodes);
            request.Objects.Add(objects.Concat(hosts).Select(CreateOnly));
        }
        else
        {
            var parameters = StandbyCopy.WithSettingsOf(guest, Checkpoint.Parameters);
            guest.Resource.Parameters.Clear();
            guest.Resource.Parameters.Add(parameters);
            request.Objects.Add([guest, .. New.SelectMany(volume => GuestObjects.Uses(Guest, volume))]);
            request.Prune.Add(
                GuestReversion.Ties(storage.All, Guest, Checkpoint.Resources).Select(one => one.Reference()));
        }

        await Calls.ApplyAsync(request);
        var own = storage.All.Where(one => IsVolume(one) && Checkpoint.Resources.Contains(one.Name()))
            .Where(one => GuestCopies.SealOf(one) is null).Select(one => one.Name());
        Note(Job, own.Select(name => $"The earlier disk {name} is kept until you run 'mkctl volume destroy {name}'."));
        return Kept();
    }

    private JobStep.Enter Kept()
    {
        (Checkpoint.Mark, Job.Situation) = ("", $"{Guest} has the new copy.");
        return new(JobPhase.Cleaning);
    }

    /// <summary>Begins to destroy the earlier and unfinished copies, if both hosts say that none has run.</summary>
    private async Task<JobStep?> SweepAsync(Storage storage, JobPhase after)
    {
        var unused = new List<V1.Object>();
        foreach (var volume in Spares(storage))
        {
            unused.AddRange(await IsUnusedAsync(volume.Name(), storage.PoolOfVolume(volume.Name())) ? [volume] : []);
        }

        return unused is [] ? null : DisposalSteps.Begin(Job, unused, after);
    }

    private List<V1.Object> Spares(Storage storage)
    {
        var guests = storage.OfAgent(GuestObjects.Agent).ToList();
        var seal = StandbyCopy.SealFor(guests.Find(one => one.Name() == Guest)?.InstanceName() ?? Guest);
        return
        [
            .. storage.OfAgent(StorageObjects.VolumeAgent).Where(one => GuestCopies.SealOf(one) == seal)
                .ExceptBy(guests.SelectMany(GuestVolumes.Of), one => one.Name()),
        ];
    }

    private async Task<bool> IsUnusedAsync(string volume, Pool pool)
    {
        foreach (var node in pool.Nodes)
        {
            var question = new InstructResourceRequest { Node = node, Resource = pool.Name, Command = "admin-ask-use" };
            question.Arguments["volume"] = volume;
            if (pool.On(node) is null
                || (await Calls.InstructAsync(question)).Results.GetValueOrDefault("used") != "false")
            {
                return false;
            }
        }

        return true;
    }
}
