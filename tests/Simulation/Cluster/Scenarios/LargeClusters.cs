using Grpc.Core;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Heartbeat;
using Microkernel.Kernel.State;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;
using Object = Microkernel.V1.Object;

namespace Simulation.Cluster.Scenarios;

/// <summary>More nodes than voters, and no node but the leader hears all others.</summary>
internal static class LargeClusters
{
    private const int Hosts = 12;

    [Scenario(Hosts)]
    public static void Leader_HandsOver_NoNodeJoinsAgainOrIsProbed(Script script)
    {
        script.Rest();
        var (before, lastOrder) = (script.Leader.Core!.Snapshot.Members, script.World.Truth.LastOrderMs);
        var next = Voters(script).First(host => host != script.Leader);

        script.Insist("hands over", core => core.Get<IQuorum>().HandOverAsync(next.Name, core.Process.Ended));

        script.Throughout(15, () => script.World.Hosts.All(host => Status(host) is var status
            && status.Nodes.All(node => node.State == NodeState.Online)
            && status.Problems.All(problem => problem.Code != "MK-RING-FAULT")));
        Expect(before.All(member => member.Value.Equals(next.Core!.Snapshot.Members[member.Key])));
        Expect(script.World.Truth.LastOrderMs == lastOrder);
        Expect(Others(script).All(host => Status(host).Rings[0].Peers.Count is 2 or 3));
    }

    [Scenario(Hosts)]
    public static void Host_DiesWithItsObservers_AllAreFencedAtOnce(Script script)
    {
        script.Rest();
        var host = Others(script).First(one => !Observers(script, one).Contains(script.Leader));

        LoseAndRecover(script, seconds: 8, [host, .. Observers(script, host)]);
    }

    [Scenario(Hosts)]
    public static void Host_DiesWithTheLeaderAndItsObservers_IsFencedByTheNext(Script script)
    {
        script.Rest();
        var host = Others(script).First();

        LoseAndRecover(script, seconds: 20, [.. Observers(script, host).Union([host, script.Leader])]);
    }

    [Scenario(Hosts)]
    public static void Voters_FailOneAfterTheOther_AreReplacedUntilFourHostsAreLeft(Script script)
    {
        script.Rest();
        while (script.World.Hosts.Count(host => host.HasPower) > 4)
        {
            LoseAndRecover(script, seconds: 15, [Voters(script).Where(host => host.HasPower)
                .MinBy(_ => script.World.Random.Next())!]);
        }

        script.World.Hosts.ToList().ForEach(script.Repair);
        script.Settle();
    }

    [Scenario(Hosts)]
    public static void Voter_IsReplacedWhileItsSuccessorAndAnotherFail_TheQuorumLasts(Script script)
    {
        script.Rest();
        var (leader, voters) = (script.Leader, Voters(script).Except([script.Leader]).ToList());
        Lose(script, voters[0]);
        leader.Core!.Raft.StatusChanged += status =>
        {
            if (status.OutgoingVoters.Count > 0 && voters[1].HasPower)
            {
                Lose(script, voters[1]);
                Lose(script, script.World.Hosts.Single(
                    host => status.Voters.Except(status.OutgoingVoters).Contains(host.Id)));
            }
        };

        script.Throughout(20, () => leader.Core.Raft.Status.HasQuorum);

        Expect(script.World.Hosts.Count(host => !host.HasPower) == 3);
        Expect(script.AllRuns && Voters(script).Count(host => host.HasPower) == 7);
    }

    [Scenario(Hosts)]
    public static void Partition_LeavesTheQuorumToFourHosts_TheyFenceTheOthersAndRunAll(Script script) =>
        QuorumOnTheSmallerSide(script, seconds: 20);

    [Scenario(Hosts, Hazards.Watchdog)]
    public static void Partition_AlsoCutsThePowerSwitch_HostsWithoutAVoteResetThemselves(Script script)
    {
        script.World.Moods.Power = PowerMood.Hangs;
        QuorumOnTheSmallerSide(script, seconds: 150);
    }

    [Scenario(Hosts)]
    public static void Host_LosesOnlyTheLeaderForSeconds_ItsObserversSaveIt(Script script)
    {
        script.Rest();
        var host = Others(script).First();
        CutFromLeader(script, host);
        script.Wait(10);

        script.Heal();

        script.Throughout(40, () => script.AllRuns && host.Boots == 1);
    }

    [Scenario(Hosts)]
    public static void Host_LosesOnlyTheLeaderForGood_IsFencedAfterTheTimeoutOfCores(Script script)
    {
        script.Rest();
        var host = Others(script).First();
        script.World.Harm.Troubled(host);

        CutFromLeader(script, host);

        script.Within(20, () => Reports(script.Leader, "MK-CORE-MISSING"));
        script.Within(35, () => host.Boots == 2);
    }

    [Scenario(Hosts, Hazards.SeparateDrivers)]
    public static void Host_HasNoHeartbeatDriver_IsNotFencedWhileItsCoreAnswers(Script script)
    {
        script.Rest();
        var host = Others(script).First();

        host.BreakDriver(DriverKind.Heartbeat);

        script.Throughout(60, () => script.AllRuns && host.Boots == 1);
    }

    [Scenario(Hosts)]
    public static void Host_IsHeardOnlyByOthers_CannotBeConfirmedOff(Script script)
    {
        script.Rest();
        var host = Others(script).First();
        var asked = Others(script).Except([host, .. Observers(script, host)]).First();
        script.ChangeCluster(script.Leader, cluster => cluster.Maintenance = true);
        script.World.CutsSpareRings = true;
        script.Isolate(host);
        script.Within(60, () => Reports(asked, "MK-NODE-UNCLEAN"));

        try
        {
            script.Ask(asked, core => core.Operations.ConfirmFenced(new() { Node = host.Name }, Call));
            Expect(false, "the confirmation is refused");
        }
        catch (RpcException e)
        {
            Expect(e.Status.Detail == $"heartbeats of {host.Name} arrive: it is not off");
        }
    }

    [Scenario(Hosts)]
    public static void FailureDomain_IsLost_TheOtherTwoKeepTheQuorum(Script script)
    {
        script.Settle();
        // At first one domain has a majority of the votes.
        var racks = Voters(script).Concat(Others(script)).Chunk(Hosts / 3).Index().ToList();
        foreach (var (number, host) in racks.SelectMany(rack => rack.Item.Select(host => (rack.Index, host))))
        {
            script.Change(
                Object.SpecOneofCase.Node, host.Name, node => node.Node.Attributes["failure-domain"] = $"rack{number}");
        }

        script.Rest();

        LoseAndRecover(script, seconds: 20, racks[0].Item);
    }

    [Scenario(Hosts)]
    public static void Voters_AreAllShutDownAtOnce_PassTheirVotesOnAndNobodyIsFenced(Script script)
    {
        script.Settle();
        var voters = Voters(script);
        foreach (var host in voters)
        {
            host.Core!.Process.Do(() => _ = host.Core.Operations.SetLeave(
                new SetLeaveRequest { Node = host.Name, Leave = true }, Call));
        }

        while (voters.Exists(host => host.HasPower))
        {
            script.Within(60, () => voters.Exists(MayPowerOff));
            Break(voters.Find(MayPowerOff)!);
        }

        script.Within(30, () => script.AllRuns && IsLed(script));
        Expect(script.Ask(script.Leader, core => core.Get<FencingHistory>().ReadAsync(core.Process.Ended)).Count == 0);

        static bool MayPowerOff(SimulatedHost host) =>
            host.HasPower && Status(host).Nodes.Single(node => node.Name == host.Name).MayPowerOff;
    }

    private static void QuorumOnTheSmallerSide(Script script, int seconds)
    {
        script.Rest();
        var few = Voters(script).OrderBy(_ => script.World.Random.Next()).Take(4).ToList();

        script.Partition(few);

        script.Within(seconds, () => script.World.Hosts.Except(few).All(host => host.Active.Count == 0)
            && ClusterManifest.Once.All(resource => few.Exists(host => host.Active.Contains(resource))));
        Expect(few.TrueForAll(host => host.Boots == 1));
        script.Heal();
        script.World.Moods.Mend();
        script.World.Hosts.ToList().ForEach(script.Repair);
        script.Settle();
    }

    private static void LoseAndRecover(Script script, int seconds, IReadOnlyList<SimulatedHost> hosts)
    {
        foreach (var host in hosts)
        {
            Lose(script, host);
        }

        script.Within(seconds, () => script.AllRuns && IsLed(script) && Status(script.Leader).Nodes
            .All(node => node.State == NodeState.Offline || hosts.All(host => host.Name != node.Name)));
        script.Wait(2);
    }

    private static void Lose(Script script, SimulatedHost host)
    {
        script.World.Harm.Troubled(host);
        Break(host);
    }

    private static void CutFromLeader(Script script, SimulatedHost host)
    {
        script.World.Consensus.Network.Cut(host.Id, script.Leader.Id);
        script.World.Consensus.Network.Cut(script.Leader.Id, host.Id);
    }

    private static bool IsLed(Script script) =>
        script.World.Hosts.Any(host => host.Core is { Raft.Status.IsQuorateLeader: true });

    private static List<SimulatedHost> Voters(Script script) =>
        [.. script.World.Hosts.Where(host => script.Leader.Core!.Raft.Status.Voters.Contains(host.Id))];

    private static IEnumerable<SimulatedHost> Others(Script script) => script.World.Hosts.Except(Voters(script));

    private static IEnumerable<SimulatedHost> Observers(Script script, SimulatedHost host) => script.World.Hosts
        .IntersectBy(HeartbeatTopology.ObserversOf(script.Leader.Core!.Snapshot, host.Name), other => other.Name);
}
