using System.Collections.Concurrent;
using System.Diagnostics;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd.Kernel;
using Microkernel.Drivers.Drbd.Volumes;

namespace Microkernel.Drivers.Drbd.Pools;

/// <summary>This host's half of a pool: a volume group. Each change is published as an attribute.</summary>
internal sealed class LocalPool(string name, IStatePublisher state)
{
    public const string RemoveDuplicate = "remove the disk that was replaced";

    /// <summary>Space that was found free must still be so when it is taken.</summary>
    private static readonly ConcurrentDictionary<string, SemaphoreSlim> Turns = [];

    /// <summary>The last report of LVM on each pool, which starts share without waiting for a turn.</summary>
    private static readonly ConcurrentDictionary<string, (PoolContents Contents, long Time)> Settled = [];

    private static readonly TimeSpan SettledFor = TimeSpan.FromMinutes(1);

    private static readonly HostTool Drbdmeta = new("drbdmeta", "drbd-utils", DrbdParts.ToolTimeout);
    private static readonly HostTool Dmsetup = new("dmsetup", "dmsetup", DrbdParts.ToolTimeout);

    private string Group => $"mk_{name}";

    public static string PathOf(string pool, string part) => $"/dev/mk_{pool}/{part}";

    /// <summary>Returns the contents; null when no disk of this host has the pool.</summary>
    public async Task<PoolContents?> ReadAsync(CancellationToken deadline)
    {
        var group = await Lvm.ListAsync("vgs", "vg_size,vg_free", Group, deadline);
        if (group.Contains('\n', StringComparison.Ordinal))
        {
            var disks = await Lvm.ListAsync("pvs", "pv_name", Group, deadline);
            var names = string.Join(" and ", disks.Split('\n', StringSplitOptions.TrimEntries));
            throw new ResourceActionException($"{names} each have a group {Group}: {RemoveDuplicate}");
        }

        var contents = group.Length == 0
            ? null
            : PoolContents.Read(group, await Lvm.ListAsync("lvs", "lv_name,lv_size,lv_tags", Group, deadline));
        Publish(contents);
        return contents;
    }

    /// <summary>Returns the disk that has the pool if it is not the one at a path; otherwise null.</summary>
    public async Task<string?> OtherDiskThanAsync(string path, CancellationToken deadline)
    {
        var disks = (await Lvm.ListAsync("pvs", "pv_name", Group, deadline))
            .Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return disks.Select(DeviceOf).Contains(DeviceOf(path)) ? null : disks.FirstOrDefault();

        static string DeviceOf(string disk) =>
            (File.Exists(disk) ? File.ResolveLinkTarget(disk, returnFinalTarget: true)?.FullName : null) ?? disk;
    }

    public void Publish(PoolContents? contents)
    {
        if (contents is null)
        {
            Settled.TryRemove(name, out _);
        }

        PoolMetrics.Record(name, contents);
        state.Publish(PeerCopy.Erases(name));
        state.Publish(new AttributeChange { Name = $"pool:{name}", Value = $"{contents}" });
    }

    /// <summary>Creates the group on a claimed disk, in place of what a lost disk has left mapped.</summary>
    public async Task CreateAsync(string disk, CancellationToken deadline)
    {
        // The device mapper doubles the dashes within names.
        var prefix = $"/dev/mapper/{Group.Replace("-", "--", StringComparison.Ordinal)}-";
        var maps = Directory.Exists("/dev/mapper") ? Directory.GetFiles("/dev/mapper") : [];
        // The layers beneath a snapshot end in -real and -cow, and are busy until those above them are gone.
        foreach (var map in maps.OrderBy(map => map.Count('-')))
        {
            if (map.StartsWith(prefix, StringComparison.Ordinal) && map[prefix.Length..] is not ['-', ..])
            {
                await Dmsetup.RunAsync(deadline, "remove", "--retry", map);
            }
        }

        await Lvm.RunAsync(deadline, "vgcreate", $"--physicalextentsize={PoolContents.ExtentMiB}m", Group, disk);
    }

    /// <summary>A disk that returns is another device, and its volumes are still mapped to the old one.</summary>
    /// <remarks>It cannot be cancelled, because that could leave a volume suspended.</remarks>
    public Task RefreshAsync() =>
        InTurnAsync(() => Lvm.RunAsync(CancellationToken.None, "vgchange", "--refresh", Group), CancellationToken.None);

    /// <summary>Returns what a volume's start has to know, and activates the pool's logical volumes.</summary>
    public async Task<PoolContents> SurveyAsync(string volume, CancellationToken deadline) =>
        Known(volume) ?? await InTurnAsync(
            async () => Known(volume) ?? Settle(await ActivateAsync(await RequireAsync(deadline), deadline)), deadline);

    /// <summary>Makes a volume's copy ready for DRBD; returns whether it is a new one.</summary>
    /// <remarks>Without a size, only a copy that exists is taken.</remarks>
    public Task<bool> ProvideAsync(string volume, long? newMiB, int minor, CancellationToken deadline) => ChangeAsync(
        async contents =>
        {
            var steps = CopySteps.Missing(contents, volume, newMiB);
            if (steps.Count > 0)
            {
                // If a step is interrupted, an earlier report must not pass the copy as finished.
                Settle(contents.Without(volume));
            }

            await ActivateAsync(contents, deadline);
            foreach (var step in steps)
            {
                await TakeAsync(step, volume, newMiB ?? contents.SizeOf(volume), minor, deadline);
            }

            return steps.Count > 0;
        },
        deadline);

    /// <summary>Enlarges a copy by space that is erased first, since DRBD may take it at any time afterwards.</summary>
    public async Task GrowAsync(string volume, long sizeMiB, Action<string> progress, CancellationToken deadline)
    {
        var growth = PoolContents.GrowthOf(volume);
        var addedMiB = 0L;
        await ChangeAsync(contents => RemoveAsync(contents, [growth], deadline), deadline);
        if (await ChangeAsync(ReserveAsync, deadline))
        {
            await Eraser.EraseAsync(PathOf(name, growth), addedMiB, progress, deadline);
            await ChangeAsync(AppendAsync, deadline);
        }

        async Task<bool> ReserveAsync(PoolContents contents)
        {
            if (contents.Parts.ContainsKey(PoolContents.SnapshotOf(volume)))
            {
                throw new ResourceActionException("its backup has yet to end");
            }

            CopySteps.RequireRoom(contents, volume, sizeMiB);
            var (metadata, metadataMiB) = (PoolContents.MetadataOf(volume), PoolContents.MetadataMiB(sizeMiB));
            if (contents.SizeOf(metadata) < metadataMiB)
            {
                await Lvm.RunAsync(deadline, "lvextend", $"--size={metadataMiB}m", $"{Group}/{metadata}");
            }

            addedMiB = sizeMiB - contents.SizeOf(volume);
            if (addedMiB > 0)
            {
                await Lvm.RunAsync(deadline, "lvcreate", "--yes", $"--name={growth}", $"--size={addedMiB}m", Group);
            }

            return addedMiB > 0;
        }

        async Task<bool> AppendAsync(PoolContents contents)
        {
            var extents = (await Lvm.ListAsync("lvs", "seg_pe_ranges", $"{Group} && lv_name={growth}", deadline))
                .Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries);
            if (extents.Length == 0)
            {
                throw new ResourceActionException($"the erased space {Group}/{growth} is gone");
            }

            await RemoveAsync(contents, [growth], deadline);
            await Lvm.RunAsync(deadline, ["lvextend", $"--size={sizeMiB}m", $"{Group}/{volume}", .. extents]);
            return true;
        }
    }

    /// <summary>Fixes a copy as it is now. LVM is never interrupted, which could leave the copy suspended.</summary>
    public Task SnapshotAsync(string volume, CancellationToken deadline) => ChangeAsync(
        async contents =>
        {
            var (snapshot, sizeMiB) = (PoolContents.SnapshotOf(volume), contents.SnapshotMiB(volume));
            await RemoveAsync(contents, [snapshot], CancellationToken.None);
            await Lvm.RunAsync(
                CancellationToken.None, "lvcreate", "--yes", "--snapshot", "--chunksize=64k", $"--name={snapshot}",
                sizeMiB > 0 ? $"--size={sizeMiB}m" : throw new ResourceActionException($"the pool {name} is full"),
                $"{Group}/{volume}");
            return true;
        },
        deadline);

    /// <summary>Removes a copy's snapshot, and returns whether that had run out of room.</summary>
    public async Task<bool> DropSnapshotAsync(string volume)
    {
        var snapshot = PoolContents.SnapshotOf(volume);
        var state = await Lvm.ListAsync("lvs", "lv_attr", $"{Group} && lv_name={snapshot}", CancellationToken.None);
        await ChangeAsync(contents => RemoveAsync(contents, [snapshot], default), CancellationToken.None);
        // lvs(8): the fifth letter of an invalid snapshot is I.
        return state is [_, _, _, _, 'I', ..];
    }

    /// <summary>Takes all of a disk that has been enlarged, and returns the pool's size in MiB.</summary>
    public async Task<long> FillDiskAsync(CancellationToken deadline)
    {
        await ChangeAsync(
            async _ =>
            {
                await Lvm.RunAsync(deadline, "pvresize", await Lvm.ListAsync("pvs", "pv_name", Group, deadline));
                return true;
            },
            deadline);
        return (await RequireAsync(deadline)).SizeMiB;
    }

    /// <summary>Removes a copy for good. LVM refuses one that DRBD holds.</summary>
    public Task DestroyAsync(string volume, CancellationToken deadline) => ChangeAsync(
        contents => RemoveAsync(
            contents,
            [PoolContents.SnapshotOf(volume), PoolContents.GrowthOf(volume), volume, PoolContents.MetadataOf(volume)],
            deadline),
        deadline);

    /// <summary>Keeps the initial RAM disk, which lacks our udev rule, from assembling what guests have made.</summary>
    public async Task DisableAutoActivationAsync(CancellationToken deadline)
    {
        try
        {
            await Lvm.RunAsync(deadline, "vgchange", "--setautoactivation=n", Group);
        }
        catch (ResourceActionException)
        {
            // It is disabled already, or LVM is older than 2.03.12.
        }
    }

    private async Task<bool> RemoveAsync(PoolContents contents, string[] parts, CancellationToken deadline)
    {
        foreach (var part in parts.Where(contents.Parts.ContainsKey))
        {
            await Lvm.RunAsync(deadline, "lvremove", "--yes", $"{Group}/{part}");
        }

        return parts.Any(contents.Parts.ContainsKey);
    }

    private Task<string> TakeAsync(CopyStep step, string volume, long sizeMiB, int minor, CancellationToken deadline)
    {
        const string Tag = PoolContents.UnfinishedTag;
        var metadata = PoolContents.MetadataOf(volume);
        return step switch
        {
            CopyStep.AllocateMetadata => AllocateAsync(metadata, PoolContents.MetadataMiB(sizeMiB), "--addtag", Tag),
            CopyStep.DiscardMetadata => Lvm.RunAsync(deadline, "lvchange", "--addtag", Tag, $"{Group}/{metadata}"),
            CopyStep.AllocateData => AllocateAsync(volume, sizeMiB),
            CopyStep.WriteMetadata => WriteMetadataAsync(PathOf(name, metadata), minor, deadline),
            _ => Lvm.RunAsync(deadline, "lvchange", "--deltag", Tag, $"{Group}/{metadata}"),
        };

        Task<string> AllocateAsync(string part, long size, params string[] options) =>
            Lvm.RunAsync(deadline, ["lvcreate", "--yes", $"--name={part}", $"--size={size}m", .. options, Group]);
    }

    private static Task<string> WriteMetadataAsync(string device, int minor, CancellationToken deadline)
    {
        PoolDisk.EraseHead(device);
        return DrbdModule.IsNine
            ? Drbdmeta.RunAsync(deadline, "--force", $"{minor}", "v09", device, "flex-external", "create-md", "1")
            : Drbdmeta.RunAsync(deadline, "--force", $"{minor}", "v08", device, "flex-external", "create-md");
    }

    /// <summary>Returns the last report if it is recent, and the volume's devices are as it says.</summary>
    private PoolContents? Known(string volume) =>
        Settled.TryGetValue(name, out var last) && Stopwatch.GetElapsedTime(last.Time) < SettledFor
        && Array.TrueForAll(
            [volume, PoolContents.MetadataOf(volume)],
            part => last.Contents.Parts.ContainsKey(part) == File.Exists(PathOf(name, part)))
            ? last.Contents
            : null;

    private PoolContents Settle(PoolContents contents)
    {
        Settled[name] = (contents, Stopwatch.GetTimestamp());
        return contents;
    }

    private async Task<PoolContents> RequireAsync(CancellationToken deadline) => await ReadAsync(deadline)
        ?? throw new ResourceActionException(Outcome.FailedHere, $"the disk of the pool {name} is missing");

    private async Task<PoolContents> ActivateAsync(PoolContents contents, CancellationToken deadline)
    {
        if (contents.Parts.Keys.Any(part => !File.Exists(PathOf(name, part))))
        {
            await Lvm.RunAsync(deadline, "vgchange", "--activate=y", Group);
        }

        return contents;
    }

    private Task<bool> ChangeAsync(Func<PoolContents, Task<bool>> change, CancellationToken deadline) => InTurnAsync(
        async () =>
        {
            var hasChanged = await change(Settle(await RequireAsync(deadline)));
            if (hasChanged)
            {
                Settle(await RequireAsync(deadline));
            }

            return hasChanged;
        },
        deadline);

    private async Task<T> InTurnAsync<T>(Func<Task<T>> work, CancellationToken deadline)
    {
        var turn = Turns.GetOrAdd(name, _ => new(1));
        await turn.WaitAsync(deadline);
        try
        {
            return await work();
        }
        finally
        {
            turn.Release();
        }
    }
}
