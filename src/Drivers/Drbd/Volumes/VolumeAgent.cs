using System.Collections.Concurrent;
using Microkernel.Backups;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd.Backups;
using Microkernel.Drivers.Drbd.Configuration;
using Microkernel.Drivers.Drbd.Pools;
using Microkernel.Drivers.Drbd.Verification;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>Runs one copy of a volume: takes its space from a pool, and has drbd:resource replicate it.</summary>
internal sealed class VolumeAgent(string configFolder, DrbdParts parts, DrbdAgent replication, DriverSetup setup)
    : IResourceAgent
{
    private const string LinkFolder = "/dev/microkernel";

    private static readonly HostTool Dd = new("dd", "coreutils", DrbdParts.ToolTimeout);

    private readonly ConcurrentDictionary<string, RunningVolume> _running = [];
    private readonly VolumeNumbers _numbers = new(setup.Session);
    private readonly BackupRunner _backups = new(name => $"{parts.StateFolder}/{name}.progress", setup);
    private readonly HostFilter _filter = new("/etc/lvm", Linux.GuestLinks.Folder);

    public string Name => PoolCatalogue.Volume.Name;

    public bool ChecksItself => true;

    public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) => new(PoolCatalogue.Volume);

    public Task<IReadOnlyList<ParameterProblem>> ValidateAsync(
        AgentParameters parameters, CancellationToken cancellationToken)
    {
        VolumeBackups.Read(VolumeSpec.Read("volume", parameters), parameters);
        return Task.FromResult<IReadOnlyList<ParameterProblem>>([]);
    }

    public async Task<ResourceResult> ExecuteAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        var name = operation.Resource;
        var started = StartedParameters.OfVolume(parts, name);
        if (operation.Action == ResourceAction.Start && started.Read() is null)
        {
            var declared = VolumeSpec.Read(name, operation.Parameters);
            started.Write(await ProvideAsync(declared, operation, cancellationToken));
        }

        if (started.Read() is not { } parameters)
        {
            return operation.Action switch
            {
                ResourceAction.Stop => new(Outcome.Ok, ResourceState.Stopped),
                ResourceAction.Monitor => new(Outcome.NotRunning, ResourceState.Stopped),
                _ when Outdating.IsAskedBy(operation) && await parts.Module.LookAsync(name, cancellationToken) is null
                    => new(Outcome.Ok, ResourceState.Stopped, Outdating.Done),
                _ => new(Outcome.Failed, ResourceState.Stopped, $"{name} does not run on {operation.Node}"),
            };
        }

        var volume = VolumeSpec.Read(name, operation.Parameters);
        var running = _running.GetOrAdd(name, _ => new RunningVolume(volume, parts, setup, replication, _backups));
        (running.Volume, running.Backups.Operation) = (volume, operation);
        if (operation.Meta.GetValueOrDefault("command") == VolumeBackups.Command)
        {
            running.Backups.Request();
            return CommandAnswer.Of(
                ResourceState.Unspecified, "backup", $"has begun; 'mkctl volume backups {name}' lists it at its end");
        }

        var peerName = SpecReader.Read(parameters, name, operation.Node).PeersOf(operation.Node).Single().Node;
        var peer = operation.Nodes.FirstOrDefault(node => node.Name == peerName);
        var secret = new PoolKey(parts.DataFolder, volume.Pool).SecretOf(name, peer);
        var withSecret = new AgentParameters(
            new Dictionary<string, string>(parameters.Values) { ["shared-secret"] = secret },
            AgentParameters.None.Values);
        var spec = SpecReader.Read(withSecret, name, operation.Node) with
        {
            VerifyInterval = volume.VerifyInterval,
            SuspectTakesOver = volume.SuspectTakesOver,
        };
        var resource = new DrbdResource(name, operation.Node, spec) { Nodes = operation.Nodes, Volume = running };
        if (operation.Action == ResourceAction.Stop)
        {
            _running.TryRemove(name, out _);
            await running.DisposeAsync();
            running.Allocation.End();
            var stopped = await replication.ExecuteAsync(operation, resource, cancellationToken);
            new GuestAccess(parts, resource).Withdraw();
            _filter.Release(name);
            File.Delete($"{LinkFolder}/{name}");
            started.Remove();
            return stopped;
        }

        if (volume.IsForGuest && setup.Session.IsActive)
        {
            _filter.Hide(name, parameters.Values["volume.0.device"]);
            new GuestAccess(parts, resource).Offer(volume.Disk);
        }

        if (operation.Action == ResourceAction.Start)
        {
            running.Secret.Start(secret);
        }
        else if (MayRenew(operation, resource))
        {
            await RenewAsync(resource, secret, peer, cancellationToken);
        }

        return await replication.ExecuteAsync(operation, resource, cancellationToken);
    }

    /// <summary>Removes the snapshots that no backup reads, which a power cut or a hung target has left.</summary>
    public void DropLeftSnapshots(LocalPool pool, PoolContents contents)
    {
        foreach (var name in contents.Parts.Keys.Where(one => contents.Parts.ContainsKey(PoolContents.SnapshotOf(one))))
        {
            _backups.TryRun(name, _ => pool.DropSnapshotAsync(name));
        }
    }

    /// <summary>Takes the copies on a pool's lost disk from DRBD, which notices a loss only when it does I/O.</summary>
    public async Task DetachAsync(string pool, CancellationToken deadline)
    {
        foreach (var (name, _) in _running.Where(one => one.Value.Volume.Pool == pool))
        {
            await DrbdParts.Drbdadm.TryRunAsync(deadline, "detach", name);
        }
    }

    /// <summary>Takes only those that cannot be read, since LVM may also miss a pool whose disk is sound.</summary>
    /// <returns>Whether there was one.</returns>
    public async Task<bool> DetachUnreadableAsync(string pool, CancellationToken deadline)
    {
        var hasFound = false;
        foreach (var resource in replication.Resources.Where(
            one => one.Volume?.Volume.Pool == pool && one.Last?.Disks.Any(disk => !disk.IsLost) == true))
        {
            var read = await Dd.TryRunAsync(
                deadline, $"if={resource.Volume!.Volume.Disk}", "of=/dev/null", "bs=4k", "count=1", "iflag=direct");
            if (read.Output.Contains("Input/output error", StringComparison.Ordinal))
            {
                hasFound = true;
                await DrbdParts.Drbdadm.TryRunAsync(deadline, "detach", resource.Name);
            }
        }

        return hasFound;
    }

    /// <summary>Removes this host's copy of a volume, and all that is known about it.</summary>
    public async Task DestroyAsync(string pool, string name, CancellationToken deadline)
    {
        if (StartedParameters.OfVolume(parts, name).Read() is not null
            || await parts.Module.LookAsync(name, deadline) is not null)
        {
            throw new ResourceActionException($"{name} is still running");
        }

        // The copy goes last: while it is listed, the command can be repeated.
        foreach (var suffix in (string[])["res", "fence-peer.sh", "split-brain.sh"])
        {
            File.Delete(Path.Combine(configFolder, $"{name}.{suffix}"));
        }

        await _numbers.ReleaseAsync(name, deadline);
        await new VolumeCreation(name, parts, setup.Session).ForgetAsync(deadline);
        await new MirrorRecord(parts.DataFolder, name).RemoveAsync(deadline);
        await parts.OutdatedRecordOf(name).RemoveAsync(deadline);
        await new LocalPool(pool, setup.State).DestroyAsync(name, deadline);
        new UseRecord(parts.DataFolder, name).Remove();
        parts.Records.Record(name, Finding.None);
    }

    /// <summary>Not during a failover, nor in a migration, whose second primary the configuration forbids.</summary>
    private bool MayRenew(ResourceOperation operation, DrbdResource resource) =>
        (operation.Action == ResourceAction.Monitor || operation.Meta.GetValueOrDefault("notify_operation") == "start")
        && setup.Session.IsActive && !resource.Volume!.Allocation.IsPending
        && !new GuestAccess(parts, resource).IsShared;

    private async Task RenewAsync(DrbdResource resource, string secret, NodeFacts? peer, CancellationToken deadline)
    {
        try
        {
            var last = replication.Resources.FirstOrDefault(one => one.Name == resource.Name)?.Last
                ?? await parts.Module.LookAsync(resource.Name, deadline);
            await resource.Volume!.Secret.FollowAsync(
                secret, peer, isAlone: last?.StandingAlone.Any() ?? true,
                connects => parts.LocalNodeOf(resource).RenewSecretAsync(configFolder, secret, connects, deadline));
        }
        catch (ResourceActionException e)
        {
            resource.Refusal = e.Message;
        }
    }

    private async Task<Dictionary<string, string>> ProvideAsync(
        VolumeSpec volume, ResourceOperation start, CancellationToken deadline)
    {
        var node = start.Node;
        var (name, poolName, _) = volume;
        var pool = PoolSpec.Read(poolName, StartedParameters.OfPool(parts, poolName).Read()
            ?? throw new ResourceActionException(
                $"the pool {poolName} does not run on {node}: order and colocate {name} with it"));
        if (volume.Source is { } source && pool.Hosts.All(host => host.Node != source))
        {
            throw new AgentArgumentException(
                "parameters[\"source\"]", $"got \"{source}\", expected a node of the pool");
        }

        await parts.Module.LoadAsync(deadline);
        if (await parts.Module.LookAsync(name, deadline) is not null)
        {
            throw new ResourceActionException(Outcome.FailedHere, $"DRBD has another resource named {name}");
        }

        var number = await _numbers.TakeAsync(name, deadline);
        await new VolumeCreation(name, parts, setup.Session).PrepareAsync(deadline);
        var peer = new PeerCopy(start.Nodes, pool.Hosts.First(host => host.Node != node).Node);
        await new CopyAllocation(volume, parts, setup).PrepareAsync(peer, deadline);
        var hostName = await File.ReadAllTextAsync("/proc/sys/kernel/hostname", deadline);
        var values = volume.Replication(pool, number, node, hostName.Trim());
        Directory.CreateDirectory(LinkFolder);
        File.Delete($"{LinkFolder}/{name}");
        File.CreateSymbolicLink($"{LinkFolder}/{name}", values["volume.0.device"]);
        return values;
    }
}
