using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.State;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Simulation.Cluster.Scenarios;

/// <summary>A fencing that is late, held back or no longer needed leaves no dead end.</summary>
internal static class WaysBack
{
    [Scenario(4)]
    public static void Node_ReturnsDuringItsDelay_IsNotFenced(Script script)
    {
        var boards = Boards.Install(script).Boards;
        var host = Follower(script);
        script.Change(Kind.FenceDevice, "power", found => found.FenceDevice.Delay = new() { Seconds = 30 });
        script.Isolate(host);
        script.Within(20, () => script.Leader.Core!.Snapshot.InFlightFencings.ContainsKey(host.Name));

        script.Heal();

        script.Within(10, () => Boards.IsOnline(script, host));
        script.Throughout(40, () => boards.LastAcceptedMs == 0);
    }

    [Scenario(4)]
    public static void Request_MayStillLand_ItsHostJoinsAndIsAvoided(Script script)
    {
        var boards = Boards.Install(script).Boards;
        var host = Follower(script);
        boards.ActsAfterMs[host] = 19_000;
        script.Isolate(host);
        script.Within(20, () => boards.LastAcceptedMs > 0);

        script.Heal();

        script.Within(10, () => LateRequests.MayHit(host.Core!.Snapshot, host.Name));
        script.Within(60, () => !host.HasPower && script.AllRuns);
    }

    [Scenario(2)]
    public static void Request_LandsAfterItsWithdrawal_ItsHostIsPoweredOnAgain(Script script)
    {
        var (boards, serving, idle) = Boards.Install(script);
        script.Change(Kind.FencingLevel, idle.Name, found => found.FencingLevel.PowerOnAfterFailure = true);
        boards.ActsAfterMs[idle] = 12_000;
        boards.Unplugged.Add(idle);
        script.Isolate(idle);
        script.Within(60, () => boards.LastAcceptedMs > 0);
        boards.Unplugged.Clear();
        script.Heal();
        script.Within(10, () => Reports(serving, "MK-FENCE-WITHDRAWN"));

        script.Within(30, () => !idle.HasPower);

        script.Within(90, () => idle.HasPower);
        var history = script.Ask(serving, core => core.Get<FencingHistory>().ReadAsync(core.Process.Ended));
        Expect(history.All(fencing => !fencing.FoundOff));
    }

    [Scenario(2)]
    public static void Request_MayStillLand_TheOtherHostIsNotFencedMeanwhile(Script script)
    {
        var (boards, serving, idle) = Boards.Install(script);
        boards.ActsAfterMs[serving] = 19_000;
        boards.Unplugged.Add(serving);
        script.Isolate(serving);
        script.Within(60, () => boards.LastAcceptedMs > 0);
        boards.Unplugged.Clear();
        script.Heal();
        script.Within(10, () => Reports(serving, "MK-FENCE-WITHDRAWN"));

        var check = new Microkernel.V1.GetPlanRequest { CheckedFence = new() { Node = idle.Name } };
        Expect(script.Ask(idle, core => core.Operations.GetPlan(check, Call)).Notices.Any(n => n.Code == "refused"));
        script.Isolate(idle);

        script.Throughout(90, () => idle.HasPower);
    }

    [Scenario(4)]
    public static void Maintenance_BeginsDuringTheDelay_EndsTheFencing(Script script)
    {
        var boards = Boards.Install(script).Boards;
        var host = Follower(script);
        script.Change(Kind.FenceDevice, "power", found => found.FenceDevice.Delay = new() { Seconds = 30 });
        script.Isolate(host);
        script.Within(20, () => script.Leader.Core!.Snapshot.InFlightFencings.ContainsKey(host.Name));

        script.Change(Kind.Cluster, "cluster", found => found.Cluster.Maintenance = true);

        script.Throughout(60, () => boards.LastAcceptedMs == 0);
    }

    [Scenario(2)]
    public static void Node_AtWhichAnEarlierLeaderAimed_CanBeFencedAtOnce(Script script)
    {
        Boards.Install(script);
        var host = Follower(script);
        var shot = new Transaction().Put(Tables.InFlightFencings, host.Name, new() { Bound = new() { Seconds = 600 } });
        script.Ask(script.Leader, core => core.Get<StateWriter>().CommitAndWaitAsync(shot, default));

        script.Ask(script.Leader, core => core.Operations.Fence(new() { Node = host.Name }, Call));

        Expect(!host.HasPower);
    }

    [Scenario(4)]
    public static void EmptyNode_CannotBeFenced_AServiceRestartsElsewhere(Script script)
    {
        var empty = Emptied(script);
        script.World.Moods.Power = PowerMood.Refuses;
        Break(empty);
        script.Wait(15);

        CrashAndExpectRestart(script);
    }

    [Scenario(2)]
    public static void OneOfTwo_IsOffInItsMaintenance_AServiceRestartsElsewhere(Script script) =>
        Node_IsOffInItsMaintenance_AServiceRestartsElsewhere(script);

    [Scenario(4)]
    public static void Node_IsOffInItsMaintenance_AServiceRestartsElsewhere(Script script)
    {
        var empty = Emptied(script);
        script.Change(Kind.Node, empty.Name, found => found.Node.Maintenance = true);
        script.Wait(2);
        Break(empty);
        script.Wait(15);

        CrashAndExpectRestart(script);
    }

    [Scenario(4)]
    public static void Host_BootsSlowlyAfterABlackout_GetsItsPowerBack(Script script)
    {
        Boards.Install(script);
        var slow = Follower(script);
        script.World.Hosts.ToList().ForEach(host => host.PowerOff("a blackout"));
        script.Isolate(slow);
        script.World.Hosts.ToList().ForEach(host => host.PowerOn());

        script.Within(120, () => slow.Boots == 3);

        script.Heal();
        script.Settle();
    }

    [Scenario(2)]
    public static void Host_StaysOffAfterABlackout_IsPoweredOnWithoutAQuorum(Script script)
    {
        var (_, one, other) = Boards.Install(script);
        script.World.Hosts.ToList().ForEach(host => host.PowerOff("a blackout"));
        script.Repair(one);
        script.Wait(20);

        script.Ask(one, core => core.Operations.PowerOn(new() { Node = other.Name }, Call));

        script.Settle();
    }

    [Scenario(2)]
    public static void Survivor_RestartsItsCoreWhileItFences_TakesOver(Script script)
    {
        var (boards, lost, survivor) = Boards.Install(script);
        boards.Dead.Add(lost);
        Break(lost);
        script.Wait(15);

        survivor.KillCore();
        boards.Dead.Clear();

        script.Within(60, () => RunsAll(survivor));
    }

    private static SimulatedHost Follower(Script script) => script.World.Hosts.First(host => host != script.Leader);

    private static SimulatedHost Emptied(Script script)
    {
        script.Rest();
        var host = Follower(script);
        script.World.Harm.Troubled(host);
        script.Change(Kind.Node, host.Name, found => found.Node.Standby = true);
        script.Within(60, () => host.Active.Count == 0 && script.AllRuns);
        script.Wait(10);
        return host;
    }

    private static void CrashAndExpectRestart(Script script)
    {
        var service = ClusterManifest.Once[0];
        script.World.Truth.Ended(script.PlaceOf(service), service);
        script.Within(60, () => script.AllRuns);
    }
}
