using Microkernel.Kernel.Resources;
using Microkernel.Node.V1;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;
using ResourceAction = Microkernel.Driver.V1.ResourceAction;

namespace Simulation.Cluster.Scenarios;

/// <summary>
/// Two hosts with watchdogs and an arbiter. Their power device does not answer, unless a story says so.
/// </summary>
internal static class Arbiters
{
    private const string Waits = "MK-TWO-NODES", Unused = "MK-ARBITER";

    /// <summary>The wait of 57 s by a clock that is 10 % slow, and time to claim the lease and to start.</summary>
    private const int TakeoverSeconds = 82;

    [Scenario(2, Hazards.Watchdog)]
    public static void Host_LosesItsPowerWithItsBoard_TheOtherTakesOverAndStopsNothing(Script script)
    {
        var (a, b) = Pair(script);
        var kept = a.Active.ToList();

        Break(b);

        script.Within(10, () => Says(a, Waits, "for the watchdog of"));
        script.Throughout(TakeoverSeconds - 10, () => kept.All(a.Active.Contains));
        script.Within(5, () => RunsAll(a));
        Expect(a.Boots == 1);
        Rejoin(script, b);
        Break(a);
        script.Within(TakeoverSeconds, () => RunsAll(b));
    }

    [Scenario(2, Hazards.Watchdog)]
    public static void Host_IsLostAndItsPowerDeviceWorks_IsRecoveredBeforeAnyWatchdogFires(Script script)
    {
        var (a, b) = Pair(script);
        script.World.Moods.Power = PowerMood.Well;

        Break(b);

        script.Within(8, () => Status(a).Nodes.Single(node => node.Name == b.Name).State == NodeState.Offline);
        script.Within(20, () => RunsAll(a));
        Break(a);
        script.Repair(b);
        script.Throughout(90, () => b.Active.Count == 0);
        Expect(Says(b, Waits, $"{a.Name} has continued alone"));
    }

    [Scenario(2, Hazards.Watchdog)]
    public static void Network_IsCut_TheHostThatRunsMoreSurvives(Script script)
    {
        var (winner, loser) = ByWeight(script);

        script.Isolate(loser);

        script.Within(TakeoverSeconds, () => RunsAll(winner));
        script.Throughout(120, () => RunsAll(winner) && loser.Active.Count == 0);
        Expect(winner.Boots == 1);
        script.Heal();
        Rejoin(script, loser);
    }

    [Scenario(2, Hazards.Watchdog)]
    public static void Network_IsCut_TheHostThatReachesTheGatewaySurvives(Script script)
    {
        var (busy, other) = ByWeight(script);
        script.World.Arbiter.WithoutGateway.Add(busy);

        script.Isolate(busy);

        script.Within(TakeoverSeconds, () => RunsAll(other));
        Expect(other.Boots == 1);
    }

    [Scenario(2, Hazards.Watchdog)]
    public static void Cables_OfTheBusyHostArePulled_TheOtherSurvives(Script script)
    {
        var (busy, other) = ByWeight(script);
        script.World.Arbiter.WithoutCarrier.Add(busy);

        script.Isolate(busy);

        script.Within(TakeoverSeconds, () => RunsAll(other));
        Expect(other.Boots == 1);
    }

    [Scenario(2, Hazards.Watchdog)]
    public static void Host_IsLostAndTheIdleOtherHasNoGateway_ItTakesOverAllTheSame(Script script)
    {
        var (busy, other) = ByWeight(script);
        script.World.Arbiter.WithoutGateway.Add(other);

        Break(busy);

        script.Within(TakeoverSeconds, () => RunsAll(other));
        Expect(other.Boots == 1);
    }

    [Scenario(2, Hazards.Watchdog)]
    public static void Switch_Restarts_NobodyIsResetOrFenced(Script script)
    {
        var (winner, loser) = ByWeight(script);
        var kept = winner.Active.ToList();

        script.Isolate(loser);
        script.Throughout(script.World.HazardRandom.Next(20, 120), () => kept.All(winner.Active.Contains));
        script.Heal();
        script.World.Moods.Power = PowerMood.Well;

        script.Settle();
        script.Throughout(90, () => script.AllRuns && winner.Boots + loser.Boots == 2);
    }

    [Scenario(2, Hazards.Watchdog)]
    public static void Loser_IsToldThatTheWinnerIsOff_KnowsThatItMayLackChanges(Script script)
    {
        var (winner, loser) = ByWeight(script);
        script.Isolate(loser);
        script.Within(TakeoverSeconds, () => RunsAll(winner));
        Break(winner);
        script.Wait(20);

        Expect(script.Recover(loser).MayDropChanges);
    }

    [Scenario(2, Hazards.Watchdog)]
    public static void Network_IsCutForFiveSeconds_NobodyIsReset(Script script)
    {
        var (a, b) = Pair(script);

        script.Isolate(b);
        script.Throughout(5, () => script.AllRuns);
        script.Heal();

        script.Throughout(90, () => script.AllRuns && a.Boots + b.Boots == 2);
    }

    [Scenario(2, Hazards.Watchdog)]
    public static void Winner_LosesItsPowerBeforeItTakesOver_TheOtherStartsAgain(Script script)
    {
        var (winner, loser) = ByWeight(script);
        script.Isolate(loser);
        script.Within(50, () => loser.Active.Count == 0);
        script.Wait(10);

        Break(winner);

        script.Within(TakeoverSeconds + 20, () => RunsAll(loser));
    }

    [Scenario(2, Hazards.Watchdog)]
    public static void Arbiter_IsLost_NothingStopsAndItIsReported(Script script)
    {
        var (a, b) = Pair(script);

        script.World.Arbiter.CutOff.UnionWith([a, b]);

        script.Throughout(60, () => script.AllRuns);
        Expect(Reports(a, Unused) && Reports(b, Unused));
        var kept = a.Active.ToList();
        Break(b);
        script.Throughout(300, () => a.Boots == 1 && kept.SequenceEqual(a.Active));
        Expect(Reports(a, Waits));
    }

    [Scenario(2, Hazards.Watchdog)]
    public static void Arbiter_IsLostAndAPowerDeviceDecides_TheLoserNeverStartsAlone(Script script)
    {
        var (a, b) = Pair(script);
        script.World.Moods.Power = PowerMood.Well;
        script.World.Arbiter.CutOff.UnionWith([a, b]);
        script.Within(30, () => a.Core!.Snapshot.Arbiter.Use == ArbiterUse.Unspecified);
        Break(b);
        script.Within(30, () => RunsAll(a));

        Break(a);
        script.World.Arbiter.CutOff.Clear();
        script.Repair(b);

        script.Throughout(120, () => b.Active.Count == 0);
    }

    [Scenario(2, Hazards.Watchdog)]
    public static void Arbiter_LosesItsRecord_GetsANewOneAndIsUsedAgain(Script script)
    {
        var (a, b) = Pair(script);

        script.World.Arbiter.Record = Google.Protobuf.ByteString.Empty;

        script.Throughout(40, () => script.AllRuns);
        Expect(!Reports(a, Unused));
        Break(b);
        script.Within(TakeoverSeconds, () => RunsAll(a));
    }

    [Scenario(2, Hazards.Watchdog)]
    public static void Both_LosePowerAndOneReturns_ItStartsByItself(Script script)
    {
        var (a, b) = Pair(script);
        script.ChangeCluster(b, cluster => cluster.BatchLimit = 7);
        Break(a);
        Break(b);
        script.World.Moods.Power = PowerMood.Well;

        script.Repair(a);

        script.Within(TakeoverSeconds + 20, () => RunsAll(a));
        Expect(a.Core!.Snapshot.Cluster.BatchLimit == 7);
        Rejoin(script, b);
        Expect(!b.Member.HasDropped);
    }

    [Scenario(2, Hazards.Watchdog)]
    public static void Both_LosePowerAfterOneRanAlone_OnlyThatOneStartsByItself(Script script)
    {
        var (a, b) = Pair(script);
        Break(b);
        script.Within(TakeoverSeconds, () => RunsAll(a));
        Break(a);

        script.Repair(b);
        script.Throughout(120, () => b.Active.Count == 0);
        Expect(Says(b, Waits, $"{a.Name} has continued alone"));
        Break(b);
        script.Repair(a);

        script.Within(30, () => RunsAll(a));
    }

    [Scenario(2, Hazards.Watchdog)]
    public static void SoleVoter_BootsCutOffAfterTheOtherWasRecovered_StartsNothing(Script script)
    {
        var (a, b) = Pair(script);
        Break(b);
        script.Within(TakeoverSeconds, () => RunsAll(a));
        Break(a);
        script.Repair(b);
        script.Recover(b);
        script.Within(60, () => RunsAll(b));

        script.Isolate(a);
        script.Repair(a);

        script.Throughout(120, () => a.Active.Count == 0 && RunsAll(b));
        script.Heal();
        Rejoin(script, a);
    }

    [Scenario(2, Hazards.Watchdog)]
    public static void Both_AreShutDownAndTheLastReturns_ItStartsByItself(Script script)
    {
        var (a, b) = Pair(script);
        script.ShutDown(b);
        script.ShutDown(a);

        script.Repair(a);
        script.Within(20, () => Status(a).Quorate);
        script.SetLeave(a, leave: false);

        script.Within(30, () => RunsAll(a));
    }

    [Scenario(2, Hazards.Watchdog)]
    public static void Network_IsCutInMaintenance_NobodyIsReset(Script script)
    {
        var (a, b) = Pair(script);
        script.ChangeCluster(a, cluster => cluster.Maintenance = true);
        script.Throughout(2, () => script.AllRuns);

        script.Isolate(b);

        script.Throughout(120, () => script.AllRuns && a.Boots + b.Boots == 2);
    }

    [Scenario(2, Hazards.Watchdog)]
    public static void Host_ThatWorksIsToBeFenced_IsResetAndJoinsAgain(Script script)
    {
        var (a, b) = Pair(script);
        script.World.Moods.Power = PowerMood.Refuses;
        b.Watchdog.KillsCoreLate = false;

        script.Ask(a, core => core.Operations.Fence(new FenceRequest { Node = b.Name }, Call));

        Expect(b.Boots == 2 && a.Boots == 1);
        Rejoin(script, b);
        Expect(b.Boots == 2);
    }

    /// <summary>The restart causes an election, and a new leader first waits out the earlier fencing.</summary>
    [Scenario(2, Hazards.Watchdog)]
    public static void Host_ToBeFencedRestartsItsCoreBeforeTheReset_IsResetAllTheSame(Script script)
    {
        var (a, b) = Pair(script);
        script.World.Moods.Power = PowerMood.Refuses;
        b.Watchdog.KillsCoreLate = true;

        a.Core!.Process.Do(() => _ = a.Core.Operations.Fence(new FenceRequest { Node = b.Name }, Call));
        var first = b.Core;
        script.Within(30, () => b.Core != first);
        b.Watchdog.KillsCoreLate = false;

        script.Within(300, () => b.Boots == 2);
        Rejoin(script, b);
        Expect(a.Boots == 1);
    }

    [Scenario(2, Hazards.Watchdog)]
    public static void Host_StandsStillForLongerThanItsWatchdog_IsResetAndTheOtherGoesOn(Script script)
    {
        var (a, b) = Pair(script);
        var kept = a.Active.ToList();

        b.Watchdog.KillsCoreLate = false;
        b.Pause(30_000);

        script.Throughout(
            60, () => a.Boots == 1 && kept.Except([ClusterManifest.Promoted, "guest"]).Any(a.Active.Contains));
        Expect(b.Boots == 2);
        Rejoin(script, b);
    }

    [Scenario(2, Hazards.Watchdog)]
    public static void Loser_HasTheSlowestWatchdog_IsResetBeforeTheWinnerStarts(Script script)
    {
        var (loser, winner) = ByWeight(script);
        script.World.Arbiter.WithoutGateway.Add(loser);
        loser.Watchdog.Expiries = 2;
        loser.Watchdog.KillsCoreLate = true;
        loser.Active.ForEach(resource =>
            script.World.Moods.Always[(loser.Name, resource, ResourceAction.Stop)] = AgentMood.Fails);

        script.Isolate(loser);

        script.Within(TakeoverSeconds, () => RunsAll(winner));
        Expect(winner.Boots == 1 && loser.Boots == 2);
    }

    [Scenario(2, Hazards.Watchdog)]
    public static void Disk_HangsOnTheHostThatRunsMore_TheHealthyHostTakesOver(Script script)
    {
        var (stuck, healthy) = ByWeight(script);
        healthy.Watchdog.Expiries = 1;
        healthy.Watchdog.KillsCoreLate = false;

        stuck.Member.WriteMsMax = int.MaxValue / 2;
        stuck.IsCoreBroken = true;

        script.Within(2 * TakeoverSeconds, () => RunsAll(healthy));
        Expect(healthy.Boots == 1);
    }

    [Scenario(2, Hazards.Watchdog)]
    public static void Watchdog_DiesAndItsHostHangs_TheOtherDoesNotTakeOver(Script script)
    {
        var (a, b) = Pair(script);
        b.Watchdog.IsDead = true;
        script.Within(30, () => a.Core!.Snapshot.Reports[b.Name].Watchdog is null);
        script.Wait(script.World.HazardRandom.Next(2) * 10);

        script.World.Harm.ExcuseAll();
        b.IsCoreBroken = true;
        b.KillCore();

        script.Throughout(240, () => a.Core?.Raft.Status.HasQuorum != true || a.Core.Raft.Status.Voters.Count == 2);
    }

    private static bool Says(SimulatedHost host, string code, string words) =>
        Status(host).Problems.Any(problem => problem.Code == code
            && problem.Message.Contains(words, StringComparison.Ordinal));

    /// <summary>The two hosts in the order of the seed, when all runs and both count on the arbiter.</summary>
    private static (SimulatedHost A, SimulatedHost B) Pair(Script script)
    {
        Rejoin(script, script.World.Hosts[0]);
        script.World.Moods.Power = PowerMood.Hangs;
        var first = script.World.Random.Next(2);
        return (script.World.Hosts[first], script.World.Hosts[1 - first]);
    }

    private static (SimulatedHost More, SimulatedHost Less) ByWeight(Script script)
    {
        var (a, b) = Pair(script);
        return PriorityFencing.Yields(a.Core!.Snapshot, a.Name, b.Name) ? (b, a) : (a, b);
    }

    private static void Rejoin(Script script, SimulatedHost host)
    {
        script.Repair(host);
        script.Settle();
        script.Within(30, () => script.World.Hosts.All(one => one.Core?.Snapshot.Arbiter.Use == ArbiterUse.InUse));
    }
}
