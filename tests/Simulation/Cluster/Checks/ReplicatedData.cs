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

    /// <summary>The copies that are marked as outdated on their disks.</summary>
    private readonly HashSet<SimulatedHost> _outdated = [];

    /// <summary>Whether the link that replicates is dead. The writes then wait.</summary>
    public bool IsLinkDead { get; set; }

    /// <summary>Whether DRBD lets a copy be promoted.</summary>
    public bool MayBePromoted(SimulatedHost host) => IsCurrent(host) && !IsOutdated(host);

    public bool IsOutdated(SimulatedHost host) => _outdated.Contains(host);

    /// <summary>Marks a copy, unless it is promoted or connected; returns whether it is marked.</summary>
    public bool Outdate(SimulatedHost host)
    {
        if (IsLinkDead && !host.Active.Contains(ClusterManifest.Promoted))
        {
            _outdated.Add(host);
        }

        return IsOutdated(host);
    }

    /// <summary>Resumes the writes of a primary, which no longer reach its peer.</summary>
    public void WriteAlone(SimulatedHost writer, SimulatedHost peer) => _missed.TryAdd(peer, writer.Name);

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
        if (!MayBePromoted(host) && !IsLinkDead
            && world.Hosts.Any(other => MayBePromoted(other) && other.Active.Contains(ClusterManifest.Replica))
            && world.HazardRandom.Next(2) == 0)
        {
            _missed.Remove(host);
            _outdated.Remove(host);
            world.Tell(host.Name, "its replica has caught up");
        }
    }
}
