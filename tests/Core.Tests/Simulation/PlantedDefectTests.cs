using Microkernel.Consensus.Protocol;
using Simulation.Cluster.Faults;
using Simulation.Planted;

namespace Simulation.Tests;

/// <summary>
/// Plants each well-known defect, and searches for its expected violation from a random seed. The output has that seed
/// and the command that replays the find.
/// </summary>
public sealed class PlantedDefectTests(ITestOutputHelper output)
{
    /// <summary>Gets all defects but the one that only the scenario figure8-defect.txt finds.</summary>
    public static TheoryData<string> Defects => [.. Enum.GetNames<PlantedDefects>()
        .Except([nameof(PlantedDefects.None), nameof(PlantedDefects.CommitEarlierTerm)])];

    /// <summary>Gets all mistakes but those that only a scenario of <see cref="ClusterTests"/> finds.</summary>
    public static TheoryData<string> Mistakes => [.. Enum.GetNames<PlantedMistake>().Except(
    [
        nameof(PlantedMistake.None), nameof(PlantedMistake.HeardIsWell), nameof(PlantedMistake.UnfitLeaderStays),
        nameof(PlantedMistake.AloneForgotten),
    ])];

    [Theory]
    [MemberData(nameof(Defects))]
    public Task Defect_PlantedInConsensus_BreaksItsRuleUnderFreshSeeds(string defect) => FindAsync(defect);

    [Theory]
    [MemberData(nameof(Mistakes))]
    public Task Mistake_PlantedInTheCores_BreaksItsRuleUnderFreshSeeds(string mistake) => FindAsync(mistake);

    [Theory]
    [InlineData("liveness", null, true)]
    [InlineData("exactly once", null, false)]
    [InlineData("liveness", "liveness", false)]
    [InlineData(null, null, false)]
    public void Search_CountsOnlyTheExpectedViolationThatTheDefectCauses(string? with, string? without, bool isFound)
    {
        var search = new Search("defect", "liveness", Play, _ => "");

        Assert.Equal(isFound, search.Find([1], TextWriter.Null));

        void Play(int seed, bool isPlanted)
        {
            if ((isPlanted ? with : without) is { } rule)
            {
                throw new Checks.ViolationException(rule, "it is broken");
            }
        }
    }

    private async Task FindAsync(string name)
    {
        var search = await Subprocess.RunAsync(Path.Combine(AppContext.BaseDirectory, "simulate"), ["planted", name]);
        output.WriteLine(search.Output);
        Assert.Contains($"{name} is found", search.Succeeded(), StringComparison.Ordinal);
    }
}
