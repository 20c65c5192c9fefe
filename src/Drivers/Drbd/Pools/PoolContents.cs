using System.Globalization;

namespace Microkernel.Drivers.Drbd.Pools;

/// <summary>A logical volume of LVM.</summary>
/// <param name="SizeMiB">Its size.</param>
/// <param name="IsUnfinished">Whether it has <see cref="PoolContents.UnfinishedTag"/>.</param>
internal sealed record LogicalVolume(long SizeMiB, bool IsUnfinished);

/// <summary>What a pool holds on one host. Each volume is two logical volumes: its data and DRBD's metadata.</summary>
internal sealed record PoolContents(long SizeMiB, long FreeMiB, IReadOnlyDictionary<string, LogicalVolume> Parts)
{
    public const string UnfinishedTag = "microkernel-unfinished";

    public const int ExtentMiB = 4;

    private const string MetadataSuffix = ".drbd", GrowthSuffix = ".new", SnapshotSuffix = ".snap";

    private const long SnapshotMiBMin = 1024;

    /// <summary>What is free, or being erased for a volume that grows.</summary>
    public long AvailableMiB => FreeMiB + Parts.Keys.Where(IsGrowth).Sum(SizeOf);

    public static string MetadataOf(string volume) => volume + MetadataSuffix;

    /// <summary>Returns the logical volume in which space is erased before a volume gets it.</summary>
    public static string GrowthOf(string volume) => volume + GrowthSuffix;

    /// <summary>Returns the logical volume that keeps what is overwritten during a backup.</summary>
    public static string SnapshotOf(string volume) => volume + SnapshotSuffix;

    /// <summary>A fifth of the volume may change during its backup. Half of the free space stays free.</summary>
    public long SnapshotMiB(string volume) =>
        Math.Min(Math.Max(SizeOf(volume) / 5, SnapshotMiBMin), FreeMiB / 2) / ExtentMiB * ExtentMiB;

    /// <summary>DRBD needs one bit for each 4 KiB, and 36 KiB more.</summary>
    public static long MetadataMiB(long dataMiB) => InExtents((dataMiB / 32768) + 2);

    public static long InExtents(long sizeMiB) => (sizeMiB + ExtentMiB - 1) / ExtentMiB * ExtentMiB;

    /// <summary>Reads the output of vgs (size, free) and lvs (name, size, tags), in bytes.</summary>
    public static PoolContents Read(string group, string volumes) => new(
        MiB(Words(group)[0]), MiB(Words(group)[1]),
        volumes.Split('\n').Select(Words).Where(words => words.Length > 1).ToDictionary(
            words => words[0], words => new LogicalVolume(MiB(words[1]), words.Skip(2).Contains(UnfinishedTag))));

    /// <summary>Returns how much more of the pool a volume takes once it has a size.</summary>
    public long NeededMiB(string volume, long sizeMiB) =>
        Math.Max(0, sizeMiB - SizeOf(volume)) + Math.Max(0, MetadataMiB(sizeMiB) - SizeOf(MetadataOf(volume)));

    public PoolContents Without(string volume) =>
        this with { Parts = Parts.ExceptBy([volume, MetadataOf(volume)], part => part.Key).ToDictionary() };

    public long SizeOf(string part) => Parts.GetValueOrDefault(part)?.SizeMiB ?? 0;

    /// <summary>Returns the value of the attribute "pool:NAME", as "508 440 data=64".</summary>
    public override string ToString() => $"{SizeMiB} {AvailableMiB}" + string.Concat(
        Parts.Keys.Where(part => !IsGrowth(part) && !part.EndsWith(SnapshotSuffix, StringComparison.Ordinal))
            .Select(part => part.Replace(MetadataSuffix, "", StringComparison.Ordinal)).Distinct()
            .Order(StringComparer.Ordinal).Select(volume => $" {volume}={SizeOf(volume)}"));

    /// <summary>Reads the sizes of the allocated volumes from that attribute.</summary>
    public static Dictionary<string, long> VolumesIn(string attribute) => Words(attribute)
        .Select(word => word.Split('=')).Where(pair => pair is [_, not "0"])
        .ToDictionary(pair => pair[0], pair => long.Parse(pair[1], CultureInfo.InvariantCulture));

    private static bool IsGrowth(string part) => part.EndsWith(GrowthSuffix, StringComparison.Ordinal);

    private static string[] Words(string line) => line.Split([' ', ',', '\n'], StringSplitOptions.RemoveEmptyEntries);

    private static long MiB(string bytes) => long.Parse(bytes, CultureInfo.InvariantCulture) >> 20;
}
