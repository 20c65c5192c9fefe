using Microkernel.Kernel.Fencing;
using Microkernel.V1;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Scenarios;

/// <summary>All hosts are shut down and started again: everything stops in order, and nobody is fenced.</summary>
internal static class Shutdowns
{
    [Scenario(2)]
    public static void TwoHosts_OneAfterTheOther_ComeBackWithoutFencing(Script script) => OneAfterTheOther(script);

    [Scenario(3)]
    public static void ThreeHosts_OneAfterTheOther_ComeBackWithoutFencing(Script script) => OneAfterTheOther(script);

    [Scenario(5)]
    public static void FiveHosts_OneAfterTheOther_ComeBackWithoutFencing(Script script) => OneAfterTheOther(script);

    [Scenario(3)]
    public static void Hosts_AllAtOnce_ComeBackWithoutFencing(Script script)
    {
        var hosts = Shuffled(script);
        foreach (var host in hosts)
        {
            host.Core!.Process.Do(() => _ = host.Core.Operations.SetLeave(
                new SetLeaveRequest { Node = host.Name, Leave = true }, Call));
        }

        while (hosts.Any(host => host.HasPower))
        {
            script.Within(60, () => hosts.Any(IsDown));
            var done = hosts.First(IsDown);
            Expect(done.Active.Count == 0);
            Break(done);
        }

        BootWithOneLate(script, hosts);
    }

    [Scenario(3)]
    public static void LastHost_DoesNotComeBack_IsFencedInTheEnd(Script script)
    {
        var hosts = Shuffled(script).OrderByDescending(host => host.IsWitness).ToList();
        hosts.ForEach(script.ShutDown);

        Boot(script, hosts[..2]);

        script.Within(30, () => Reports(hosts[1], "MK-WAITING-FOR-ALL"));
        script.Within(200, () => script.AllRuns);
    }

    [Scenario(3)]
    public static void LastHost_WouldKeepItsResourcesWithoutQuorum_StopsThemAllTheSame(Script script)
    {
        var hosts = Shuffled(script).OrderByDescending(host => host.IsWitness).ToList();
        script.ChangeCluster(script.Leader, cluster => cluster.NoQuorumPolicy = NoQuorumPolicy.Freeze);

        hosts.ForEach(script.ShutDown);
    }

    [Scenario(3)]
    public static void Host_IsShutDownWithoutQuorumWhichThenReturns_Leaves(Script script)
    {
        var hosts = Shuffled(script).OrderByDescending(host => host.IsWitness).ToList();
        hosts[..2].ForEach(script.ShutDown);
        script.Within(10, () => !Status(hosts[2]).Quorate);
        script.SetLeave(hosts[2], leave: true);

        Boot(script, hosts[..2]);

        script.Within(60, () => script.AllRuns && hosts[2].Active.Count == 0 && IsDown(hosts[2]));
        Expect(hosts[2].Active.Count == 0);
    }

    [Scenario(2)]
    public static void ClusterOfTwo_IsStopped_StartsAgainAndItsHostsGoInAnyOrder(Script script) =>
        StoppedAndStarted(script);

    [Scenario(3)]
    public static void ClusterOfThree_IsStopped_StartsAgainAndItsHostsGoInAnyOrder(Script script) =>
        StoppedAndStarted(script);

    private static void OneAfterTheOther(Script script)
    {
        var hosts = Shuffled(script);
        hosts.ForEach(script.ShutDown);
        BootWithOneLate(script, hosts);
    }

    private static void StoppedAndStarted(Script script)
    {
        var hosts = Shuffled(script);
        void SetAll(bool leave) =>
            script.Ask(hosts[0], core => core.Operations.SetLeave(
                new SetLeaveRequest { AllNodes = true, Leave = leave }, Call));

        SetAll(leave: true);
        script.Within(60, () => hosts.All(host => IsDown(host) && host.Active.Count == 0));
        SetAll(leave: false);
        script.Settle();
        SetAll(leave: true);
        script.Within(60, () => hosts.All(IsDown));

        foreach (var host in hosts)
        {
            script.ShutDown(host);
            script.Throughout(200, () => hosts.All(any => any.Active.Count == 0));
        }

        BootWithOneLate(script, hosts);
    }

    /// <summary>The one that went last takes 22 s longer to boot.</summary>
    private static void BootWithOneLate(Script script, List<SimulatedHost> hosts)
    {
        hosts[..^1].ForEach(script.Repair);
        var late = script.World.NowMs + 22_000;
        if (hosts.Count > 2)
        {
            Boot(script, hosts[..^1]);
        }

        script.World.RunUntil(late, null);
        Boot(script, hosts);

        script.Settle();
        Expect(script.Ask(hosts[0], core => core.Get<FencingHistory>().ReadAsync(core.Process.Ended)).Count == 0);
    }

    /// <summary>What the service manager does: <c>mkctl node up</c> until it succeeds.</summary>
    private static void Boot(Script script, List<SimulatedHost> hosts)
    {
        hosts.ForEach(script.Repair);
        script.Within(30, () => hosts.All(host => Status(host).Quorate));
        hosts.ForEach(host => script.SetLeave(host, leave: false));
    }

    private static List<SimulatedHost> Shuffled(Script script)
    {
        script.Settle();
        return [.. script.World.Hosts.OrderBy(_ => script.World.Random.Next())];
    }
}
