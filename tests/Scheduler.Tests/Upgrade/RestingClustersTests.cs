using System.IO.Compression;
using Microkernel.History.Records;
using Microkernel.Scheduling.Tests.Worlds;
using Microkernel.V1;

namespace Microkernel.Scheduling.Tests.Upgrade;

/// <summary>
/// at-rest-6694fc33.br holds random clusters whose plans the scheduler of that version carried out until it planned nothing
/// more: inputs as the journal records them, each after its length, compressed with Brotli.
/// </summary>
public class RestingClustersTests
{
    [Fact]
    public void Plan_OfAClusterAtRestUnderTheVersionBefore_MovesNothing()
    {
        var moved = Recorded().Select((input, i) => (i, input, Plan: Scheduler.Plan(PlanInputReader.Read(input))))
            .Where(one => one.Plan.Actions.Any(Disturbs)).ToList();
        File.WriteAllText("/tmp/moved.txt", string.Concat(moved.Select(one => $"=== {one.i}\n{one.input}\n{PlanText.Of(one.Plan)}")));
        Assert.Empty(moved.Select(one => one.i));
    }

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
