using System.Collections.Concurrent;
using Grpc.Core;
using Microkernel.Backups;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd.Volumes;

namespace Microkernel.Drivers.Drbd.Pools;

/// <summary>Runs one host's half of a pool.</summary>
/// <remarks>
/// A lost disk is a problem and not a failure: a restart would stop the volumes, which DRBD serves from the peer.
/// </remarks>
internal sealed class PoolAgent(DrbdParts parts, VolumeAgent volumes, DriverSetup setup) : IResourceAgent
{
    /// <summary>What the store has for each running pool and declared path, so that monitors need not ask.</summary>
    private readonly ConcurrentDictionary<(string Pool, string Path), DiskRecord> _records = [];

    /// <summary>Pools whose disk LVM has missed.</summary>
    private readonly ConcurrentDictionary<string, bool> _unfound = [];

    private readonly MissingCopies _missing = new();
    private readonly LvmReports _reports = new();

    public string Name => PoolCatalogue.Pool.Name;

    public bool ChecksItself => true;

    public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) => new(PoolCatalogue.Pool);

    public Task<IReadOnlyList<ParameterProblem>> ValidateAsync(
        AgentParameters parameters, CancellationToken cancellationToken)
    {
        PoolSpec.Read("pool", parameters);
        ResyncLimits.Read(parameters);
        return Task.FromResult<IReadOnlyList<ParameterProblem>>([]);
    }

    public async Task<ResourceResult> ExecuteAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        // First, since a host that reports the pool without them counts as having an earlier driver.
        var key = setup.Session.IsActive ? new PoolKey(parts.DataFolder, operation.Resource).Attributes() : [];
        Array.ForEach(key, setup.State.Publish);
        var result = await ActAsync(operation, cancellationToken);
        return result with { Attributes = [.. key, .. result.Attributes] };
    }

    private async Task<ResourceResult> ActAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        var name = operation.Resource;
        var started = StartedParameters.OfPool(parts, name);
        var pool = new LocalPool(name, setup.State);
        var answer = Done;
        switch (operation.Action)
        {
            case ResourceAction.Monitor when started.Read() is null:
                // Both hosts are probed before either takes its disk.
                return new(Outcome.NotRunning, ResourceState.Stopped)
                {
                    Attributes = await ProbeSectorsAsync(pool, operation, cancellationToken),
                };
            case ResourceAction.Notify when operation.Meta.GetValueOrDefault("command") == "test":
                var tested = operation.Meta.GetValueOrDefault("disk");
                SectorSizes.RequireEqual(operation, tested ?? DeclaredDisk(operation));
                return CommandAnswer.Of(
                    ResourceState.Unspecified, "disk", tested is null ? "" : PoolDisk.LastingPathOf(tested));
            case ResourceAction.Stop:
                started.Remove();
                pool.Publish(null);
                return new(Outcome.Ok, ResourceState.Stopped)
                {
                    Attributes = [ResourceProblem.Attribute(name, null), PeerCopy.Lost(name, null)],
                };
            case ResourceAction.Start:
                var own = PoolSpec.Read(name, operation.Parameters).Hosts
                    .FirstOrDefault(host => host.Node == operation.Node)
                    ?? throw new ResourceActionException(Outcome.FailedHere, $"{name} has no disk on {operation.Node}");
                await StartAsync(operation, own.Disk, cancellationToken);
                started.Write(operation.Parameters.Values);
                break;
            case ResourceAction.Reload:
                started.Write(operation.Parameters.Values);
                break;
            case ResourceAction.Notify:
                answer = await ObeyAsync(operation, cancellationToken);
                break;
            default:
                break;
        }

        return answer with
        {
            Attributes = [ResourceProblem.Attribute(name, await ProblemAsync(pool, operation, cancellationToken))],
        };
    }

    private static ResourceResult Done => new(Outcome.Ok, ResourceState.Started);

    private static string DeclaredDisk(ResourceOperation operation) =>
        new ParameterReader(operation.Parameters, operation.Node).Text("disk") ?? "";

    private async Task<AttributeChange[]> ProbeSectorsAsync(
        LocalPool pool, ResourceOperation probe, CancellationToken deadline)
    {
        var declared = DeclaredDisk(probe);
        try
        {
            var other = await _reports.ReadAsync(
                probe.Resource, ended => pool.OtherDiskThanAsync(declared, ended), probe.Timeout / 2, deadline);
            return SectorSizes.Attributes(probe.Resource, other ?? declared);
        }
        catch (Exception e) when (e is ResourceActionException or TimeoutException)
        {
            // The pool is stopped all the same, and its start reports what is wrong with LVM.
            return [];
        }
    }

    private async Task<ResourceProblem?> ProblemAsync(
        LocalPool pool, ResourceOperation operation, CancellationToken deadline)
    {
        var name = operation.Resource;
        string trouble;
        try
        {
            var contents = await _reports.ReadAsync(name, pool.ReadAsync, operation.Timeout / 2, deadline);
            var mirrored = contents is null ? MirrorRecord.VolumesIn(parts.DataFolder) : null;
            setup.State.Publish(PeerCopy.Lost(name, mirrored));
            if (contents is not null)
            {
                if (setup.Session.IsActive && _unfound.ContainsKey(name))
                {
                    await _reports.ReadAsync(name, _ => RefreshAsync(), operation.Timeout / 4, deadline);
                }

                if (setup.Session.IsActive)
                {
                    volumes.DropLeftSnapshots(pool, contents);
                }

                var peer = PoolSpec.Read(name, operation.Parameters).Hosts.First(host => host.Node != operation.Node);
                var wrongDisk = await _reports.ReadAsync(
                    name, ended => WrongDiskAsync(pool, operation, ended), operation.Timeout / 4, deadline);
                return wrongDisk ?? _missing.ProblemOf(name, contents, new(operation.Nodes, peer.Node));
            }

            _unfound[name] = true;
            if (setup.Session.IsActive && operation.Action == ResourceAction.Monitor)
            {
                // An idle copy would otherwise count as good until its next write.
                await _reports.ReadAsync(
                    name, ended => volumes.DetachUnreadableAsync(name, ended), operation.Timeout / 4, deadline);
            }

            trouble = _records.GetValueOrDefault((name, DeclaredDisk(operation))) is { Disk: [_, ..] disk }
                ? $"its disk {disk} is missing or blank"
                : "no disk has its volume group";
        }
        catch (TimeoutException) when (HostProcess.All().Count(one => one.IsStarved()) > Environment.ProcessorCount)
        {
            return new ResourceProblem(
                "MK-POOL-DISK", $"The state of the pool {name} is unknown: its host is too busy for LVM to respond.",
                "Look for the load with top(1).");
        }
        catch (Exception e) when (e is ResourceActionException or TimeoutException)
        {
            trouble = e is TimeoutException ? "LVM does not respond" : e.Message;
        }

        return new ResourceProblem(
            "MK-POOL-DISK", $"The pool {name} cannot be read: {trouble}.",
            trouble.EndsWith(LocalPool.RemoveDuplicate, StringComparison.Ordinal)
                ? "Take the disk that was replaced out of the host. The pool then continues by itself."
                : $"If the disk has failed, install an empty one and run: mkctl pool replace {name} {operation.Node}=DISK")
        { IsCritical = true };

        async Task<bool> RefreshAsync()
        {
            await pool.RefreshAsync();
            return _unfound.TryRemove(name, out _);
        }
    }

    private async Task<ResourceProblem?> WrongDiskAsync(
        LocalPool pool, ResourceOperation operation, CancellationToken deadline)
    {
        var declared = DeclaredDisk(operation);
        var disk = await pool.OtherDiskThanAsync(declared, deadline) ?? declared;
        var isDeclared = await IsDeclaredAsync(operation, disk, deadline);
        Array.ForEach(SectorSizes.Attributes(operation.Resource, disk), setup.State.Publish);
        if (SectorSizes.Mismatch(operation, disk) is { } mismatch)
        {
            return new ResourceProblem(
                "MK-POOL-SECTORS", $"In the pool {operation.Resource}, {mismatch}.",
                $"Replace the disk with the larger sectors: mkctl pool replace {operation.Resource} NODE=DISK");
        }

        return isDeclared ? null : new ResourceProblem(
            "MK-POOL-DISK", $"The pool {operation.Resource} is on {disk}, and not on {declared} as declared.",
            $"Declare that disk's path in /dev/disk/by-id: mkctl set {operation.Resource} on.{operation.Node}.disk=PATH");
    }

    /// <summary>Records the disk, and returns whether it has had the declared path, if not in this boot.</summary>
    private async Task<bool> IsDeclaredAsync(ResourceOperation operation, string disk, CancellationToken deadline)
    {
        var (name, declared) = (operation.Resource, DeclaredDisk(operation));
        if (!_records.TryGetValue((name, declared), out var record) && setup.Session.IsActive)
        {
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(deadline);
            limit.CancelAfter(operation.Timeout / 8);
            try
            {
                var lasting = disk == declared ? PoolDisk.LastingPathOf(disk) : "";
                record = _records[(name, declared)] =
                    await DiskRecord.KeepAsync(setup.Session, name, declared, lasting, limit.Token);
            }
            catch (Exception e) when (e is RpcException or OperationCanceledException)
            {
                // The next monitor tries again.
            }
        }

        return disk == declared || record is not { Disk: "" };
    }

    /// <summary>The group is found by its name, so the path counts only for a host that has never had it.</summary>
    private async Task StartAsync(ResourceOperation operation, string disk, CancellationToken deadline)
    {
        var name = operation.Resource;
        var pool = new LocalPool(name, setup.State);
        _records.TryRemove((name, disk), out _);
        if (await pool.ReadAsync(deadline) is not null)
        {
            await pool.DisableAutoActivationAsync(deadline);
        }
        else if (await DiskRecord.ReadAsync(setup.Session, name, disk, deadline) is { } lost)
        {
            _records[(name, disk)] = lost;
        }
        else
        {
            await ClaimAsync(operation, disk, deadline);
        }
    }

    private async Task ClaimAsync(ResourceOperation operation, string disk, CancellationToken deadline)
    {
        var pool = new LocalPool(operation.Resource, setup.State);
        SectorSizes.RequireEqual(operation, disk);
        await PoolDisk.ClaimAsync(disk, deadline);
        await volumes.DetachAsync(operation.Resource, deadline);
        await pool.CreateAsync(disk, deadline);
        await pool.DisableAutoActivationAsync(deadline);
        _records.Clear();
    }

    private async Task<ResourceResult> ObeyAsync(ResourceOperation order, CancellationToken deadline)
    {
        var pool = new LocalPool(order.Resource, setup.State);
        switch (order.Meta.GetValueOrDefault("command"))
        {
            case "admin-measure":
                var path = order.Meta.GetValueOrDefault("image") is { } place && RepositoryPath.IsPlace(place)
                    ? place
                    : PathOf("image");
                var sizeMiB = await ReadApartAsync(path, ended => MeasureAsync(path, ended));
                return CommandAnswer.Of(ResourceState.Started, "size-mib", $"{sizeMiB}");
            case "admin-describe":
                var file = PathOf("path");
                var text = await ReadApartAsync(file, _ => Task.FromResult(GuestDescription.Read(file)));
                return CommandAnswer.Of(ResourceState.Started, "text", text) with { Reason = "" };
            case "admin-backups":
                var target = order.Meta.GetValueOrDefault("place", "");
                var found = await ReadApartAsync(target, ended => IBackupStore.FindAsync(target, ended));
                var backups = found.DistinctBy(one => one.Path).ToDictionary(one => one.Path, Describe);
                backups["count"] = $"{backups.Count}";
                return Done with { Results = backups };
            case "admin-grow":
                return CommandAnswer.Of(ResourceState.Started, "size-mib", $"{await pool.FillDiskAsync(deadline)}");
            case "admin-replace" when await pool.ReadAsync(deadline) is not null:
                throw new ResourceActionException($"this host still has a disk with {order.Resource}: remove it first");
            case "admin-replace":
                await ClaimAsync(order, PathOf("disk"), deadline);
                return Done;
            case "admin-destroy":
                await volumes.DestroyAsync(order.Resource, VolumeOf(), deadline);
                return Done;
            case "admin-ask-use":
                var isUsed = new UseRecord(parts.DataFolder, VolumeOf()).Exists;
                return CommandAnswer.Of(ResourceState.Started, "used", isUsed ? "true" : "false");
            default:
                return Done;
        }

        // What hangs on an administrator's files must not fail the pool.
        async Task<T> ReadApartAsync<T>(string place, Func<CancellationToken, Task<T>> read)
        {
            try
            {
                return await _reports.ReadAsync($"{order.Resource} {place}", read, order.Timeout * 0.9, deadline);
            }
            catch (TimeoutException)
            {
                throw new ResourceActionException($"{place} does not respond");
            }
        }

        async Task<long> MeasureAsync(string path, CancellationToken ended)
        {
            var image = await IImage.ReadAsync(path, order.Meta.GetValueOrDefault("image-format") == "raw", ended);
            if (order.Meta.ContainsKey("boots"))
            {
                await image.RequireBootSectorAsync(ended);
            }

            return image.SizeMiB;
        }

        static string Describe(V1.GuestBackup one) => $"{one.Guest} {one.Time.Seconds} {one.SizeBytes} {one.Verified}";

        string VolumeOf() => PoolSpec.CheckName("meta[\"volume\"]", order.Meta.GetValueOrDefault("volume", ""));

        string PathOf(string argument) => order.Meta.GetValueOrDefault(argument) is ['/', ..] path
            ? path
            : throw new AgentArgumentException($"meta[\"{argument}\"]", "expected an absolute path");
    }
}
