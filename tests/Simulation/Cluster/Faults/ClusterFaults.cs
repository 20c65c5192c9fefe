using Microkernel.Driver.V1;
using Microkernel.Kernel.Heartbeat;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Simulation.Cluster.Hosts;
using Simulation.Cluster.Scenarios;

namespace Simulation.Cluster.Faults;

/// <summary>Draws from the seed what goes wrong, and when.</summary>
internal sealed class ClusterFaults(ClusterWorld world)
{
    private readonly Random _random = world.Random;
    private readonly int _pauseMsMax = 1000 + world.Random.Next(15_000);
    private bool _hasEnded;

    public void Begin()
    {
        world.Moods.TroublePercent = _random.Next(3) == 0 ? _random.Next(10) : 0;
        Repeat(_random, _pauseMsMax, Act);
        if (world.Has(Hazards.SlowAgents))
        {
            world.Moods.LongPercent = 20;
            Repeat(world.HazardRandom, 20_000, host => Spoil(host, world.HazardRandom, () => AgentMood.Stuck));
        }

        if (world.Has(Hazards.SeparateDrivers))
        {
            Repeat(world.HazardRandom, 20_000, host => host.IdleDrivers());
        }

        if (world.Has(Hazards.Lies))
        {
            Repeat(world.HazardRandom, 6000, Lie);
        }

        if (world.Has(Hazards.LostPidFiles))
        {
            Repeat(world.HazardRandom, 20_000, LosePidFile);
        }

        if (world.Has(Hazards.AllToBeFenced))
        {
            world.Harm.ExcuseAll();
            world.Events.Plan(5000, world.Operator.FenceAll);
        }

        if (world.Has(Hazards.Certificates))
        {
            var badClock = world.Hosts[world.HazardRandom.Next(world.Hosts.Count)];
            Repeat(world.HazardRandom, 25_000, _ => TroubleCertificates(badClock));
        }

        if (world.Has(Hazards.Confirmations))
        {
            Repeat(world.HazardRandom, 25_000, CutPower);
            Repeat(world.HazardRandom, 5000, new Confirmations(world).Consider);
        }

        if (world.Hosts.Count > ClusterSize.VotersMax)
        {
            Repeat(world.HazardRandom, 60_000, TroubleSeveral);
        }

        if (world.HasArbiter)
        {
            Repeat(world.HazardRandom, 40_000, TroubleArbiter);
        }

        if (world.Has(Hazards.PowerStrip))
        {
            Repeat(world.HazardRandom, 180_000, _ => FailStrip());
        }
    }

    /// <summary>Repairs all; who has no power gets it back, again and again.</summary>
    public void End()
    {
        _hasEnded = true;
        world.Consensus.Network.HealAll();
        world.Moods.Mend();
        MendArbiter();
        foreach (var host in world.Hosts)
        {
            host.Slow(0);
            host.Missing.Clear();
            host.Member.Disk.IsFull = false;
        }

        KeepPowered();
    }

    private void KeepPowered()
    {
        foreach (var host in world.Hosts)
        {
            host.PowerOn();
        }

        world.Events.Plan(10_000, KeepPowered);
    }

    private void Repeat(Random random, int pauseMsMax, Action<SimulatedHost> fault) =>
        world.Events.Plan(random.Next(pauseMsMax), () =>
        {
            if (!_hasEnded)
            {
                Repeat(random, pauseMsMax, fault);
                fault(world.Hosts[random.Next(world.Hosts.Count)]);
            }
        });

    private void Act(SimulatedHost host)
    {
        var fault = _random.Next(20);
        // A clock that is set, a resource that ends, a fence device that fails, a swap and an operator harm no host.
        if (fault is not (8 or 9 or 10 or 11 or 13 or 14 or 19))
        {
            world.Harm.Troubled(host);
        }

        switch (fault)
        {
            case 0 or 1:
                CutPower(host);
                break;
            case 2:
                host.KillCore();
                break;
            case 3:
                host.KillDriver();
                break;
            case 4 or 5:
                Cut(host, isOneWay: _random.Next(3) == 0);
                break;
            case 6:
                host.Pause(_random.Next(6000));
                break;
            case 7:
                host.Slow(20 + _random.Next(200));
                Later(() => host.Slow(0));
                break;
            case 8:
                host.ClockOffset += TimeSpan.FromMilliseconds(_random.Next(-7_200_000, 7_200_000));
                world.Tell(host.Name, $"its clock is {host.ClockOffset} off");
                break;
            case 9 or 10:
                Spoil(host, _random, () => (AgentMood)(1 + _random.Next(3)));
                break;
            case 11 when host.Active.Count > 0:
                world.Truth.Ended(host, host.Active[_random.Next(host.Active.Count)]);
                break;
            case 12:
                Remove(host, "model:" + Resource(_random));
                break;
            case 13:
                world.Moods.Power = (PowerMood)(1 + _random.Next(3));
                world.Tell("power", $"{world.Moods.Power}");
                Later(() => world.Moods.Power = PowerMood.Well);
                break;
            case 14:
                host.UpgradeDriver();
                break;
            case 15:
                Fill(host);
                break;
            case 16:
                world.Operator.ShutDown(host);
                break;
            case 17 when world.SharesLocks:
                host.TroubleLocks();
                break;
            case 18:
                RollOut();
                break;
            default:
                world.Operator.Act();
                break;
        }
    }

    private void CutPower(SimulatedHost host)
    {
        host.PowerOff("a fault");
        Later(host.PowerOn);
    }

    /// <summary>What only a cluster with more nodes than voters can meet.</summary>
    private void TroubleSeveral(SimulatedHost host)
    {
        var random = world.HazardRandom;
        var share = random.Next(20, 60);
        List<SimulatedHost> some = random.Next(3) switch
        {
            0 => [.. world.Hosts.Where(other => host.Core?.Raft.Status.Voters.Contains(other.Id) == true)
                .OrderBy(_ => random.Next()).Take(random.Next(1, 6))],
            1 when host.Core is { } core => [host, .. world.Hosts.Where(
                other => HeartbeatTopology.ObserversOf(core.Snapshot, host.Name).Contains(other.Name))],
            _ => [.. world.Hosts.Where(_ => random.Next(100) < share)],
        };
        if (random.Next(2) == 0)
        {
            new Script(world).Partition(some);
            Later(world.Consensus.Network.HealAll);
            return;
        }

        foreach (var victim in some)
        {
            world.Harm.Troubled(victim);
            world.Events.Plan(random.Next(2) * random.Next(2000), () => CutPower(victim));
        }
    }

    private void TroubleArbiter(SimulatedHost host)
    {
        var random = world.HazardRandom;
        switch (random.Next(6))
        {
            case 0:
                world.Tell(host.Name, "does not reach the arbiter");
                world.Arbiter.CutOff.Add(host);
                Later(MendArbiter);
                break;
            case 1:
                world.Arbiter.DelayMsMax = 500 + random.Next(8000);
                world.Tell("arbiter", $"takes up to {world.Arbiter.DelayMsMax} ms");
                Later(MendArbiter);
                break;
            case 2:
                world.Tell("arbiter", "loses its record");
                world.Arbiter.Record = Google.Protobuf.ByteString.Empty;
                break;
            default:
                // Only the arbiter helps, for long enough that it must.
                world.Harm.Troubled(host);
                world.Moods.Power = PowerMood.Hangs;
                world.Events.Plan(60_000, () => world.Moods.Power = PowerMood.Well);
                var victims = random.Next(3) == 0 ? world.Hosts : [host];
                foreach (var victim in victims.Where(_ => random.Next(4) > 0))
                {
                    victim.PowerOff("it loses its power with its board");
                    world.Events.Plan(random.Next(60_000), victim.PowerOn);
                }

                if (host.HasPower)
                {
                    Cut(host, isOneWay: false, lastsMs: random.Next(90_000));
                }

                break;
        }
    }

    private void MendArbiter()
    {
        world.Arbiter.CutOff.Clear();
        world.Arbiter.DelayMsMax = 20;
    }

    private void TroubleCertificates(SimulatedHost badClock)
    {
        var random = world.HazardRandom;
        switch (random.Next(4))
        {
            case 0:
                var right = world.Hosts.First(host => host != badClock).ClockOffset;
                badClock.ClockOffset = right + TimeSpan.FromDays(random.Next(2) * random.Next(-1000, 1000));
                world.Tell(badClock.Name, $"its clock is {badClock.ClockOffset - right} off");
                break;
            case 1:
                world.Operator.RotateAuthority();
                break;
            default:
                new Script(world).LetDaysPass(random.Next(20, 100));
                break;
        }
    }

    /// <summary>A new version comes to one host after the other, while the cluster works.</summary>
    private void RollOut()
    {
        world.Tell("operator", "upgrades one host after the other");
        var wait = 0;
        foreach (var host in world.Hosts)
        {
            world.Events.Plan(wait, () =>
            {
                world.Harm.Troubled(host);
                host.UpgradeDriver();
                host.KillCore();
            });
            wait += 1000 + _random.Next(15_000);
        }
    }

    private void Later(Action action) => world.Events.Plan(1000 + _random.Next(30_000), action);

    private static string Resource(Random random) =>
        ClusterManifest.Resources[random.Next(ClusterManifest.Resources.Count)];

    private void Cut(SimulatedHost host, bool isOneWay, int? lastsMs = null)
    {
        world.Tell(host.Name, isOneWay ? "is not heard by the others" : "is cut from the others");
        foreach (var other in world.Hosts.Where(other => other != host))
        {
            world.Consensus.Network.Cut(host.Id, other.Id);
            if (!isOneWay)
            {
                world.Consensus.Network.Cut(other.Id, host.Id);
            }
        }

        // The cuts of all others leave a host alone too.
        foreach (var alone in world.Hosts.Where(one => world.Hosts.All(other =>
            other == one || !other.HasPower || world.Consensus.Network.IsCut(other.Id, one.Id))))
        {
            world.Harm.Troubled(alone);
        }

        world.Events.Plan(lastsMs ?? 1000 + _random.Next(30_000), () =>
        {
            world.Tell(host.Name, "reaches the others again");
            foreach (var other in world.Hosts)
            {
                world.Consensus.Network.Heal(host.Id, other.Id);
                world.Consensus.Network.Heal(other.Id, host.Id);
            }
        });
    }

    /// <summary>Nothing can be written until there is room again.</summary>
    private void Fill(SimulatedHost host)
    {
        world.Tell(host.Name, "its disk is full");
        host.Member.Disk.IsFull = true;
        Later(() => host.Member.Disk.IsFull = false);
    }

    /// <summary>Two hosts and the fence device lose their power together.</summary>
    private void FailStrip()
    {
        world.Moods.Power = PowerMood.Hangs;
        Later(() => world.Moods.Power = PowerMood.Well);
        foreach (var host in world.Hosts[0].Outlet)
        {
            host.PowerOff("its power strip fails");
            Later(host.PowerOn);
        }
    }

    private void Lie(SimulatedHost host) => Spoil(host, world.HazardRandom, () => AgentMood.Lies);

    private void LosePidFile(SimulatedHost host)
    {
        var resource = Resource(world.HazardRandom);
        world.Tell(host.Name, $"the next stop of {resource} loses its pid file");
        world.Moods.Set(host, resource, ResourceAction.Stop, AgentMood.LosesPidFile);
    }

    private void Spoil(SimulatedHost host, Random random, Func<AgentMood> draw)
    {
        ResourceAction[] actions = [ResourceAction.Start, ResourceAction.Stop, ResourceAction.Monitor];
        var resource = Resource(random);
        if (resource == ClusterManifest.Replica)
        {
            actions = [.. actions, ResourceAction.Promote, ResourceAction.Demote];
        }

        var action = actions[random.Next(actions.Length)];
        var mood = draw();
        world.Tell(host.Name, $"the next {action} of {resource}: {mood}");
        world.Moods.Set(host, resource, action, mood);
    }

    private void Remove(SimulatedHost host, string agent)
    {
        world.Tell(host.Name, $"{agent} is removed");
        host.Missing.Add(agent);
        Later(() => host.Missing.Remove(agent));
    }
}
