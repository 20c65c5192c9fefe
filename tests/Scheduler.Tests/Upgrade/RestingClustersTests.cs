using System.IO.Compression;
using Microkernel.Scheduling.Messages;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;
using PlannedAction = Microkernel.Scheduling.Plans.PlannedAction;

namespace Microkernel.Scheduling.Tests.Upgrade;

/// <summary>
/// at-rest-6694fc33.br holds random clusters whose plans the scheduler of that version carried out until it planned
/// nothing more: inputs as the journal records them, each after its length, compressed with Brotli.
/// </summary>
public class RestingClustersTests
{
    /// <summary>Those where something is down that can run if others move.</summary>
    private static readonly int[] RoomIsFound =
        [359, 441, 498, 797, 876, 896, 996, 1140, 1286, 1327, 1368, 1388, 1507, 1534, 1895, 1940];

    /// <summary>Those that had come to rest against what is declared.</summary>
    private static readonly (string Why, int[] Clusters)[] Corrected =
    [
        ("it runs with something that it must not be with", [147, 369, 392, 593, 1383]),
        ("it runs without something that it must be with", [156, 933]),
        ("it runs on a node that is banned, or a witness", [755, 1859]),
        ("it is active or promoted twice", [1579, 1589, 1695, 1991]),
        ("it stays away from a location of INFINITY for a follower that runs nowhere", [1338, 1912]),
        ("it stays against finite colocations that outweigh its stickiness", [4, 932]),
    ];

    [Fact]
    public void Plan_OfAClusterAtRestUnderTheVersionBefore_MovesNothingUnlessItIsListed()
    {
        var plans = Recorded().Select(input => Scheduler.Plan(PlanInputReader.Read(input))).ToList();

        Assert.Equal(2000, plans.Count);
        Assert.Equal(
            RoomIsFound.Concat(Corrected.SelectMany(kind => kind.Clusters)).Order(),
            Enumerable.Range(0, plans.Count).Where(i => plans[i].Actions.Any(Disturbs)));
        Assert.All(RoomIsFound, i => Assert.True(
            Count(plans[i], ActionKind.Start, ActionKind.MigrateFrom, ActionKind.Promote) > Count(
                plans[i], ActionKind.Stop, ActionKind.Demote)));
    }

    private static int Count(Plan plan, params ActionKind[] kinds) =>
        plan.Actions.Count(action => kinds.Contains(action.Kind));

    private static bool Disturbs(PlannedAction action) =>
        action
        is { UnderWay: false, Kind: ActionKind.Stop or ActionKind.Demote or ActionKind.MigrateTo or ActionKind.Fence };

    private static IEnumerable<PlanInput> Recorded()
    {
        using var file = new BrotliStream(
            File.OpenRead(Path.Combine(AppContext.BaseDirectory, "Upgrade", "at-rest-6694fc33.br")),
            CompressionMode.Decompress);
        using var all = new MemoryStream();
        file.CopyTo(all);
        for (all.Position = 0; all.Position < all.Length;)
        {
            yield return PlanInput.Parser.ParseDelimitedFrom(all);
        }
    }
}
