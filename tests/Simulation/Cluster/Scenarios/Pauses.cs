using Google.Protobuf.WellKnownTypes;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Fields;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Scenarios;

/// <summary>Hosts that stand still or are cut off for a while, beside hosts that are really lost.</summary>
internal static class Pauses
{
    [Scenario(2)]
    public static void EachOfTwo_IsSilentForSeconds_LosesNothing(Script script) => DisturbEach(script, 5000);

    [Scenario(3)]
    public static void EachOfThree_IsSilentForSeconds_LosesNothing(Script script) => DisturbEach(script, 5000);

    [Scenario(2, Hazards.Watchdog)]
    public static void EachOfTwoWithWatchdogs_IsSilentForSeconds_LosesNothing(Script script) =>
        DisturbEach(script, 5000, pauses: false);

    [Scenario(4, Hazards.Watchdog)]
    public static void EachWithAWatchdog_IsCutOffWithinALongGracePeriod_LosesNothing(Script script)
    {
        script.Rest();
        script.ChangeCluster(script.Leader, cluster => cluster.GracePeriod = new Duration { Seconds = 90 });
        script.Wait(5);
        DisturbEach(script, 70_000, pauses: false);
    }

    [Scenario(3, Hazards.StorageFencing)]
    public static void EachThatIsFencedByItsStorage_IsSilentForSeconds_LosesNothing(Script script) =>
        DisturbEach(script, 5000);

    [Scenario(3)]
    public static void Each_IsSilentWithinADeclaredHeartbeatTimeout_LosesNothing(Script script)
    {
        script.Rest();
        script.ChangeCluster(script.Leader, cluster => cluster.HeartbeatTimeout = new Duration { Seconds = 90 });
        script.Wait(5);
        DisturbEach(script, 70_000, pauses: false);
    }

    [Scenario(2)]
    public static void OneOfTwo_IsOff_IsNotWaitedFor(Script script) => Host_IsOff_IsNotWaitedFor(script);

    [Scenario(3)]
    public static void Host_IsOff_IsNotWaitedFor(Script script)
    {
        script.Rest();
        script.ChangeCluster(script.Leader, cluster => cluster.GracePeriod = new Duration { Seconds = 600 });
        script.Wait(1);
        Break(script.PlaceOf("web"));

        script.Within(60, () => script.AllRuns);
    }

    [Scenario(3)]
    public static void Host_StaysCutOff_IsSuspectAndThenFenced(Script script)
    {
        var host = IsolateFollower(script);

        script.Within(3, () => Reports(script.Leader, "MK-NODE-SUSPECT"));
        script.Throughout(4, () => host.HasPower);
        script.Within(6, () => !host.HasPower);
    }

    [Scenario(3)]
    public static void Host_AnswersInTime_IsShownAsANearMissOnAllNodes(Script script)
    {
        IsolateFollower(script);
        script.Wait(3);
        script.Heal();

        script.Within(10, () => script.World.Hosts.All(host =>
            Status(host).Problems is [{ Code: "MK-NEAR-MISS", Severity: Severity.Info }]));
    }

    [Scenario(3)]
    public static void Host_RebootsWithinItsGracePeriod_IsNoNearMiss(Script script)
    {
        var host = BreakUnseen(script);

        script.Repair(host);

        script.Settle();
        Expect(!Reports(script.Leader, "MK-NEAR-MISS"));
    }

    [Scenario(4)]
    public static void Board_DiesWithItsHost_TheLevelThatSaysOffIsUsedFirst(Script script)
    {
        var stage = new Stage(script).Then("FenceDevice board = agent: fence_dead; "
            + "FencingLevel n3 = node: n3, level: 2, devices: [{ device: power }]; "
            + "FencingLevel board = node: n3, level: 1, devices: [{ device: board }]");

        // The board has the grace period to object, but not its timeout of a minute.
        Expect(stage.Lead("n1").Break("n3").Wait(10).Fencings == "power n3");
    }

    [Scenario(4)]
    public static void SpareLevel_SaysOffBeforeTheBoardSaysOn_TheBoardFences(Script script)
    {
        var stage = IsolateWithARecabledSpare(script, "fence_slow");

        Expect(stage.Wait(5).Fencings == "nothing");
        Expect(stage.Wait(10).Fencings == "board n3");
    }

    [Scenario(4)]
    public static void SpareLevel_SaysOffWhileAFailingBoardSaysOn_IsNotUsed(Script script) => Expect(
        IsolateWithARecabledSpare(script, "fence_broken").Wait(40).Shots.Select(shot => shot.Request.Device)
            .Distinct().SequenceEqual(["board"]));

    [Scenario(2)]
    public static void Leader_CouldNotReportItsSuspicion_LeavesNoneBehind(Script script)
    {
        IsolateFollower(script);
        script.Within(30, () => script.World.Hosts.Any(host => !host.HasPower || host.Boots > 1));
        script.Heal();
        script.Rest();

        Expect(script.Leader.Core!.Snapshot.Reports.Values.All(report => report.Suspects.Count == 0));
    }

    [Scenario(3)]
    public static void Quorum_ReturnsWithoutOneHost_ItsGracePeriodBeginsAgain(Script script)
    {
        var late = IsolateFollower(script);
        script.Wait(4);
        script.Isolate(script.Leader);
        script.Wait(15);
        script.Heal();
        script.Isolate(late);
        script.Wait(4);
        script.Heal();

        script.Throughout(30, () => script.World.Hosts.All(host => host is { HasPower: true, Boots: 1 }));
    }

    [Scenario(3)]
    public static void Suspect_IsConfirmedOff_IsRecoveredAtOnce(Script script)
    {
        var host = BreakUnseen(script);
        script.World.Truth.Proven(host);

        script.Ask(script.Leader, core => core.Operations.ConfirmFenced(new() { Node = host.Name }, Call));

        script.Within(60, () => script.AllRuns && Reports(script.Leader, "MK-NODE-OFFLINE"));
    }

    /// <summary>The spare has told the truth until now, so it is still trusted.</summary>
    private static Stage IsolateWithARecabledSpare(Script script, string board)
    {
        var stage = new Stage(script).Then($"FenceDevice board = agent: {board}; "
            + "FencingLevel n3 = node: n3, level: 2, devices: [{ device: power }]; "
            + "FencingLevel board = node: n3, level: 1, devices: [{ device: board }]").Lead("n1").Wait(15).Mark();
        stage.Bench.Recabled = "power";
        script.Isolate(stage["n3"]);
        return stage;
    }

    /// <summary>A follower is off and suspect, and its device does not say so.</summary>
    private static SimulatedHost BreakUnseen(Script script)
    {
        script.Rest();
        script.ChangeCluster(script.Leader, cluster => cluster.GracePeriod = new Duration { Seconds = 600 });
        script.World.Moods.Power = PowerMood.Refuses;
        var host = IsolateFollower(script);
        Break(host);
        script.Within(5, () => Reports(script.Leader, "MK-NODE-SUSPECT"));
        script.Heal();
        return host;
    }

    private static SimulatedHost IsolateFollower(Script script)
    {
        script.Rest();
        var host = script.World.Hosts.First(host => host != script.Leader && !host.IsWitness);
        script.Isolate(host);
        return host;
    }

    /// <summary>The world's own check fails the run at the first stop or fencing, since nothing excuses one.</summary>
    private static void DisturbEach(Script script, int ms, bool pauses = true)
    {
        script.Rest();
        foreach (var host in script.World.Hosts)
        {
            script.Isolate(host);
            Outlast();
            if (pauses)
            {
                host.Pause(ms);
                Outlast();
            }
        }

        void Outlast()
        {
            script.World.Harm.AtRest();
            script.Wait(ms / 1000);
            script.Heal();
            script.Throughout(20, () => script.AllRuns && script.World.Hosts.All(host => host.Boots == 1));
            Expect(!Reports(script.Leader, "MK-NODE-SUSPECT"));
        }
    }
}
