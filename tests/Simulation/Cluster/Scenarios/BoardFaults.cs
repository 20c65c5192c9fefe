using Microkernel.Node.V1;
using Simulation.Checks;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Scenarios;

/// <summary>
/// Draws faults for hosts with <see cref="SimulatedBoards"/>. It expects no outcome, and checks three properties beside
/// the world's own: one host stays on, a fault that is over fences nobody, and a node that answers is admitted again.
/// </summary>
internal sealed class BoardFaults(Script script)
{
    private const int Rounds = 2;
    private const int ActsAfterMsMax = 20_000;

    /// <summary>An agent that was started just before a fault ended may be quicker than the next heartbeat.</summary>
    private const int NoticeMs = 500;

    private readonly ClusterWorld _world = script.World;
    private readonly Random _random = script.World.HazardRandom;

    public void Play()
    {
        _world.Harm.ExcuseAll();
        var boards = Boards.Install(script, mayDeclareDelay: true).Boards;
        var hosts = _world.Hosts.Where(host => !host.IsWitness).ToList();
        for (var round = 0; round < Rounds; round++)
        {
            var victim = hosts[_random.Next(hosts.Count)];
            _world.Harm.Troubled(victim);
            hosts.ForEach(host => boards.ActsAfterMs[host] = _random.Next(ActsAfterMsMax));
            var isHealthyAfterwards = Strike(boards, victim);
            _world.RunUntil(_world.NowMs + _random.Next(3000, 60_000), null);
            Mend(boards);
            var endedMs = _world.NowMs;

            script.Wait(40);
            script.Within(60, () => _world.NowMs > boards.LastAcceptedMs + ActsAfterMsMax, "all requests have landed");
            SafetyOracle.Check(hosts.Exists(host => host.HasPower), "one stays on", "all hosts are off");
            SafetyOracle.Check(
                !isHealthyAfterwards || boards.LastAcceptedMs < endedMs + NoticeMs, "a decision expires",
                $"a host was fenced {boards.LastAcceptedMs - endedMs} ms after the fault");
            script.Within(90, () => hosts.TrueForAll(IsAdmittedOrOff), "a node that answers is admitted again");

            foreach (var host in hosts.Where(one => !one.HasPower))
            {
                script.Insist("powers a host on", core => core.Operations.PowerOn(new() { Node = host.Name }, Call));
            }

            script.Rest();
        }
    }

    private bool IsAdmittedOrOff(SimulatedHost host) =>
        _world.Hosts.Any(one => one.Core is { Raft.Status.IsQuorateLeader: true })
        && script.Leader.Core!.Snapshot.Members[host.Name].State
            == (host.HasPower ? MemberState.Online : MemberState.Offline);

    /// <summary>Begins a fault; returns whether every host works as soon as it is mended.</summary>
    private bool Strike(SimulatedBoards boards, SimulatedHost victim)
    {
        var fault = (Fault)_random.Next(Enum.GetValues<Fault>().Length);
        _world.Tell(victim.Name, $"{fault}");
        switch (fault)
        {
            case Fault.SwitchRestarts:
                _world.Hosts.ToList().ForEach(script.Isolate);
                boards.Unplugged.UnionWith(_world.Hosts);
                break;
            case Fault.HostIsUnplugged:
                script.Isolate(victim);
                boards.Unplugged.Add(victim);
                break;
            case Fault.HostAndBoardAreUnplugged:
                script.Isolate(victim);
                boards.Unplugged.Add(victim);
                boards.Dead.Add(victim);
                break;
            case Fault.RingsAreCut:
                script.Isolate(victim);
                break;
            case Fault.CoreRestartsInACut:
                script.Isolate(victim);
                script.Wait(_random.Next(10));
                victim.KillCore();
                return false;
            case Fault.RingsAreCutInAFenceTest:
                var core = script.Leader.Core!;
                core.Process.Do(() => _ = core.Operations.Fence(new() { Node = victim.Name }, Call));
                script.Wait(1 + _random.Next(5));
                script.Isolate(victim);
                return false;
            case Fault.BoardIsMiswired:
                boards.Miswired.Add(victim);
                script.Wait(75);
                script.Isolate(victim);
                break;
            case Fault.PowerFailsWithBoard:
                victim.PowerOff("its supply fails");
                boards.Dead.Add(victim);
                return false;
            case Fault.DisksStall:
                StallDisks();
                return false;
        }

        return true;
    }

    private void StallDisks()
    {
        foreach (var host in _world.Hosts)
        {
            var usual = host.Member.WriteMsMax;
            _world.Harm.Troubled(host);
            host.Member.WriteMsMax = 40_000;
            _world.Events.Plan(2000, () => host.Member.WriteMsMax = usual);
        }

        var core = script.Leader.Core!;
        core.Process.Do(() => _ = core.Operations.Refresh(new(), Call));
    }

    private void Mend(SimulatedBoards boards)
    {
        _world.Tell("world", "the fault ends");
        script.Heal();
        boards.Unplugged.Clear();
        boards.Dead.Clear();
        boards.Miswired.Clear();
    }

    private enum Fault
    {
        SwitchRestarts,
        HostIsUnplugged,
        HostAndBoardAreUnplugged,
        RingsAreCut,
        CoreRestartsInACut,
        RingsAreCutInAFenceTest,
        BoardIsMiswired,
        PowerFailsWithBoard,
        DisksStall,
    }
}
