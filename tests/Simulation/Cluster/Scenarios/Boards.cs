using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Simulation.Cluster.Scenarios;

/// <summary>Fence devices that are slow, out of reach or wrong. The seed draws their times and the faults'.</summary>
internal static class Boards
{
    /// <summary>An agent that was started just before a fault ended may be quicker than the next heartbeat.</summary>
    private const int NoticeMs = 500;

    [Scenario(2)]
    public static void Switch_Restarts_NobodyIsFenced(Script script)
    {
        var (boards, serving, _) = Install(script, mayDeclareDelay: true);

        script.Isolate(serving);
        boards.Unplugged.UnionWith(script.World.Hosts);
        EndFaultAfterAWhile(script, boards);

        script.Throughout(90, () => script.AllRuns && script.World.Hosts.All(host => host.HasPower));
    }

    [Scenario(2)]
    public static void OneHost_IsUnplugged_TheOtherStaysOn(Script script)
    {
        var (boards, serving, idle) = Install(script, mayDeclareDelay: true);

        script.Isolate(idle);
        boards.Unplugged.Add(idle);
        var endedMs = EndFaultAfterAWhile(script, boards);

        script.Throughout(90, () => serving.HasPower);
        Expect(script.AllRuns && boards.LastAcceptedMs < endedMs + NoticeMs);
    }

    [Scenario(2)]
    public static void Rings_AreCutForAWhile_TheHostThatServesStaysOn(Script script)
    {
        var (boards, serving, idle) = Install(script);

        script.Isolate(idle);
        var endedMs = EndFaultAfterAWhile(script, boards);

        script.Throughout(90, () => serving.HasPower);
        Expect(script.AllRuns && boards.LastAcceptedMs < endedMs + NoticeMs);
    }

    [Scenario(2)]
    public static void Rings_AreCutInOneDirection_TheHostThatServesStaysOn(Script script)
    {
        var (_, serving, idle) = Install(script);
        var (from, to) = script.World.HazardRandom.Next(2) == 0 ? (serving, idle) : (idle, serving);

        script.World.Harm.Troubled(idle);
        script.World.Consensus.Network.Cut(from.Id, to.Id);

        script.Throughout(120, () => serving.HasPower);
        Expect(RunsAll(serving));
    }

    [Scenario(2)]
    public static void Boards_ReturnWithoutTheRings_TheHostThatServesStaysOn(Script script)
    {
        var (boards, serving, idle) = Install(script);

        script.Isolate(idle);
        boards.Unplugged.UnionWith(script.World.Hosts);
        script.Wait(script.World.HazardRandom.Next(3, 400));
        boards.Unplugged.Clear();

        // A minute, up to a long round until its turn, and then the board and the starts.
        script.Throughout(60 + 126 + 37, () => serving.HasPower);
        Expect(RunsAll(serving));
    }

    [Scenario(2)]
    public static void Board_WasTestedAndIsSlowerThanTheDelay_OneHostStaysOn(Script script)
    {
        var (boards, winner, loser) = Install(script);
        DeclareDelay(script, winner);
        script.World.Harm.Troubled(loser);
        var test = script.Ask(winner, core => core.Operations.Fence(new() { Node = loser.Name }, Call));
        // The hosts' clocks differ in speed.
        Expect(test.Duration.ToTimeSpan().TotalMilliseconds > 0.9 * boards.ActsAfterMs[loser]);
        script.Wait(10);
        script.Repair(loser);
        script.Rest();

        boards.ActsAfterMs[loser] = 20_000;
        script.Isolate(loser);

        script.Throughout(90, () => winner.HasPower);
        Expect(RunsAll(winner));
    }

    [Scenario(2)]
    public static void HostThatServes_IsOff_GetsNoDelay(Script script)
    {
        var (_, serving, idle) = Install(script);
        DeclareDelay(script, serving);

        Break(serving);

        script.Within(5, () => idle.Core!.Snapshot.Members[serving.Name].Proof is not null);
    }

    [Scenario(2)]
    public static void Disks_StallOnBothHosts_TheFirstToReturnWaitsForTheOther(Script script)
    {
        var (boards, one, other) = Install(script);
        var usual = one.Member.WriteMsMax;
        var core = script.Leader.Core!;
        script.World.Harm.Troubled(one);
        one.Member.WriteMsMax = other.Member.WriteMsMax = 200_000;
        core.Process.Do(() => _ = core.Operations.Refresh(new RefreshRequest(), Call));
        script.Wait(10);
        one.Member.WriteMsMax = other.Member.WriteMsMax = usual;

        script.Within(200, () => script.World.Hosts.Any(host => !host.Core!.Raft.Status.IsDiskStalled));

        script.Throughout(15, () => boards.LastAcceptedMs == 0);
    }

    [Scenario(2)]
    public static void BoardOfOneOfTwo_CallsALivingHostOff_ProvesNothing(Script script) =>
        Board_CallsALivingHostOff_ProvesNothingUntilItSaysOn(script);

    [Scenario(4)]
    public static void Board_CallsALivingHostOff_ProvesNothingUntilItSaysOn(Script script)
    {
        var (boards, host, other) = Install(script);
        boards.Miswired.Add(host);
        script.Wait(75);

        boards.Unplugged.Add(host);
        script.Isolate(host);
        script.Wait(45);
        script.Heal();
        boards.Unplugged.Clear();
        script.Rest();
        Expect(Reports(other, "MK-FENCE-TARGET"));

        boards.Miswired.Clear();
        script.Within(30, () => !Reports(other, "MK-FENCE-TARGET"));
        Break(host);
        script.Within(60, () => script.AllRuns);
    }

    [Scenario(3)]
    public static void FenceTest_FailsAndIsCancelled_TheNodeIsAdmittedAgain(Script script)
    {
        var host = FailFenceTest(script);

        script.Ask(script.Leader, core => core.Operations.Cancel(new() { Name = host.Name }, Call));

        script.Within(30, () => IsOnline(script, host));
    }

    [Scenario(3)]
    public static void FenceTest_FailsAndTheHostReboots_TheNodeIsAdmittedAgain(Script script)
    {
        var host = FailFenceTest(script);

        Break(host);
        script.Repair(host);

        script.Wait(30);
        script.Throughout(30, () => IsOnline(script, host));
    }

    internal static bool IsOnline(Script script, SimulatedHost host) =>
        Status(script.Leader).Nodes.Any(node => node.Name == host.Name && node.State == NodeState.Online);

    private static SimulatedHost FailFenceTest(Script script)
    {
        script.Rest();
        var host = script.World.Hosts.First(one => one != script.Leader && !one.IsWitness);
        script.World.Harm.Troubled(host);
        script.World.Moods.Power = PowerMood.Refuses;
        try
        {
            script.Ask(script.Leader, core => core.Operations.Fence(new() { Node = host.Name }, Call));
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.Aborted)
        {
            script.World.Tell("operator", e.Status.Detail);
        }

        Expect(host.HasPower && !IsOnline(script, host));
        return host;
    }

    /// <summary>Gives the hosts boards, and the cluster the default settings for fencing.</summary>
    internal static (SimulatedBoards Boards, SimulatedHost Serving, SimulatedHost Idle) Install(
        Script script, bool mayDeclareDelay = false)
    {
        var world = script.World;
        script.Rest();
        world.Moods.Boards = new SimulatedBoards(world);
        script.Change(Kind.Cluster, "cluster", found => found.Cluster.PriorityFencingDelay = null);
        script.Change(Kind.FenceDevice, "power", found => found.FenceDevice.Timeout = null);
        foreach (var host in world.Hosts.Where(one => !one.IsWitness))
        {
            script.Change(Kind.FencingLevel, host.Name, found => found.FencingLevel.PowerOn = false);
        }

        if (mayDeclareDelay && world.HazardRandom.Next(2) == 0)
        {
            DeclareDelay(script, world.Hosts[1]);
        }

        RecordTests(script);
        script.Wait(5);
        var first = world.Hosts[0];
        var second = world.Hosts[1];
        return PriorityFencing.Yields(first.Core!.Snapshot, first.Name, second.Name)
            ? (world.Moods.Boards, second, first)
            : (world.Moods.Boards, first, second);
    }

    /// <summary>Stores what a test of each device leaves, on a day when they were quick.</summary>
    internal static void RecordTests(Script script)
    {
        foreach (var node in script.World.Hosts.Select(host => host.Name))
        {
            script.Ask(script.Leader, core => core.Get<StateWriter>().PutAsync(
                Tables.FencingWorked, node, QuickTestOf(core.Snapshot, node), core.Process.Ended));
        }
    }

    private static Microkernel.Node.V1.FencingWorkedRecord QuickTestOf(ClusterSnapshot snapshot, string node) => new()
    {
        Time = new(),
        Took = TimeSpan.FromSeconds(2).ToDuration(),
        Targets = { FencingLevels.StepsOf(snapshot, node).Select(step => FenceTrust.KeyOf(snapshot, node, step)) },
    };

    private static void DeclareDelay(Script script, SimulatedHost host)
    {
        script.Change(Kind.FencingLevel, host.Name, found => found.FencingLevel.Devices[0].Parameters["delay"] = "5");
        script.Wait(2);
    }

    private static long EndFaultAfterAWhile(Script script, SimulatedBoards boards)
    {
        script.World.RunUntil(script.World.NowMs + script.World.HazardRandom.Next(3000, 60_000), null);
        script.Heal();
        boards.Unplugged.Clear();
        return script.World.NowMs;
    }
}
