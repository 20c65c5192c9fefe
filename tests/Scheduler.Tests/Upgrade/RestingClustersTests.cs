using System.IO.Compression;
using Microkernel.History.Records;
using Microkernel.V1;

namespace Microkernel.Scheduling.Tests.Upgrade;

/// <summary>
/// at-rest-6694fc33.br holds random clusters whose plans the scheduler of that version carried out until it planned nothing
/// more: inputs as the journal records them, each after its length, compressed with Brotli.
/// </summary>
public class RestingClustersTests
{
    /// <summary>Those where something moves and no more runs for it; the manual's page on placement gives the kinds.</summary>
    private static readonly int[] Rearranged =
    [
        4, 34, 147, 156, 227, 273, 369, 392, 443, 593, 755, 808, 842, 932, 934, 937, 1160, 1338, 1383, 1401, 1441, 1579, 1589, 1644,
        1695, 1765, 1784, 1859, 1912, 1991,
    ];

    [Fact]
    public void Plan_OfAClusterAtRestUnderTheVersionBefore_MovesNothingUnlessMoreRunsOrItIsListed()
    {
        var plans = Recorded().Select(input => Scheduler.Plan(PlanInputReader.Read(input))).ToList();
        var moved = Enumerable.Range(0, plans.Count).Where(i => plans[i].Actions.Any(Disturbs)).ToList();
        var rearranged = moved.Where(i => Count(plans[i], ActionKind.Start, ActionKind.MigrateFrom, ActionKind.Promote)
            <= Count(plans[i], ActionKind.Stop, ActionKind.Demote)).ToList();

        Assert.Equal(2000, plans.Count);
        Assert.True(rearranged.SequenceEqual(Rearranged) && moved.Count == 47, $"{moved.Count} move; no more runs in {string.Join(", ", rearranged)}");
    }

    private static int Count(Plan plan, params ActionKind[] kinds) => plan.Actions.Count(action => kinds.Contains(action.Kind));

    private static bool Disturbs(PlannedAction action) =>
        action is { UnderWay: false, Kind: ActionKind.Stop or ActionKind.Demote or ActionKind.MigrateTo or ActionKind.Fence };

    private static IEnumerable<PlanInput> Recorded()
    {
        using var file = new BrotliStream(
            File.OpenRead(Path.Combine(AppContext.BaseDirectory, "Upgrade", "at-rest-6694fc33.br")), CompressionMode.Decompress);
        using var all = new MemoryStream();
        file.CopyTo(all);
        for (all.Position = 0; all.Position < all.Length;) yield return PlanInput.Parser.ParseDelimitedFrom(all);
    }
}
