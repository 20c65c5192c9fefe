using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;

namespace Simulation.Cluster.Checks;

/// <summary>
/// Which copies of the replicated disk have all that was written. The promoted instance writes all the time.
/// </summary>
internal sealed class ReplicatedData(ClusterWorld world)
{
    /// <summary>For each copy that is behind, who wrote what it lacks.</summary>
    private readonly Dictionary<SimulatedHost, string> _missed = [];

    public bool IsCurrent(SimulatedHost host) => !_missed.ContainsKey(host);

    /// <summary>Called with each change of what is active.</summary>
    public void Write()
    {
        if (!world.Has(Hazards.StaleData)
            || world.Hosts.FirstOrDefault(host => host.Active.Contains(ClusterManifest.Promoted)) is not { } writer)
        {
            return;
        }

        world.Check(
            IsCurrent(writer), "nothing acknowledged is lost",
            $"{writer.Name} is promoted without what {_missed[writer]} wrote");
        foreach (var host in world.Hosts.Where(host => !host.Active.Contains(ClusterManifest.Replica)))
        {
            _missed.TryAdd(host, writer.Name);
        }
    }

    /// <summary>Lets an active copy catch up, sooner or later, where a current one is active too.</summary>
    public void Synchronize(SimulatedHost host)
    {
        if (!IsCurrent(host)
            && world.Hosts.Any(other => IsCurrent(other) && other.Active.Contains(ClusterManifest.Replica))
            && world.HazardRandom.Next(2) == 0)
        {
            _missed.Remove(host);
            world.Tell(host.Name, "its replica has caught up");
        }
    }
}
