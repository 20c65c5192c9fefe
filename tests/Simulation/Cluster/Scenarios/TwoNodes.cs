using Microkernel.Kernel.Fencing;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Scenarios;

/// <summary>
/// Two nodes without a witness: two histories never both count, and the rules of larger clusters hold.
/// </summary>
internal static class TwoNodes
{
    private const string Waits = "MK-TWO-NODES";

    [Scenario(2)]
    public static void SoleVoter_ReturnsAfterTheOtherWasRecovered_DropsItsHistoryAndJoins(Script script)
    {
        var (a, b) = TakenOver(script);
        script.ChangeCluster(a, cluster => cluster.BatchLimit = 7);
        a.Member.TakeSnapshot();
        Break(a);
        Expect(RecoverAlone(script, b).MayDropChanges);
        script.ChangeCluster(b, cluster => cluster.BatchLimit = 9);

        script.Isolate(a);
        script.Repair(a);
        script.Throughout(90, () => a.Active.Count == 0 && RunsAll(b));
        script.Heal();

        script.Settle();
        Expect(a.Member.HasDropped && BatchLimit(a) == 9 && BatchLimit(b) == 9);
        Break(b);
        script.Within(60, () => RunsAll(a));
    }

    [Scenario(2)]
    public static void Both_BootAfterOneWasRecovered_ContinueWithItsHistory(Script script)
    {
        var (a, b) = TakenOver(script);
        Break(a);
        RecoverAlone(script, b);
        script.ChangeCluster(b, cluster => cluster.BatchLimit = 9);
        Break(b);

        script.Repair(a);
        script.Repair(b);

        script.Settle();
        Expect(BatchLimit(a) == 9);
    }

    [Scenario(2)]
    public static void Both_WereRecoveredInTurn_TheLaterConfirmationCounts(Script script)
    {
        var (a, b) = TakenOver(script);
        Break(a);
        RecoverAlone(script, b);
        Break(b);
        RecoverAlone(script, b);
        Break(b);
        RecoverAlone(script, a);
        script.ChangeCluster(a, cluster => cluster.BatchLimit = 7);

        script.Repair(b);

        script.Settle();
        Expect(b.Member.HasDropped && !a.Member.HasDropped && BatchLimit(b) == 7);
    }

    [Scenario(2)]
    public static void Both_WereRecoveredInTurnAndBootTogether_WaitAndSayWhatToDo(Script script)
    {
        var (a, b) = TakenOver(script);
        Break(a);
        RecoverAlone(script, b);
        Break(b);
        RecoverAlone(script, a);
        Break(a);

        script.Repair(a);
        script.Repair(b);

        script.Throughout(60, () => a.Active.Count + b.Active.Count == 0);
        Expect(Status(a).Problems.Single(problem => problem.Code == Waits).Remedy.Contains(
            "switch off the node", StringComparison.Ordinal));
        Confirmations.ChooseBetweenRivals(script);
        script.Settle();
    }

    [Scenario(2)]
    public static void SoleVoter_Boots_StartsNothingUntilTheOtherAnswers(Script script)
    {
        var (a, b) = TakenOver(script);
        script.ChangeCluster(a, cluster => cluster.BatchLimit = 7);
        Break(a);

        script.Repair(a);
        script.Throughout(90, () => a.Active.Count == 0);
        Expect(Reports(a, Waits));
        script.Repair(b);

        script.Settle();
        Expect(BatchLimit(b) == 7);
    }

    [Scenario(2)]
    public static void SoleVoter_RestartsItsCore_KeepsServing(Script script)
    {
        var (a, _) = TakenOver(script);

        a.KillCore();

        script.Throughout(90, () => RunsAll(a));
        Expect(Status(a).Quorate);
    }

    [Scenario(2)]
    public static void Both_AreShutDownAndOnlyTheFirstReturns_ItIsRecovered(Script script)
    {
        var (a, b) = Pair(script);
        script.ShutDown(b);
        script.ShutDown(a);

        script.Repair(b);
        script.Within(10, () => Reports(b, Waits));
        script.Recover(b);
        script.SetLeave(b, leave: false);

        script.Within(60, () => RunsAll(b));
        script.Repair(a);
        script.Settle();
    }

    /// <summary>It drops its state, which has the certificates that members may show after their expiry.</summary>
    [Scenario(2, Hazards.Certificates)]
    public static void SoleVoter_Returns100DaysAfterTheOtherWasRecoveredAndBroke_BothFormAgain(Script script)
    {
        var (a, b) = TakenOver(script);
        Break(a);
        RecoverAlone(script, b);
        Break(b);
        script.LetDaysPass(100);

        script.Repair(b);
        script.Repair(a);

        script.Settle();
    }

    [Scenario(2)]
    public static void SoleVoter_BreaksWhileTheOtherGetsItsVoteBack_TheOtherContinuesOrIsRecovered(Script script)
    {
        var (a, b) = TakenOver(script);
        script.Repair(b);
        script.World.Consensus.RunUntil(script.World.NowMs + 30_000, () => a.Member.Node.Membership.IsVoter(b.Id));

        Break(a);

        script.Within(60, () => RunsAll(b) || Reports(b, Waits));
        if (!RunsAll(b))
        {
            script.Recover(b);
        }

        script.Within(60, () => RunsAll(b));
        script.Repair(a);
        script.Settle();
    }

    [Scenario(2)]
    public static void Other_BreaksWhileItGivesUpItsVote_IsFencedAndTheServiceGoesOn(Script script)
    {
        var (a, b) = Pair(script);
        script.SetLeave(b, leave: true);
        script.Within(60, () => a.Core!.Snapshot.Reports[b.Name].Left && RunsAll(a));
        script.World.RunUntil(script.World.NowMs + script.World.Random.Next(600), null);

        Break(b);

        script.Throughout(120, () => RunsAll(a));
        Expect(Status(a).Quorate);
    }

    [Scenario(2)]
    public static void Core_EndsForGood_ItsHostIsFencedAndNothingElseStops(Script script)
    {
        var (a, b) = Pair(script);
        var kept = a.Active.ToList();

        b.IsCoreBroken = true;
        b.KillCore();

        script.Throughout(25, () => b.Boots == 1 && b.HasPower);
        script.Throughout(90, () => kept.All(a.Active.Contains));
        Expect(RunsAll(a));
    }

    [Scenario(2)]
    public static void Cores_CannotTalkWhileHeartbeatsPass_ExactlyOneIsFenced(Script script)
    {
        var (a, b) = Pair(script);
        script.ChangeCluster(a, cluster => cluster.PriorityFencingDelay = null);
        script.Throughout(1, () => script.AllRuns);

        script.World.CutsSpareRings = true;
        script.Isolate(b);

        script.Within(55, () => RunsAll(a) && a.Boots + b.Boots == 3 || RunsAll(b) && a.Boots + b.Boots == 3);
        script.Throughout(120, () => script.AllRuns && a.Boots + b.Boots == 3);
    }

    [Scenario(2)]
    public static void Other_IsLostInMaintenance_IsFencedOnlyWhenAnOperatorAsks(Script script)
    {
        var (a, b) = Pair(script);
        script.ChangeCluster(a, cluster => cluster.Maintenance = true);
        script.Throughout(1, () => script.AllRuns);

        script.Isolate(b);

        script.Throughout(90, () => a.HasPower && b.HasPower && a.Boots + b.Boots == 2);
        Expect(Reports(a, Waits));
        script.Ask(a, core => core.Operations.Fence(new FenceRequest { Node = b.Name }, Call));
        Expect(b.Active.Count == 0 && Status(a).Quorate);
    }

    [Scenario(2)]
    public static void FenceDevice_WorksAgainAfterItFailed_TheSurvivorTakesOver(Script script)
    {
        var (a, b) = Pair(script);
        script.World.Moods.Power = PowerMood.Refuses;
        Break(b);
        script.Within(55, () => Reports(a, Waits));
        script.Throughout(30, () => !Status(a).Quorate);

        script.World.Moods.Power = PowerMood.Well;

        script.Within(90, () => Status(a).Quorate && RunsAll(a));
    }

    [Scenario(2)]
    public static void Quorum_ReturnsWhileTheFenceAgentRuns_StatusReportsTheFencing(Script script)
    {
        var (a, b) = Pair(script);
        var boards = new SimulatedBoards(script.World) { ActsAfterMs = { [b] = 20_000 }, Unplugged = { b } };
        script.World.Moods.Boards = boards;
        script.Isolate(b);
        script.Within(60, () => boards.LastAcceptedMs > 0);

        script.Heal();

        script.Within(30, () => Status(a).Quorate && Reports(a, "MK-FENCE-WITHDRAWN"));
        script.Within(30, () => !b.HasPower);
    }

    [Scenario(2)]
    public static void Other_CannotBeFenced_StatusSaysWhyAndAConfirmationCounts(Script script)
    {
        var (a, b) = Pair(script);
        script.World.Moods.Power = PowerMood.Refuses;
        Break(b);
        script.Within(55, () => Status(a).Problems.Any(problem => problem.Code == Waits
            && problem.Message.Contains("it refuses", StringComparison.Ordinal)));

        script.World.Truth.Proven(b);
        script.Ask(a, core => core.Operations.ConfirmFenced(new ConfirmFencedRequest { Node = b.Name }, Call));

        script.Within(60, () => RunsAll(a));
        var history = script.Ask(a, core => core.Get<FencingHistory>().ReadAsync(core.Process.Ended));
        Expect(history.Any(fencing => fencing.ConfirmedByHand) && history.Any(fencing => !fencing.VerifiedOff));
        script.Repair(b);
        script.Settle();
        Expect(!b.Member.HasDropped);
    }

    [Scenario(2)]
    public static void Other_CannotBeFencedForTenMinutes_TheSurvivorKeepsWhatItRuns(Script script)
    {
        var (a, b) = Pair(script);
        var kept = a.Active.ToList();
        script.World.Moods.Power = PowerMood.Refuses;

        Break(b);

        script.Throughout(600, () => kept.SequenceEqual(a.Active));
        Expect(Reports(a, Waits));
    }

    /// <summary>The two hosts in the order of the seed, when all runs.</summary>
    private static (SimulatedHost A, SimulatedHost B) Pair(Script script)
    {
        script.Settle();
        var first = script.World.Random.Next(2);
        return (script.World.Hosts[first], script.World.Hosts[1 - first]);
    }

    /// <summary>B has broken, and A has taken over.</summary>
    private static (SimulatedHost A, SimulatedHost B) TakenOver(Script script)
    {
        var (a, b) = Pair(script);
        Break(b);
        script.Within(60, () => RunsAll(a));
        return (a, b);
    }

    private static RecoverResponse RecoverAlone(Script script, SimulatedHost host)
    {
        script.Repair(host);
        script.Within(10, () => Reports(host, Waits));
        var answer = script.Recover(host);
        script.Within(60, () => RunsAll(host));
        return answer;
    }

    private static int BatchLimit(SimulatedHost host) => host.Core!.Snapshot.Cluster.BatchLimit;
}
