using Microkernel.Api.Planning;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.V1;
using Simulation.Checks;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Scenarios;

namespace Simulation.Cluster.Checks;

/// <summary>
/// Liveness: once the faults end, everything that can run runs within bounded time, once and where it belongs, and the
/// cluster comes to rest.
/// </summary>
internal sealed class Settling(ClusterWorld world)
{
    /// <summary>Nothing but recurring looks happens for so long.</summary>
    private const int RestMs = 20_000;

    public void Run(int limitMs)
    {
        var until = world.NowMs + limitMs;
        // The core that was asked may be gone before it is done.
        for (var round = 0; round < 3; round++)
        {
            world.RunUntil(world.NowMs + 15_000, null);
            Confirmations.ChooseBetweenRivals(new Script(world));
            world.Operator.SetRight();
        }

        world.Operator.KeepConfirmingStops();
        world.RunUntil(until, () => Objection() is null);
        SafetyOracle.Check(
            Objection() is null, "liveness", $"{limitMs / 1000} s after the last fault {Objection()}{Views()}");
    }

    /// <summary>What each leader believes of the nodes, and what it would do.</summary>
    private string Views() =>
        string.Concat(world.Hosts.Where(host => host.Core is { Raft.Status.IsQuorateLeader: true })
            .SelectMany(host => world.Hosts.Select(
                other => (Host: host, Other: other.Name, host.Core!.Snapshot, Peers: host.Core.Get<PeerTable>())))
            .Select(view => $"\n{view.Host.Name} of {view.Other}: {view.Snapshot.Members.GetValueOrDefault(view.Other)}"
                + $", reported {view.Snapshot.Reports.GetValueOrDefault(view.Other)}, heard {view.Peers.Find(view.Other)?.Change}"
                + $", shot {view.Snapshot.InFlightFencings.GetValueOrDefault(view.Other)}")
            .Concat(world.Hosts.Where(host => host.Core is { Raft.Status.IsQuorateLeader: true }).Select(host =>
                $"\n{host.Name} does {host.Core!.Get<TransitionPublisher>().Current} and plans {host.Core.Get<PlanQuery>().Read(new GetPlanRequest())}")));

    private string? Objection()
    {
        if (world.Hosts.FirstOrDefault(host => !host.IsWitness
            && !host.Active.Contains(ClusterManifest.Replica)) is { } without)
        {
            return $"{ClusterManifest.Replica} is not active on {without.Name}";
        }

        foreach (var resource in ClusterManifest.Once)
        {
            var places = world.Hosts.Where(host => host.Active.Contains(resource)).ToList();
            if (places.Count != 1)
            {
                return $"{resource} is active on {places.Count} hosts";
            }

            if (ClusterManifest.Below(resource)
                .FirstOrDefault(below => !places[0].Active.Contains(below)) is { } missing)
            {
                return $"{resource} runs without {missing}";
            }
        }

        if (world.Hosts.FirstOrDefault(host => !host.HasPower) is { } off)
        {
            return $"{off.Name} is off";
        }

        if (world.SharesLocks && world.Hosts.FirstOrDefault(host => !host.Locks.IsShared) is { } waiting)
        {
            return $"{waiting.Name} does not share its disk with all others";
        }

        return world.NowMs - world.Truth.LastOrderMs < RestMs ? "the cluster still gives orders" : null;
    }
}
