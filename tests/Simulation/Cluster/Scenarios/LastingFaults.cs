using Microkernel.Api.Members;
using Microkernel.Api.Objects;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Simulation.Checks;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Scenarios;

/// <summary>
/// Liveness while a fault stays: wherever what is left can run the services, it does, and keeps running them.
/// </summary>
internal sealed class LastingFaults(Script script)
{
    private const int RecoverySeconds = 150, StaySeconds = 90;

    private readonly ClusterWorld _world = script.World;

    /// <summary>Draws a fault that fits the world, and a host for it.</summary>
    public void PlayOne()
    {
        script.Rest();
        // A device that has failed every check so far proves nothing, and its next check can be minutes away.
        _world.RunUntil(_world.NowMs + 330_000, () => _world.Hosts.All(host =>
            host.Core?.Snapshot.DeviceChecks.Values.Any(check => check.Reason.Length > 0) != true));
        script.Wait(5);
        var hosts = _world.Hosts.Where(host => !host.IsWitness).ToList();
        var host = _world.Random.Next(2) == 0 ? script.Leader : hosts[_world.Random.Next(hosts.Count)];
        var other = hosts.First(one => one != host);
        var faults = Faults(host, other).ToList();
        var (name, begin) = faults[_world.Random.Next(faults.Count)];
        _world.Tell(host.Name, $"for good: {name}");
        begin();
        _world.RunUntil(_world.NowMs + (RecoverySeconds * 1000), null);
        _world.RunUntil(_world.NowMs + (StaySeconds * 1000), () => Missing() is not null);
        SafetyOracle.Check(
            Missing() is null, "liveness while a fault stays", $"{Missing()} runs nowhere; on {host.Name} {name}");
    }

    private string? Missing() => ClusterManifest.Once.FirstOrDefault(
        resource => !_world.Hosts.Any(host => host.HasStorage && host.Active.Contains(resource)));

    private IEnumerable<(string Name, Action Begin)> Faults(SimulatedHost host, SimulatedHost other)
    {
        yield return ("the power is gone", () => Break(host));
        yield return ("the core does not start", () => BreakCore(host));
        yield return ("all networks are cut", () => script.Isolate(host));
        yield return ("the core's port is shut", () => ShutCorePort(host));
        yield return ("the heartbeats' port is shut", () => ShutRingPort(host));
        yield return ("the power is gone, and the fence device refuses", () => BreakWithTheSwitch(host, other));
        yield return ("a resource ends and never starts", () => BreakStarts("mail"));
        if (_world.Hosts.Count == 2)
        {
            yield return ("the power is gone, after a blackout", () => Blackout(host, other));
            yield break;
        }

        yield return ("the power is gone, and it is removed", () => Remove(host));
        if (_world.Has(Hazards.SeparateDrivers))
        {
            yield return ("the heartbeat driver is gone, and then another host", () => BreakDriver(
                host, DriverKind.Heartbeat, other));
            yield return ("the fencing driver is gone, and then another host", () => BreakDriver(
                host, DriverKind.Fencing, other));
            yield return ("the agents' driver is gone", () => host.BreakDriver(DriverKind.Agents));
        }
    }

    private void BreakCore(SimulatedHost host)
    {
        _world.Harm.Troubled(host);
        host.IsCoreBroken = true;
        host.KillCore();
    }

    private void ShutCorePort(SimulatedHost host)
    {
        _world.CutsSpareRings = true;
        script.Isolate(host);
    }

    private void ShutRingPort(SimulatedHost host)
    {
        _world.Harm.Troubled(host);
        _world.OffTheRings = host;
    }

    private void BreakStarts(string resource)
    {
        var host = _world.Hosts.First(one => one.Active.Contains(resource));
        _world.Moods.Always[(host.Name, resource, ResourceAction.Start)] = AgentMood.Fails;
        _world.Truth.Ended(host, resource);
    }

    private void BreakDriver(SimulatedHost host, DriverKind kind, SimulatedHost other)
    {
        host.BreakDriver(kind);
        script.Wait(60);
        _world.Harm.Troubled(host);
        Break(other);
    }

    /// <summary>Without a watchdog only an operator can say that it is off.</summary>
    private void BreakWithTheSwitch(SimulatedHost host, SimulatedHost other)
    {
        _world.Moods.Power = PowerMood.Refuses;
        Break(host);
        if (!_world.Has(Hazards.Watchdog))
        {
            script.Wait(30);
            _world.Truth.Proven(host);
            script.Ask(
                other, core => core.Operations.ConfirmFenced(new ConfirmFencedRequest { Node = host.Name }, Call));
        }
    }

    private void Blackout(SimulatedHost host, SimulatedHost other)
    {
        Break(host);
        Break(other);
        script.Repair(other);
        script.Wait(30);
        if (!Status(other).Quorate)
        {
            script.Recover(other);
        }
    }

    private void Remove(SimulatedHost host)
    {
        Break(host);
        script.Wait(30);
        // Without its levels it could no longer be fenced.
        script.World.RunUntil(script.World.NowMs + 120_000, () => script.World.Hosts.Any(other =>
            other.Core?.Snapshot.Members.GetValueOrDefault(host.Name)?.State == MemberState.Offline));
        script.Insist("deletes its fencing levels", core => core.Get<ObjectWriter>().DeleteAsync(
            [.. core.Snapshot.Objects.Values.Where(found => found.FencingLevel?.Node == host.Name)
                .Select(found => found.Reference())],
            dryRun: false, audit: null, core.Process.Ended));
        script.Insist(
            $"removes {host.Name}", core => core.Create<NodeRemoval>().LeaveAsync(host.Name, [], core.Process.Ended));
    }
}
