using Microkernel.Driver.V1;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Simulation.Cluster.Scenarios;

/// <summary>
/// Repeats the faults of a <see cref="ClusterAim"/> with random victims and delays. Unlike a scenario it expects no
/// outcome, so only the world's own checks can find a mistake. It does not know what is planted.
/// </summary>
internal sealed class AimedFaults(Script script)
{
    /// <summary>How long a cluster may take to come to rest when no action is long or stuck.</summary>
    public const int SettleMs = 150_000;

    private readonly ClusterWorld _world = script.World;
    private readonly Random _random = script.World.Random;

    public void Play(ClusterAim aim, int faultsMs)
    {
        script.Wait(20);
        for (var until = _world.NowMs + faultsMs; _world.NowMs < until; script.Wait(5 + _random.Next(10)))
        {
            var resource = Pick(_world.Has(Hazards.SlowAgents) ? ClusterManifest.Slow : ClusterManifest.Resources);
            if (_world.Hosts.Where(host => host.Active.Contains(resource)).ToList() is [_, ..] hosts)
            {
                Strike(aim, Pick(hosts), resource);
            }
        }

        new ClusterFaults(_world).End();
    }

    private void Strike(ClusterAim aim, SimulatedHost host, string resource)
    {
        switch (aim)
        {
            case ClusterAim.Moves:
                _world.Moods.Set(host, resource, ResourceAction.Stop, Pick([AgentMood.Well, AgentMood.Fails]));
                _world.Moods.Set(Pick(_world.Hosts), resource, ResourceAction.Start, AgentMood.Fails);
                Evacuate(host, 10);
                break;
            case ClusterAim.Probes:
                host.KillCore();
                _world.Moods.Set(host, resource, ResourceAction.Monitor, Pick([AgentMood.Well, AgentMood.Fails]));
                Evacuate(host, 10);
                break;
            case ClusterAim.Fencing:
                _world.Moods.Power = Pick([PowerMood.Refuses, PowerMood.Hangs, PowerMood.Late]);
                script.Isolate(host);
                script.Wait(5 + _random.Next(20));
                script.Heal();
                _world.Moods.Power = PowerMood.Well;
                host.PowerOn();
                break;
            case ClusterAim.Crashes:
                _world.Truth.Ended(host, resource);
                break;
            case ClusterAim.Drivers:
                // This is no reason to stop anything.
                _world.Harm.AtRest();
                host.KillDriver();
                script.Wait(10);
                // A driver is missed only when there is work for it.
                _world.Harm.Changed();
                _world.Truth.Ended(host, resource);
                script.Wait(20);
                break;
            case ClusterAim.Locks:
                host.PowerOff("a fault");
                script.Wait(_random.Next(20));
                host.PowerOn();
                break;
            case ClusterAim.LongStarts:
                InterruptLongStart(host, resource);
                break;
            case ClusterAim.LongStops:
                // Enabling a resource again would have it probed, and that probe waits for the stop.
                _world.Moods.Set(host, resource, ResourceAction.Stop, AgentMood.Long);
                Evacuate(host, 3);
                _world.Moods.Mend();
                _world.Hosts.FirstOrDefault(one => one.Member.IsActing)?.KillCore();
                script.Wait(60);
                break;
            case ClusterAim.Replicas:
                Evacuate(host, 5);
                script.Wait(_random.Next(3));
                Evacuate(_world.Hosts.FirstOrDefault(one => one.Active.Contains(ClusterManifest.Promoted)) ?? host, 5);
                break;
            case ClusterAim.Changes:
                host.KillCore();
                script.Change(Kind.Resource, resource, one => one.Resource.Parameters["value"] = $"{_random.Next()}");
                break;
            case ClusterAim.Clocks:
                BootMonthsLater(host);
                break;
            case ClusterAim.Survivors:
                RunAloneInTurn(host, _world.Hosts.First(other => other != host));
                break;
        }
    }

    /// <summary>Forced, because the faults may have left a resource no other host.</summary>
    private void Evacuate(SimulatedHost host, int seconds)
    {
        script.Change(Kind.Node, host.Name, one => one.Node.Standby = true, force: true);
        script.Wait(seconds);
        script.Change(Kind.Node, host.Name, one => one.Node.Standby = false);
    }

    /// <summary>Disables and enables a resource, and returns while its start is still under way.</summary>
    private void RestartSlowly(string resource)
    {
        foreach (var host in _world.Hosts)
        {
            _world.Moods.Set(host, resource, ResourceAction.Start, AgentMood.Long);
        }

        script.Change(Kind.Resource, resource, one => one.Resource.TargetRole = TargetRole.Stopped, force: true);
        script.Wait(3);
        script.Change(Kind.Resource, resource, one => one.Resource.TargetRole = TargetRole.Started);
        script.Wait(3);
        _world.Moods.Mend();
    }

    private void InterruptLongStart(SimulatedHost host, string resource)
    {
        RestartSlowly(resource);
        var busy = _world.Hosts.FirstOrDefault(one => one.Programs.Of(resource) is not null) ?? host;
        Pick<Action>([busy.KillCore, () => busy.KillDriver(DriverKind.Agents)])();
        if (_random.Next(2) == 0)
        {
            Evacuate(busy, 20);
        }
        else
        {
            // The restart of a daemon is no reason to stop anything.
            _world.Harm.AtRest();
        }

        script.Wait(130);
        _world.Harm.Changed();
    }

    private void BootMonthsLater(SimulatedHost host)
    {
        Script.Break(host);
        script.LetDaysPass(_random.Next(60, 120));
        script.Wait(30);
        // Only one clock is ever wrong, as in all other worlds.
        if (host.Id == 1)
        {
            host.ClockOffset += TimeSpan.FromDays(_random.Next(-1000, 1000));
        }

        script.Repair(host);
    }

    private void RunAloneInTurn(SimulatedHost first, SimulatedHost second)
    {
        script.Settle();
        Script.Break(second);
        script.Wait(_random.Next(20));
        Script.Break(first);
        script.Repair(second);
        _world.Operator.ForgetAcknowledged();
        script.Recover(second);
        script.Wait(10 + _random.Next(10));
        script.Isolate(first);
        script.Repair(first);
        script.Wait(_random.Next(40));
        script.Heal();
    }

    private T Pick<T>(IReadOnlyList<T> items) => items[_random.Next(items.Count)];
}
