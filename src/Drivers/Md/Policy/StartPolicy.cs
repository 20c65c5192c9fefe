using Google.Protobuf;
using Microkernel.Drivers.Md.Disks;
using Microkernel.Md.V1;

namespace Microkernel.Drivers.Md.Policy;

/// <summary>Whether and how an array starts.</summary>
internal abstract record Verdict
{
    /// <param name="Record">What to store first; its current legs are those to start from.</param>
    /// <param name="Disks">The disks of its legs that were found, by slot.</param>
    public sealed record Start(ArrayRecord Record, IReadOnlyDictionary<int, Disk> Disks) : Verdict;

    /// <param name="Reason">For people: why not, and what to do.</param>
    public sealed record Refusal(string Reason) : Verdict;
}

/// <summary>Decides which legs an array starts from: only ones that have every acknowledged write. Pure.</summary>
/// <param name="resource">Name of the resource, for messages.</param>
/// <param name="spec">What is declared.</param>
/// <param name="disks">The disks that answer.</param>
/// <param name="newUuid">Gives a random UUID.</param>
internal sealed class StartPolicy(string resource, ArraySpec spec, IReadOnlyList<Disk> disks, Func<ByteString> newUuid)
{
    private const uint DataOffset = 8192, ChunkSectors = 1024, LeftSymmetric = 2;
    private const ulong SectorsMin = 16ul << 11, SectorsMax = 64ul << 31;

    /// <param name="record">What the store has, of its present history; null for nothing.</param>
    /// <param name="now">In seconds since 1970, for a new array.</param>
    public Verdict Decide(ArrayRecord? record, ulong now = 0)
    {
        if (record is null || record.Uuid.IsEmpty)
        {
            return disks.Any(disk => disk.Superblock is not null) ? Adopt(record) : Create(now);
        }

        if (record.Legs.Count == 0)
        {
            return disks.Any(disk => disk.Superblock?.ArrayUuid == record.Uuid)
                ? Adopt(record)
                : new Verdict.Refusal(
                    $"no leg of the array answers. To begin again with other disks: mkctl md forget {resource}");
        }

        if (record.Level != spec.Level || record.Legs.Count != spec.Legs.Count)
        {
            return new Verdict.Refusal(
                $"the array is a RAID {record.Level} of {record.Legs.Count} legs, and a RAID {spec.Level} of "
                + $"{spec.Legs.Count} is declared: neither can be changed");
        }

        var found = Match(record);
        if (record.Setup != Setup.Unspecified)
        {
            return found.Values.Any(disk => disk.Superblock!.IsClaimed && disk.Superblock.IsAhead(record))
                ? Adopt(record)
                : ResumeSetup(record, found);
        }

        List<int> current = [.. record.Slots(LegState.Current).Where(found.ContainsKey)];
        if (found.Values.Any(disk => disk.Superblock!.IsAhead(record) || disk.Superblock!.HasDiverged(record, current)))
        {
            return Adopt(record);
        }

        if (current.Count >= record.Needed())
        {
            return Start(record.WithCurrent(current), found);
        }

        List<int> accepted =
        [
            .. found.Keys.Where(slot =>
                record.Accepted.Contains(found[slot].Node) && record.Legs[slot].State != LegState.Empty),
        ];
        return accepted.Count == record.Needed()
            ? Start(record.WithCurrent(accepted).WithoutBitmap(), found, isForced: true)
            : new Verdict.Refusal(WhyNot(record, found));
    }

    private static string Names(IEnumerable<string> nodes) => string.Join(", ", nodes);

    private Verdict Adopt(ArrayRecord? record) => new AdoptionPolicy(resource, spec, disks, newUuid).Decide(record);

    /// <summary>Legs are known by their superblocks: a disk may move to another node, or a node be renamed.</summary>
    private Dictionary<int, Disk> Match(ArrayRecord record) => (
        from slot in Enumerable.Range(0, record.Legs.Count)
        let disk = disks.FirstOrDefault(disk => ReturnPolicy.Is(record, slot, disk))
        where disk is not null
        select (slot, disk)).ToDictionary(pair => pair.slot, pair => pair.disk!);

    private Verdict.Start Start(ArrayRecord next, Dictionary<int, Disk> found, bool isForced = false)
    {
        next.Accepted.Clear();
        var others = new Queue<string>(spec.Legs.Keys.Except(found.Values.Select(disk => disk.Node)));
        foreach (var (slot, leg) in next.Legs.Index())
        {
            // Both levels start without at most one leg: that is the node that is left.
            leg.Node = found.TryGetValue(slot, out var disk) ? disk.Node : others.Dequeue();
            if (isForced && leg.State != LegState.Current)
            {
                leg.State = LegState.Empty;
            }
        }

        return new Verdict.Start(next, found);
    }

    private Verdict Create(ulong now)
    {
        if (disks.FirstOrDefault(disk => !disk.IsEmpty) is { } used)
        {
            return new Verdict.Refusal(
                $"the disk of {used.Node} holds {used.Content}: a new array needs empty disks (wipefs --all), and an "
                + "existing one superblocks of the format 1.2");
        }

        if (Absent() is { Length: > 0 } absent)
        {
            return new Verdict.Refusal($"the first start needs all legs, and no disk of {absent} answers");
        }

        if (!spec.TakesEmptyDisks)
        {
            return new Verdict.Refusal(
                $"all disks are empty. To make an array: mkctl set {resource} initialize=if-empty");
        }

        var smallest = disks.MinBy(disk => disk.Sectors)!;
        if (smallest.Sectors is < SectorsMin or > SectorsMax)
        {
            return new Verdict.Refusal(
                $"the disk of {smallest.Node} has {smallest.Sectors * 512} bytes, expected 16 MiB to 64 TiB");
        }

        if (disks.FirstOrDefault(disk => disk.SectorBytes != smallest.SectorBytes) is { } odd)
        {
            return new Verdict.Refusal(
                $"the disk of {odd.Node} has sectors of {odd.SectorBytes} bytes, expected {smallest.SectorBytes} as on "
                + smallest.Node);
        }

        var record = new ArrayRecord
        {
            Uuid = newUuid(),
            Name = spec.Name,
            Created = now,
            Level = spec.Level,
            Layout = spec.Level == 5 ? LeftSymmetric : 0,
            ChunkSectors = spec.Level == 5 ? ChunkSectors : 0,
            LegSectors = (smallest.Sectors - DataOffset) / ChunkSectors * ChunkSectors,
            Setup = Setup.Creation,
        };
        // Whatever the other legs hold, the last one agrees with them once it is rebuilt.
        record.Legs.Add(disks.Select((disk, slot) => new Leg
        {
            Node = disk.Node,
            Uuid = newUuid(),
            DataOffset = DataOffset,
            State = slot < disks.Count - 1 ? LegState.Current : LegState.Empty,
        }));
        return new Verdict.Start(record.Next(), disks.Index().ToDictionary(pair => pair.Index, pair => pair.Item));
    }

    /// <summary>The first start was interrupted before anything used the array.</summary>
    private Verdict ResumeSetup(ArrayRecord record, Dictionary<int, Disk> found)
    {
        foreach (var (slot, leg) in record.Legs.Index().Where(_ => record.Setup == Setup.Creation))
        {
            if (disks.FirstOrDefault(disk => disk.Node == leg.Node && disk.IsEmpty) is { } empty)
            {
                found.TryAdd(slot, empty);
            }
        }

        var missing = record.Slots(LegState.Current).Except(found.Keys).Select(slot => record.Legs[slot].Node).ToList();
        return missing.Count == 0
            ? Start(record.WithoutBitmap(), found)
            : new Verdict.Refusal($"the first start was interrupted, and needs the legs of {Names(missing)} to finish");
    }

    private string Absent() => Names(spec.Legs.Keys.Except(disks.Select(disk => disk.Node)));

    private string WhyNot(ArrayRecord record, Dictionary<int, Disk> found)
    {
        var legs = record.Legs.Select((leg, slot) => (found.ContainsKey(slot), leg.State) switch
        {
            (true, LegState.Current) => $"{leg.Node} is current",
            (true, LegState.Empty) => $"{leg.Node} is not rebuilt yet",
            (true, _) => $"{leg.Node} has missed writes",
            (false, _) when disks.Any(disk => disk.Node == leg.Node) => $"{leg.Node} has another disk than its leg",
            (false, LegState.Current) => $"{leg.Node} is current and does not answer",
            (false, _) => $"{leg.Node} is not current and does not answer",
        });
        var lost = record.Slots(LegState.Current).Except(found.Keys).Select(slot => record.Legs[slot].Node);
        List<string> usable =
            [.. found.Where(pair => record.Legs[pair.Key].State != LegState.Empty).Select(pair => pair.Value.Node)];
        return $"too few current legs: {Names(legs)}. It starts by itself when the disk of {string.Join(" or ", lost)} is back"
            + (usable.Count == record.Needed()
                ? $". Only if that is lost for good: mkctl md accept {resource} {string.Join(' ', usable)}"
                : "");
    }
}
