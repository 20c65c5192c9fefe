using System.Diagnostics.CodeAnalysis;
using System.Text.RegularExpressions;

namespace Simulation.Tests;

/// <summary>
/// Plays whole cluster managers under seeds, in a process of their own: it gives strings the same hashes each time, so
/// that a seed always plays alike.
/// </summary>
public sealed class ClusterTests(ITestOutputHelper output)
{
    private const int SeedsMax = 30;

    [Fact]
    public async Task Cores_UnderFaults_RunNothingTwiceAndComeToRest()
    {
        var seeds = Environment.GetEnvironmentVariable("CLUSTER_SEEDS") ?? "60";

        Assert.Equal(0, await SimulateAsync("--seeds", seeds));
    }

    [Fact]
    public async Task Cores_UnderTheFaultsOfAFewSeeds_RunNothingTwiceAndComeToRest() =>
        Assert.Equal(0, await SimulateAsync("--first", "1001", "--seeds", "3"));

    [Theory]
    [InlineData("Administration")]
    [InlineData("Administration,RandomPlanner")]
    public async Task Administrator_WhoDoesEverything_NeverHasAServiceActiveTwice(string hazards) =>
        Assert.Equal(0, await SimulateAsync("--hazards", hazards, "--seeds", "100"));

    [Fact]
    public async Task Hosts_WithSlowAndWrongBoards_KeepOneOnAndAdmitWhoAnswers() =>
        Assert.Equal(0, await SimulateAsync("--hazards", "Boards", "--seeds", "60"));

    [Fact]
    public async Task Winner_RestartsInACutAndTakesItselfForTheLoser_OneHostStaysOn() => Assert.Equal(
        0, await SimulateAsync("--hazards", "Boards", "--hosts", "2", "--first", "61783", "--seeds", "1"));

    [Fact]
    public async Task Operator_WhoForcesNothingAndFollowsTheAdvice_LosesNoHostAndEndsWell() =>
        Assert.Equal(0, await SimulateAsync("--hazards", "Administration,Routine", "--seeds", "60"));

    [Fact]
    public async Task Operator_WhoForcesNothingAndForgetsEarlierCommands_LosesNoService() =>
        Assert.Equal(0, await SimulateAsync("--hazards", "Administration,Carelessness", "--seeds", "60"));

    [Fact]
    public async Task BrokenScript_GetsAHostFencedOnlyForAGain_AndInterruptsOthersSeldom() =>
        Assert.Equal(0, await SimulateAsync("--hazards", "Administration,BrokenScripts", "--seeds", "100"));

    [Fact]
    public async Task Fencing_ThatRegainsAServiceButNotItsBannedDependent_IsAGain() => Assert.Equal(
        0, await SimulateAsync("--hazards", "Administration,BrokenScripts", "--first", "27642875", "--seeds", "1"));

    [Fact]
    public async Task Move_ThatStaysPendingAfterFailedStarts_DoesNotRepeatItself() => Assert.Equal(
        0, await SimulateAsync("--hazards", "Administration,BrokenScripts", "--first", "7300012", "--seeds", "1"));

    [Fact]
    public async Task Copy_ThatRunsBesideABlockedOneThatNeverRan_KeepsItsDependencies() =>
        Assert.Equal(0, await SimulateAsync("--first", "7500014", "--seeds", "1"));

    [Fact]
    public async Task Stop_ForALostQuorumThatWaitsBehindAMonitor_IsDroppedWhenTheQuorumReturns() =>
        Assert.Equal(0, await SimulateAsync("--first", "2000627", "--seeds", "1"));

    [Fact]
    public async Task Core_RestartsWhileItsStorageIsFenced_IsNotLetInAgain() =>
        Assert.Equal(0, await SimulateAsync("--first", "2100507", "--seeds", "1"));

    [Theory]
    [InlineData("3100855")]
    [InlineData("3101259")]
    public async Task Node_FencedWhileItIsBeingUnfenced_DoesNotGetItsStorageBack(string seed) =>
        Assert.Equal(0, await SimulateAsync("--first", seed, "--seeds", "1"));

    [Fact]
    public async Task Node_WhoseFencingAnEarlierLeaderLeftUnfinished_IsUnfencedAfterIt() => Assert.Equal(
        0, await SimulateAsync("--hazards", "StorageFencing,LostPidFiles", "--first", "2200014", "--seeds", "1"));

    [Fact]
    public async Task Daemon_LeftByAFailedStopAndThenUnmanaged_KeepsItsDependencies() => Assert.Equal(
        0, await SimulateAsync("--hazards", "StorageFencing,LostPidFiles", "--first", "2200202", "--seeds", "1"));

    [Fact]
    public async Task Start_ThatWaitsForAPredecessorDuringARefresh_IsNoFaultOfThePlan() => Assert.Equal(0,
        await SimulateAsync(
            "--hazards", "Administration,Routine", "--hosts", "2", "--first", "941125", "--seeds", "1"));

    [Fact]
    public async Task Machine_ThatReportsWhileItIsReplaced_DoesNotJoin() => Assert.Equal(
        0, await SimulateAsync("--hazards", "Administration", "--hosts", "2", "--first", "953227", "--seeds", "1"));

    [Fact]
    public async Task Leader_LeavesBesideAWitnessThatWasDeclaredAMember_LeadershipComesToRest() =>
        Assert.Equal(0, await SimulateAsync("--hazards", "Administration", "--first", "12310632", "--seeds", "1"));

    [Fact]
    public async Task OneOfTwo_RemovedWhileItIsFenced_CausesNoInternalError() =>
        Assert.Equal(0, await SimulateAsync("--hazards", "Administration", "--first", "13702346", "--seeds", "1"));

    [Theory]
    [InlineData("Moves")]
    [InlineData("Probes")]
    [InlineData("Fencing")]
    [InlineData("Crashes")]
    [InlineData("Replicas", "StaleData")]
    [InlineData("Drivers")]
    [InlineData("Locks")]
    [InlineData("LongStarts", "SlowAgents,SeparateDrivers")]
    [InlineData("LongStops", "SlowAgents,SeparateDrivers")]
    [InlineData("Changes")]
    [InlineData("Clocks", "Certificates")]
    [InlineData("Survivors")]
    public async Task Cores_UnderAimedFaults_RunNothingTwiceAndComeToRest(string aim, string hazards = "None") =>
        Assert.Equal(0, await SimulateAsync("--aim", aim, "--hazards", hazards, "--seeds", "5"));

    [Fact]
    public async Task MoreCoresThanVoters_UnderFaultsAndPartitions_RunNothingTwiceAndComeToRest() =>
        Assert.Equal(0, await SimulateAsync("--hosts", "10", "--seeds", "20"));

    [Fact]
    public Task Core_KilledBesideADriverThatRunsOn_MeetsTheOtherNodesAgain() => PlayUntilAsync(
        @"(n\d) +its core is killed(?:(?!\1 +(loses its power|its driver is killed|a newer driver)).)*?\1 +its core starts",
        Enumerable.Range(1, SeedsMax), "--hazards", "None");

    [Fact]
    public Task Hosts_AllToBeFenced_DoNotPassTheLeadershipBackAndForth() => PlayUntilAsync(
        @"fences all hosts(?:(?!loses its power).)*?no other node is online to lead",
        Enumerable.Range(1, SeedsMax), "--hosts", "4", "--hazards", "AllToBeFenced");

    /// <summary>Of three hosts one is a witness where the seed is a multiple of three.</summary>
    [Fact]
    public Task LastHostBesideAWitness_ToBeFenced_DoesNotPassTheLeadershipBackAndForth() => PlayUntilAsync(
        "is to be fenced, but no other node is online to lead",
        Enumerable.Range(1, SeedsMax).Select(third => 3 * third), "--hosts", "3", "--hazards", "AllToBeFenced");

    [Fact]
    public Task Resource_ThatAMonitorWronglyReportsGone_IsStoppedBeforeItStartsAgain() => PlayUntilAsync(
        @"(n\d) +the Monitor of (\w+) reports NotRunning for Ok(?:(?!\2 is active).)*?\1 +\2 is stopped",
        Enumerable.Range(1, SeedsMax), "--hosts", "2", "--hazards", "Lies,StaleData");

    [Theory]
    [InlineData("TwoNodes")]
    [InlineData("Arbiters")]
    [InlineData("Boards")]
    [InlineData("Turns.")]
    [InlineData("Leftovers")]
    [InlineData("WaysBack")]
    [InlineData("Pauses")]
    [InlineData("DeviceChecks")]
    [InlineData("Watchdogs")]
    [InlineData("Shutdowns")]
    [InlineData("Departures")]
    [InlineData("FailingCores")]
    [InlineData("Actions")]
    [InlineData("LostPidFiles")]
    [InlineData("Certificates")]
    [InlineData("Renames")]
    [InlineData("Clones.")]
    [InlineData("Reporting")]
    [InlineData("Requests")]
    [InlineData("LargeClusters")]
    [InlineData("Traits")]
    [InlineData("Controllers")]
    [InlineData("IdleDrivers")]
    [InlineData("Jobs")]
    [InlineData("Patches")]
    [InlineData("BareCalls")]
    [InlineData("Mistakes")]
    public async Task Scenarios_UnderSeveralSeeds_EndAsTheyShould(string names) =>
        Assert.Equal(0, await SimulateAsync("--scenario", names, "--seeds", "3"));

    [Fact]
    public async Task Scenario_OfEachKind_EndsAsItShould() => Assert.Equal(0, await SimulateAsync(
        "--seeds", "1", "--scenario", "Actions.Driver_Killed", "TwoNodes.SoleVoter_Returns",
        "FailingCores.Core_IsCutOffWhile", "Certificates.Two", "Mistakes", "Controllers", "Clones.",
        "Boards.Switch", "Pauses.SpareLevel", "Costs", "StrayCopies"));

    [Fact]
    public async Task Fields_OfManifests_HaveTheirEffects() =>
        Assert.Equal(0, await SimulateAsync("--scenario", "Fields.", "--seeds", "1"));

    /// <summary>These were faults of released versions.</summary>
    [Theory]
    [InlineData("ProgramsForgotten", "Actions.Driver_KilledInALongStart")]
    [InlineData("UnfinishedForgotten", "Actions.Core_RestartedInALongStart")]
    [InlineData("StopNotRecorded", "Actions.Leader_ChangesInALongStop")]
    [InlineData("LaterStopTrusted", "LostPidFiles.Stop_OfAServiceThatMoves")]
    [InlineData("DefinitionForgotten", "Actions.Parameter_ChangedWhileTheCoreRestarts")]
    [InlineData("DeletionForgotten", "Actions.Group_Deleted")]
    [InlineData("RefreshForgotten", "Actions.Resource_MovedByHandInMaintenance")]
    [InlineData("HeardIsWell", "FailingCores.Core_IsCutOffWhileHeartbeatsPass")]
    [InlineData("UnfitLeaderStays", "FailingCores.Leader_HasNoHeartbeatDriver")]
    [InlineData("OldProofCounts", "TwoNodes.SoleVoter_ReturnsAfterTheOtherWasRecovered")]
    [InlineData("AloneForgotten", "Arbiters.Both_LosePowerAfterOneRanAlone")]
    [InlineData("MembersExpire", "Certificates.ThreeHosts_OffFor100Days")]
    [InlineData("RenewalsExpire", "Certificates.Host_BootsWithItsClockBeyond")]
    public async Task Mistake_Planted_FailsItsScenario(string mistake, string scenario) =>
        Assert.Matches($@"{scenario}\w*: Seed \d+:", (await RunAsync(
            ["--scenario", scenario, "--mistake", mistake, "--seeds", "5"])).Output);

    /// <summary>
    /// Plays seeds, each of which must keep all promises, until the story of one has a situation. Any change of the
    /// core changes what a seed plays, so a seed alone would soon show nothing.
    /// </summary>
    private async Task PlayUntilAsync(
        [StringSyntax(StringSyntaxAttribute.Regex)] string situation, IEnumerable<int> seeds, params string[] options)
    {
        foreach (var seed in seeds)
        {
            var story = (await RunAsync(["--replay", $"{seed}", .. options])).Succeeded();
            if (Regex.IsMatch(story, situation, RegexOptions.Singleline))
            {
                output.WriteLine($"Seed {seed} has the situation.");
                return;
            }
        }

        Assert.Fail($"None of {SeedsMax} seeds has the situation: {situation}");
    }

    private async Task<int> SimulateAsync(params string[] arguments)
    {
        var (_, exitCode, told, errors) = await RunAsync(arguments);
        output.WriteLine((told.Length > 20_000 ? told[^20_000..] : told) + errors);
        return exitCode;
    }

    private static Task<Subprocess.Ended> RunAsync(string[] arguments) =>
        Subprocess.RunAsync(Path.Combine(AppContext.BaseDirectory, "simulate"), ["cluster", .. arguments]);
}
