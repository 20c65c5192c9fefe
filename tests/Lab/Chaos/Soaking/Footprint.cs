using Etcdserverpb;
using Microkernel.EndToEnd.Chaos.Site;
using Microkernel.EndToEnd.Comparison;

namespace Microkernel.EndToEnd.Chaos.Soaking;

/// <summary>What a node's programs hold at one moment.</summary>
internal sealed record Footprint(double MemoryMiB, int Descriptors, double StoreMiB, double JournalMiB)
{
    /// <summary>The smallest size that the journal accepts.</summary>
    public const int JournalMaxMiB = 16;

    /// <summary>What grows steadily from nothing is 1.4 times as large in the last quarter as in the third.</summary>
    private const double GrowthMax = 1.1;

    private const double MiB = 1 << 20;

    public static async Task<Footprint> OfAsync(ChaosNode node, CancellationToken ct)
    {
        var usage = HostUsage.Of([await node.Host.FirstProcessAsync(ct)]);
        var store = await new Maintenance.MaintenanceClient(node.Endpoint.Invoker)
            .StatusAsync(new StatusRequest(), cancellationToken: ct);
        var journal = new DirectoryInfo(Path.Combine(node.Host.Home, "journal"))
            .EnumerateFiles("*", SearchOption.AllDirectories).Sum(file => file.Length);
        return new(usage.AnonymousBytes / MiB, usage.Descriptors, store.DbSize / MiB, journal / MiB);
    }

    /// <summary>Returns the mean of each quarter of a run.</summary>
    public static Footprint[] QuartersOf(IReadOnlyList<Footprint> samples) =>
    [
        .. samples.Index().GroupBy(one => 4 * one.Index / samples.Count, one => one.Item).Select(all => new Footprint(
            all.Average(one => one.MemoryMiB), (int)all.Average(one => one.Descriptors),
            all.Average(one => one.StoreMiB), all.Average(one => one.JournalMiB))),
    ];

    /// <summary>Whether nothing has kept growing. The journal is meant to, up to its limit.</summary>
    public bool IsLevelWith(Footprint earlier) =>
        MemoryMiB <= GrowthMax * earlier.MemoryMiB && Descriptors <= GrowthMax * earlier.Descriptors
        && StoreMiB <= GrowthMax * earlier.StoreMiB && JournalMiB <= JournalMaxMiB;

    public override string ToString() =>
        $"memory {MemoryMiB:0.0} MiB, {Descriptors} descriptors, store {StoreMiB:0.00} MiB, journal {JournalMiB:0.0} MiB";
}
