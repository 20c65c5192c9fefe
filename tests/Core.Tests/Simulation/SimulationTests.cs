using System.Globalization;
using Simulation.Faults;
using Simulation.Running;
using Simulation.World;

namespace Simulation.Tests;

/// <summary>
/// Runs whole clusters under seeds: <c>SIMULATION_SEEDS</c> of them from <c>SIMULATION_FIRST_SEED</c> on. A failing
/// seed replays exactly; the message has the command.
/// </summary>
public sealed class SimulationTests(ITestOutputHelper output)
{
    [Fact]
    public void Cluster_UnderFaults_KeepsAllPromises()
    {
        var like = new SimulationOptions { Seed = Setting("SIMULATION_FIRST_SEED", 1) };
        using var told = new StringWriter();
        var run = new ManySeeds(
            seed => SeedRun.Run(like with { Seed = seed }), like.Seed, Setting("SIMULATION_SEEDS", 200),
            Environment.ProcessorCount, told);

        var failure = run.Run(TestContext.Current.CancellationToken);

        output.WriteLine(told.ToString());
        Assert.True(failure is null, failure);
    }

    public static TheoryData<string> Aims => [.. Enum.GetNames<FaultAim>().Except([nameof(FaultAim.None)])];

    [Theory]
    [MemberData(nameof(Aims))]
    public void Cluster_UnderAimedFaults_KeepsAllPromises(string aim)
    {
        foreach (var seed in Enumerable.Range(Setting("SIMULATION_FIRST_SEED", 1), 50))
        {
            var failure = SeedRun.Run(new SimulationOptions { Seed = seed, Aim = Enum.Parse<FaultAim>(aim) });
            Assert.True(failure is null, failure);
        }
    }

    [Fact]
    public void Cluster_Overloaded_KeepsItsLeader()
    {
        var like = new SimulationOptions { Seed = Setting("SIMULATION_FIRST_SEED", 1), IsOverloaded = true };
        using var told = new StringWriter();
        var run = new ManySeeds(
            seed => SeedRun.Run(like with { Seed = seed }), like.Seed, Setting("SIMULATION_SEEDS", 200) / 2,
            Environment.ProcessorCount, told);

        var failure = run.Run(TestContext.Current.CancellationToken);

        output.WriteLine(told.ToString());
        Assert.True(failure is null, failure);
    }

    /// <summary>
    /// The next sync does not try again what a failed one left unwritten, so the last frame must be written again.
    /// </summary>
    [Fact]
    public void Sync_FailedOnce_LosesNothing() => Assert.Contains(Enumerable.Range(1, 200), seed =>
    {
        var world = new SimulationWorld(new SimulationOptions { Seed = seed });
        world.Run();
        return world.Members.Any(member => member.Disk.HasFailedASync);
    });

    private static int Setting(string name, int otherwise) =>
        int.TryParse(Environment.GetEnvironmentVariable(name), CultureInfo.InvariantCulture, out var value)
            ? value : otherwise;
}
