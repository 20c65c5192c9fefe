using Google.Protobuf;
using Microkernel.Drivers.Md.Disks;
using Microkernel.Drivers.Md.Kernel;
using Microkernel.Md.V1;

namespace Microkernel.Drivers.Md.Policy;

/// <summary>
/// Makes the record of an array from its superblocks, where the store has none or an older one. Only all legs together
/// show which are the newest. Pure.
/// </summary>
/// <param name="resource">Name of the resource, for messages.</param>
/// <param name="spec">What is declared.</param>
/// <param name="disks">The disks that answer; one at least has a superblock.</param>
/// <param name="newUuid">Gives a random UUID.</param>
internal sealed class AdoptionPolicy(
    string resource, ArraySpec spec, IReadOnlyList<Disk> disks, Func<ByteString> newUuid)
{
    /// <summary>Room for the superblock, and for the header of a log with 128 KiB of partial parity.</summary>
    private const ulong DataOffsetMin = 280;

    private const int PageSectors = 8;

    private readonly List<Disk> _legs = [.. disks.Where(disk => disk.Superblock is not null)];

    /// <param name="old">What the store has; null for nothing.</param>
    public Verdict Decide(ArrayRecord? old)
    {
        // A leg that is being rebuilt has the latest superblock, and no data of its own.
        var newest = _legs.Select(disk => disk.Superblock!)
            .MaxBy(block => (block is not { IsClaimed: true, Slot: null }, block.Events))!;
        if (Unsuitable(newest) is { } why)
        {
            return new Verdict.Refusal(why);
        }

        var (current, doubt) = Newest(newest);
        var isForced = doubt is not null;
        if (isForced)
        {
            current = [.. _legs.Where(disk => old?.Accepted.Contains(disk.Node) == true && disk.Superblock!.Slot >= 0)];
            if (current.DistinctBy(disk => disk.Superblock!.Slot).Count() != current.Count
                || current.Count != spec.Legs.Count - 1)
            {
                return new Verdict.Refusal(
                    $"{doubt}. To start from legs that may lack writes: mkctl md accept {resource} NODE...");
            }
        }

        // mdadm's bitmap and log are replaced, so nothing may be left to do by them.
        var isOurs = current.TrueForAll(disk => disk.Superblock!.IsClaimed);
        if (!isOurs && !isForced && current.Find(disk => !disk.Superblock!.IsClean) is { } dirty)
        {
            return new Verdict.Refusal(
                $"the leg of {dirty.Node} was not stopped in order: assemble the array with mdadm, wait until it is in "
                + "sync, and stop it");
        }

        var start = Start(newest, current.ToDictionary(disk => disk.Superblock!.Slot!.Value), _legs, old);
        start.Record.Setup = isOurs ? Setup.Unspecified : Setup.Adoption;
        return start;
    }

    /// <summary>Returns the record of an array that runs; null unless the disks of all its members answer.</summary>
    /// <param name="old">What the store has.</param>
    /// <param name="state">What the kernel has: the members that are in sync have every acknowledged write.</param>
    public ArrayRecord? OfRunning(ArrayRecord old, ArrayState state)
    {
        var members = state.Members.Where(one => one is { IsFaulty: false, Slot: not null })
            .ToDictionary(one => one.Slot!.Value, one => _legs.Find(disk => disk.Path == $"/dev/{one.Device}"));
        if (members.ContainsValue(null) || state.SlotsInSync.Count < spec.Legs.Count - 1)
        {
            return null;
        }

        var current = state.SlotsInSync.ToDictionary(slot => slot, slot => members[slot]!);
        return Start(current.Values.First().Superblock!, current, [.. members.Values.OfType<Disk>()], old).Record;
    }

    private string? Unsuitable(Superblock newest)
    {
        if (_legs.Find(disk => disk.Superblock!.ArrayUuid != newest.ArrayUuid) is { } stranger)
        {
            return $"the disk of {stranger.Node} is a leg of another array than that of "
                + _legs.Find(disk => disk.Superblock == newest)!.Node;
        }

        if (newest.Level != spec.Level || newest.LegCount != spec.Legs.Count)
        {
            return $"the disks are a RAID {newest.Level} of {newest.LegCount} legs, and a RAID {spec.Level} of "
                + $"{spec.Legs.Count} is declared";
        }

        if (newest.LegSectors % PageSectors != 0)
        {
            return $"the array uses {newest.LegSectors * 512} bytes of each leg, expected a multiple of 4096";
        }

        return _legs.Select(disk => disk.Superblock switch
        {
            { HasOtherFeatures: true } =>
                $"the leg of {disk.Node} has bad blocks or a journal, or is being reshaped (mdadm --examine)",
            { DataOffset: < DataOffsetMin and var offset } =>
                $"the data of {disk.Node} begin at sector {offset}, expected {DataOffsetMin} or more",
            _ => null,
        }).FirstOrDefault(why => why is not null);
    }

    /// <summary>Returns the legs that the newest superblock lists, and why they may not be the newest.</summary>
    private (List<Disk> Current, string? Doubt) Newest(Superblock newest)
    {
        // md tolerates a difference of one event: it does not write all superblocks at once.
        var current = _legs.FindAll(disk => disk.Superblock is { Slot: { } slot } own
            && newest.SlotOf(own) == slot && own.Events + 1 >= newest.Events);
        var absent = spec.Legs.Keys.Except(_legs.Select(disk => disk.Node)).ToList();
        var rival = _legs.Find(disk => disk.Superblock is { Slot: not null } own && own.SlotOf(newest) is null);
        var diverged = _legs.Except(current).FirstOrDefault(disk => disk.Superblock is { IsClaimed: true } own
            && own.RanWithout(current.Select(one => one.Superblock!.Slot!.Value)));
        return (current, absent.Count > 0
            ? $"no record tells which legs are current, and no leg of {string.Join(", ", absent)} is there to compare"
            : spec.Level == 1 && rival is not null && rival.Superblock != newest
                ? "both legs were used without the other"
            : diverged is not null ? $"the leg of {diverged.Node} has writes that the others lack"
            : current.DistinctBy(disk => disk.Superblock!.Slot).Count() != current.Count
                || current.Count < spec.Legs.Count - 1
                ? $"only the legs of {string.Join(", ", current.Select(disk => disk.Node))} are current"
            : null);
    }

    /// <param name="newest">Gives the geometry.</param>
    /// <param name="current">The legs to use, by slot.</param>
    /// <param name="judged">Those, and any other leg whose data are not needed.</param>
    /// <param name="old">What the store has; null for nothing.</param>
    private Verdict.Start Start(Superblock newest, Dictionary<int, Disk> current, List<Disk> judged, ArrayRecord? old)
    {
        var record = new ArrayRecord
        {
            Uuid = newest.ArrayUuid,
            Name = newest.Name,
            Created = newest.Created,
            Generation = Math.Max(old?.Generation ?? 0, judged.Max(disk => disk.Superblock!.Events)),
            Level = newest.Level,
            Layout = newest.Layout,
            ChunkSectors = newest.ChunkSectors,
            LegSectors = newest.LegSectors,
        }.Next();
        record.MergedGeneration = record.Generation;
        var found = current.ToDictionary();
        for (var slot = 0; slot < spec.Legs.Count; slot++)
        {
            var isCurrent = found.TryGetValue(slot, out var disk);
            var node = disk?.Node ?? spec.Legs.Keys.Except(current.Values.Select(one => one.Node)).Single();
            disk ??= judged.Find(one => one.Node == node);
            record.Legs.Add(new Leg
            {
                Node = node,
                Uuid = disk?.Superblock!.LegUuid ?? newUuid(),
                DataOffset = (disk?.Superblock ?? newest).DataOffset,
                State = isCurrent ? LegState.Current : LegState.Empty,
            });
            if (disk is not null)
            {
                found[slot] = disk;
            }
        }

        return new Verdict.Start(record, found);
    }
}
