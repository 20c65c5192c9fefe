namespace Simulation.Tests;

/// <summary>
/// Plays whole cluster managers under seeds, in a process of their own: it gives strings the same hashes each time, so that a
/// seed always plays alike.
/// </summary>
public sealed class ClusterTests(ITestOutputHelper output)
{
    [Fact]
    public async Task Cores_UnderFaults_RunNothingTwiceAndComeToRest()
    {
        var seeds = Environment.GetEnvironmentVariable("CLUSTER_SEEDS") ?? "60";

        Assert.Equal(0, await SimulateAsync("--seeds", seeds));
    }

    [Theory]
    [InlineData(276, "a heartbeat driver that outlived a core had to repeat what it had said, or a node was never met again")]
    [InlineData(31, "two hosts that were both to be fenced passed the leadership back and forth")]
    [InlineData(36, "a cleanup signed what an earlier core had recorded, and nobody looked at the resource any more")]
    public async Task Seed_ThatFoundSomethingOnce_FindsItNoMore(int seed, string what)
    {
        output.WriteLine(what);

        Assert.Equal(0, await SimulateAsync("--replay", $"{seed}", "--hazards", "None"));
    }

    [Theory]
    [InlineData(27)]
    [InlineData(60)]
    public async Task LastHostBesideAWitness_DoesNotPassTheLeadershipBackAndForth(int seed) =>
        Assert.Equal(0, await SimulateAsync("--replay", $"{seed}", "--hosts", "3", "--hazards", "None"));

    [Theory]
    [InlineData(3, 64, "a member of a group started on one that had failed and was left alone")]
    [InlineData(3, 43, "a disk was demoted under a guest that was left alone")]
    [InlineData(2, 326, "the join of a driver that had died replaced that of its successor, and with it the owner of the locks")]
    [InlineData(2, 11, "what a monitor had reported gone was started elsewhere without a stop", "Lies,StaleData")]
    public async Task SeedOfSoManyHosts_ThatFoundSomethingOnce_FindsItNoMore(int hosts, int seed, string what, string hazards = "None")
    {
        output.WriteLine(what);

        Assert.Equal(0, await SimulateAsync("--replay", $"{seed}", "--hosts", $"{hosts}", "--hazards", hazards));
    }

    /// <summary>Each is given a seed that finds it, to save the search. Where a change moves that, the output has the new one.</summary>
    [Fact]
    public async Task Mistakes_Planted_AreAllFound()
    {
        string[] planted =
        [
            "UnsureLookIsStopped=8", "FailedStopIsStopped=133", "FailedStartNeverBegan=20", "EndsEarly=3",
            "RestartIsClean=2", "UnverifiedIsOff=14", "RefusedIsOff=42", "SilenceIsDeath=6",
            "FencingGivenUp=88", "OrderForgotten=2", "ColocationForgotten=2", "GroupForgotten=2",
            "ChangesMissed=3", "NobodyWatches=4", "PromotedLooksStarted=1", "DriverNotFoundAgain=95",
            "FailedPeerKept=2", "LockspaceNotStopped=1", "ChangeDropped=1",
        ];

        Assert.Equal(0, await SimulateAsync(["--hazards", "None", "--planted", .. planted]));
    }

    [Fact]
    public async Task ScoreOfAStaleReplica_Kept_IsFound() =>
        Assert.Equal(0, await SimulateAsync("--hazards", "StaleData", "--planted", "ScoreKept=5"));

    private async Task<int> SimulateAsync(params string[] arguments)
    {
        var (_, exitCode, told, errors) = await Subprocess.RunAsync(Path.Combine(AppContext.BaseDirectory, "simulate"), ["cluster", .. arguments]);
        output.WriteLine((told.Length > 20_000 ? told[^20_000..] : told) + errors);
        return exitCode;
    }
}
