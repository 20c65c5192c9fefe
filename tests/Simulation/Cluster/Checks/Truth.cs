using Simulation.Cluster.Hosts;

namespace Simulation.Cluster.Checks;

/// <summary>What is really active where. It is checked with each change, whatever the cluster believes.</summary>
internal sealed class Truth(ClusterWorld world)
{
    /// <summary>Resources that ended by themselves since their last start: what stands on them could not be stopped before.</summary>
    private readonly HashSet<string> _ended = [];

    /// <summary>When an action last changed something.</summary>
    public long LastChangeMs { get; private set; }

    public void Started(SimulatedHost host, string resource)
    {
        LastChangeMs = world.NowMs;
        _ended.Remove(resource);
        if (host.Active.Contains(resource))
        {
            return;
        }

        host.Active.Add(resource);
        world.Tell(host.Name, $"{resource} is active");
        world.Check(!host.IsWitness, "a witness runs nothing", $"{resource} starts on {host.Name}");
        var others = world.Hosts.Where(other => other != host && other.Active.Contains(resource) && resource != ClusterManifest.Replica)
            .Select(other => other.Name).ToList();
        world.Check(
            others.Count == 0, "nothing runs twice", $"{resource} is active on {host.Name} and on {string.Join(", ", others)}");
        var missing = ClusterManifest.Below(resource).Where(below => !host.Active.Contains(below) && !_ended.Contains(below)).ToList();
        world.Check(
            missing.Count == 0, "order and colocation", $"{resource} starts on {host.Name} without {string.Join(", ", missing)}");
    }

    public void Stopped(SimulatedHost host, string resource)
    {
        LastChangeMs = world.NowMs;
        if (!host.Active.Remove(resource))
        {
            return;
        }

        world.Tell(host.Name, $"{resource} is stopped");
        var standing = ClusterManifest.Above(resource).Where(host.Active.Contains).ToList();
        world.Check(
            standing.Count == 0, "a stop under nothing that stands on it",
            $"{resource} is stopped on {host.Name} under {string.Join(", ", standing)}");
    }

    /// <summary>A resource ends by itself, and its role with it.</summary>
    public void Ended(SimulatedHost host, string resource)
    {
        if (resource == ClusterManifest.Replica && host.Active.Contains(ClusterManifest.Promoted))
        {
            Ended(host, ClusterManifest.Promoted);
        }

        host.Active.Remove(resource);
        _ended.Add(resource);
        world.Tell(host.Name, $"{resource} ends by itself");
    }
}
