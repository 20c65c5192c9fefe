using Google.Protobuf.WellKnownTypes;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Scenarios;

/// <summary>A node that is heard and does not work is lost, and a leader that cannot do its job hands over.</summary>
internal static class FailingCores
{
    [Scenario(3)]
    public static void Core_IsCutOffWhileHeartbeatsPass_StatusSaysSoAndItIsFenced(Script script)
    {
        var cut = Follower(script);
        var others = script.World.Hosts.Where(host => host != cut).ToList();

        script.World.CutsSpareRings = true;
        script.Isolate(cut);

        script.Within(15, () => others.All(host => Reports(host, "MK-CORE-MISSING")));
        Expect(Status(others[0]).Resources.SelectMany(resource => resource.Instances).Where(one => one.Node == cut.Name)
            .All(one => one.NotWatchedSince is not null));
        script.Within(35, () => cut.Boots == 2 && script.AllRuns);
    }

    [Scenario(3)]
    public static void Switch_FailsForSeconds_NobodyIsFenced(Script script)
    {
        script.ChangeCluster(
            script.Leader, cluster => cluster.HeartbeatTimeout = Duration.FromTimeSpan(TimeSpan.FromSeconds(0.3)));
        script.Settle();
        foreach (var host in script.World.Hosts)
        {
            script.Isolate(host);
        }

        script.Throughout(5, () => script.AllRuns);
        script.Heal();

        script.Throughout(30, () => script.AllRuns && script.World.Hosts.All(host => host.Boots == 1));
    }

    [Scenario(3)]
    public static void Core_IsCutOffForLessThanItsTimeout_NothingHappens(Script script)
    {
        var cut = Follower(script);
        script.World.CutsSpareRings = true;
        script.Isolate(cut);
        script.Throughout(18, () => script.AllRuns);

        script.Heal();

        script.Throughout(60, () => script.AllRuns && cut.Boots == 1);
        Expect(!Reports(script.Leader, "MK-CORE-MISSING"));
    }

    [Scenario(3)]
    public static void Core_AnswersLateUnderARaisedTimeout_IsNotFenced(Script script)
    {
        var slow = Follower(script);
        script.ChangeCluster(
            script.Leader, cluster => cluster.CoreTimeout = Duration.FromTimeSpan(TimeSpan.FromMinutes(1)));

        slow.AnswerDelayMs = 15_000;

        script.Throughout(
            150, () => script.AllRuns && slow.Boots == 1 && StateOf(slow, script.Leader) == NodeState.Online);
    }

    [Scenario(3)]
    public static void Core_FailsInMaintenance_StaysUncleanUntilItWorks(Script script)
    {
        var cut = Follower(script);
        var leader = script.Leader;
        script.ChangeCluster(leader, cluster => cluster.Maintenance = true);
        script.World.CutsSpareRings = true;
        script.Isolate(cut);

        script.Within(45, () => StateOf(cut, leader) == NodeState.Unclean);
        script.Throughout(60, () => StateOf(cut, leader) == NodeState.Unclean && cut.Boots == 1);
        script.Heal();

        script.Within(20, () => StateOf(cut, leader) == NodeState.Online);
    }

    [Scenario(3)]
    public static void Disk_HangsOnOneOfThree_ItIsFenced(Script script) => DiskHangs(script);

    [Scenario(2)]
    public static void Disk_HangsOnOneOfTwo_ItIsFenced(Script script) => DiskHangs(script);

    [Scenario(3, Hazards.SeparateDrivers)]
    public static void Leader_HasNoHeartbeatDriver_HandsOver(Script script)
    {
        script.Settle();
        var leader = script.Leader;

        LoseHeartbeats(leader);

        script.Within(15, () => leader.Core!.Raft.Status is { HasQuorum: true, IsQuorateLeader: false });
        script.Throughout(30, () => script.AllRuns && script.World.Hosts.All(host => host.Boots == 1));
    }

    [Scenario(3, Hazards.SeparateDrivers)]
    public static void Nobody_HasAHeartbeatDriver_ALostHostIsFencedAndLetInAgain(Script script)
    {
        var lost = Follower(script);
        script.World.Hosts.ToList().ForEach(LoseHeartbeats);
        script.Throughout(15, () => script.AllRuns);

        Break(lost);

        script.Within(55, () => script.AllRuns && StateOf(lost, script.Leader) == NodeState.Offline);
        script.Repair(lost);
        script.Settle();
    }

    private static void DiskHangs(Script script)
    {
        var stuck = Follower(script);
        var leader = script.Leader;
        var usual = stuck.Member.WriteMsMax;
        stuck.Member.WriteMsMax = int.MaxValue / 2;

        leader.Core!.Process.Do(() => _ = leader.Core.Operations.Move(
            new MoveRequest { Resource = "mail", Node = leader.Name }, Call));

        script.Within(15, () => Reports(leader, "MK-CORE-MISSING"));
        var losersWait = script.World.Hosts.Count == 2 ? 23 : 0;
        script.Within(45 + losersWait, () => !stuck.HasPower || stuck.Boots == 2);
        stuck.Member.WriteMsMax = usual;
        script.Settle();
        Expect(leader.Boots == 1);
    }

    private static SimulatedHost Follower(Script script)
    {
        script.Settle();
        return script.World.Hosts.First(host => host != script.Leader && !host.IsWitness);
    }

    private static void LoseHeartbeats(SimulatedHost host) => host.BreakDriver(DriverKind.Heartbeat);

    private static NodeState StateOf(SimulatedHost host, SimulatedHost asked) =>
        Status(asked).Nodes.Single(node => node.Name == host.Name).State;
}
