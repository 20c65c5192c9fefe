using System.Collections;
using System.Globalization;
using System.Text;
using Microkernel.Drivers.Md.Disks;
using Microkernel.Md.V1;

namespace Microkernel.Drivers.Md.Kernel;

/// <summary>
/// An md array with external metadata, through sysfs (the kernel's Documentation/admin-guide/md.rst). Calls may block,
/// and failures are an <see cref="IOException"/>.
/// </summary>
/// <remarks>
/// A mirror runs as a RAID 5 of two legs, which puts the same bytes in the same places as RAID 1. md's RAID 1
/// acknowledges the writes that are in flight when a leg fails; its RAID 5 holds them until the failure is recorded.
/// </remarks>
/// <param name="name">As "md0".</param>
internal sealed class KernelArray(string name)
{
    private const string Metadata = "external:microkernel";
    private const int LeftSymmetric = 2, MirrorChunkSectorsMax = 1024, BitmapSeconds = 5, RangesPerWrite = 256;

    /// <summary>The least speed of a resync under load, in KiB/s. At the kernel's, a terabyte takes 11 days.</summary>
    private const long KernelSpeedMin = 1000, SpeedMin = 25_000;

    private readonly string _folder = $"/sys/block/{name}/md";

    /// <summary>The file that the kernel announces waiting writes by.</summary>
    public string StateFile => $"{_folder}/array_state";

    /// <summary>Whether this driver has begun to assemble it.</summary>
    public bool IsOurs => TryRead("metadata_version") == Metadata;

    /// <summary>Whether something else has an array of this name.</summary>
    public bool IsForeign => !IsOurs && TryRead("array_state") is not (null or "clear");

    /// <summary>Whether md still has to make the legs agree, as after a crash.</summary>
    public bool IsDirty => TryRead("resync_start") != "none";

    /// <summary>Whether md keeps the bitmap of a mirror; known after <see cref="Create"/>.</summary>
    /// <remarks>
    /// Since Linux 6.18 the settings of an external bitmap appear only once the array has a bitmap, and cannot be
    /// changed then. Distributions have backported that, so the version does not tell.
    /// </remarks>
    public bool KeepsBitmap => File.Exists($"{_folder}/bitmap/metadata");

    /// <summary>Returns how it stands; null when it does not run.</summary>
    public ArrayState? Look()
    {
        var state = IsOurs ? TryRead("array_state") : null;
        if (state is null or "clear" or "inactive")
        {
            return null;
        }

        List<Member> members =
            [.. Directory.EnumerateDirectories(_folder, "dev-*").Select(ReadMember).OfType<Member>()];
        return new ArrayState(members, state is "write-pending" or "read-auto", Read("sync_action"))
        {
            Progress = Read("sync_completed").Split(" / ") is [var done, var total]
                ? new SyncProgress(Number(done) ?? 0, Number(total) ?? 0, Number(Read("sync_speed")) ?? 0)
                : null,
        };
    }

    /// <summary>Makes its device, without any disks.</summary>
    public void Create()
    {
        if (!Directory.Exists(_folder))
        {
            WriteFile("/sys/module/md_mod/parameters/new_array", name);
        }

        Write("metadata_version", Metadata);
    }

    /// <summary>Starts the device that <see cref="Create"/> has made from disks, by their slots.</summary>
    /// <param name="record">Its metadata.</param>
    /// <param name="disks">Paths of the current legs.</param>
    /// <param name="isDirty">Whether md is to replay the log, or to compare the legs of a mirror.</param>
    public void Assemble(ArrayRecord record, IReadOnlyDictionary<int, string> disks, bool isDirty)
    {
        var isMirror = record.Level == 1;
        // A mirror may have any size: its chunk is the largest power of two that divides that.
        var chunk = isMirror
            ? Math.Min(1ul << (int)ulong.TrailingZeroCount(record.LegSectors), MirrorChunkSectorsMax)
            : record.ChunkSectors;
        Write("level", "raid5");
        Write("raid_disks", record.Legs.Count);
        Write("component_size", record.LegSectors / 2);
        Write("chunk_size", chunk * 512);
        Write("layout", isMirror ? LeftSymmetric : record.Layout);
        Write("resync_start", isDirty ? "0" : "none");
        foreach (var (slot, path) in disks)
        {
            Write($"dev-{Attach(record, slot, path)}/slot", slot);
        }

        if (!isMirror)
        {
            Write("consistency_policy", "ppl");
        }
        else if (KeepsBitmap)
        {
            Write("bitmap/metadata", "external");
            Write("bitmap/chunksize", LegMetadata.BitmapChunkBytes(record));
            Write("bitmap/time_base", BitmapSeconds);
            Write("bitmap/location", $"+{Superblock.LogSector}");
        }

        Write("array_state", "active");
        if (disks.Count < record.Legs.Count)
        {
            Freeze();
        }

        // Else md calls it clean in each pause, and the next write waits for this driver.
        Write("safe_mode_delay", 0);
        RaiseResyncSpeed();
    }

    /// <summary>Marks chunks of a mirror as different, until a leg has got them.</summary>
    public void Mark(ArrayRecord record, byte[] bitmap)
    {
        var bits = new BitArray(bitmap);
        var chunks = (int)((((record.LegSectors * 512) - 1) / LegMetadata.BitmapChunkBytes(record)) + 1);
        foreach (var some in Enumerable.Range(0, chunks).Where(bits.Get).Chunk(RangesPerWrite))
        {
            Write("bitmap_set_bits", string.Join(' ', some));
        }
    }

    /// <summary>Keeps md from filling any disk until <see cref="Recover"/>.</summary>
    /// <remarks>Else it would begin with a spare before it knows where the data of that disk are.</remarks>
    public void Freeze() => Write("sync_action", "frozen");

    /// <summary>Puts a disk into a free slot; <see cref="Recover"/> begins to fill it.</summary>
    /// <param name="record">The array's metadata.</param>
    /// <param name="slot">The slot.</param>
    /// <param name="path">The disk.</param>
    /// <param name="prepare">
    /// Writes the disk's metadata. Returns its own bitmap if it gets only what is marked; null if it gets all.
    /// </param>
    public void Add(ArrayRecord record, int slot, string path, Func<byte[]?> prepare)
    {
        Freeze();
        // md holds the disk first: a write to it has udev run mdadm, which would add it as a stray.
        var device = Attach(record, slot, path);
        var ownBitmap = prepare();
        if (ownBitmap is not null)
        {
            // It may have writes that the other leg never got.
            Mark(record, ownBitmap);
            Write($"dev-{device}/state", "insync");
        }

        Write($"dev-{device}/slot", slot);
    }

    public void Recover() => Write("sync_action", "recover");

    /// <summary>Lets writes continue, unless a member is blocked.</summary>
    public void Activate()
    {
        // md would also let go of the writes that wait for a new failure: look for one at the last moment.
        using var file = File.OpenHandle(StateFile, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        var states = Directory.GetDirectories(_folder, "dev-*").Select(member => $"{Path.GetFileName(member)}/state");
        if (!states.Any(state => TryRead(state)?.Split(',').Contains("blocked") == true))
        {
            RandomAccess.Write(file, "active"u8, fileOffset: 0);
        }
    }

    public void Unblock(Member member) => Write($"dev-{member.Device}/state", "-blocked");

    public void Remove(Member member) => Write($"dev-{member.Device}/state", "remove");

    public void Fail(Member member)
    {
        try
        {
            Write($"dev-{member.Device}/state", "faulty");
        }
        catch (IOException) when (TryRead($"dev-{member.Device}/state")?.Split(',').Contains("faulty") == true)
        {
            // Of an array that has lost too many legs md does it, and reports an error.
        }
    }

    /// <summary>Ends it; md refuses while the device is open.</summary>
    public void Stop() => Write("array_state", "clear");

    private static long? Number(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static void WriteFile(string path, string value)
    {
        try
        {
            using var file = File.OpenHandle(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
            RandomAccess.Write(file, Encoding.ASCII.GetBytes(value), fileOffset: 0);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new IOException($"md refuses '{value}' in {path}: {e.Message.Split(" : ")[0]}", e);
        }
    }

    /// <summary>Limits that an operator has set stay in force.</summary>
    private void RaiseResyncSpeed()
    {
        if (TryRead("sync_speed_min") == $"{KernelSpeedMin} (system)"
            && Number(Read("sync_speed_max").Split(' ')[0]) > SpeedMin)
        {
            Write("sync_speed_min", SpeedMin);
        }
    }

    /// <summary>Hands a disk to md without a slot; returns its name.</summary>
    private string Attach(ArrayRecord record, int slot, string path)
    {
        var (device, offset) = (Path.GetFileName(path), record.Legs[slot].DataOffset);
        Write("new_dev", File.ReadAllText($"/sys/class/block/{device}/dev").Trim());
        Write($"dev-{device}/offset", offset);
        Write($"dev-{device}/size", record.LegSectors / 2);
        if (record.Level == 5)
        {
            Write($"dev-{device}/ppl_sector", Superblock.LogSector);
            Write($"dev-{device}/ppl_size", Superblock.LogSectors(offset));
        }

        return device;
    }

    private Member? ReadMember(string folder)
    {
        var entry = Path.GetFileName(folder);
        if (TryRead($"{entry}/state")?.Split(',') is not { } flags || TryRead($"{entry}/slot") is not { } role)
        {
            return null;
        }

        var (device, slot, isFaulty) = (entry["dev-".Length..], (int?)Number(role), flags.Contains("faulty"));
        var isStray = TryRead($"{entry}/offset") == "0";
        return new Member(
            device, slot, slot is not null && !isFaulty && !isStray && flags.Contains("in_sync"), isFaulty,
            flags.Contains("blocked"), DiskFinder.IsLost(device), isStray);
    }

    private void Write<T>(string file, T value) =>
        WriteFile($"{_folder}/{file}", string.Create(CultureInfo.InvariantCulture, $"{value}"));

    private string Read(string file) => File.ReadAllText($"{_folder}/{file}").Trim();

    /// <summary>Returns null for a file that is not there, or goes while it is read.</summary>
    private string? TryRead(string file)
    {
        const int NoSuchDevice = 19;
        try
        {
            return Read(file);
        }
        catch (IOException e) when (e is FileNotFoundException or DirectoryNotFoundException
            || e.HResult == NoSuchDevice)
        {
            return null;
        }
    }
}
