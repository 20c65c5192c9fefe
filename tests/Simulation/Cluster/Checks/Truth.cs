using Simulation.Cluster.Hosts;

namespace Simulation.Cluster.Checks;

/// <summary>What is really active where. It is checked with each change, whatever the cluster believes.</summary>
internal sealed class Truth(ClusterWorld world)
{
    /// <summary>Resources that ended by themselves since their last start: what stands on them could not be stopped before.</summary>
    private readonly HashSet<string> _ended = [];

    /// <summary>What hosts ran when they lost their power, for as long as the cluster cannot know that they did.</summary>
    private readonly List<(SimulatedHost Host, string Resource)> _unproven = [];

    /// <summary>When an agent was last asked for more than a recurring look.</summary>
    public long LastOrderMs { get; private set; }

    public ReplicatedData Data { get; } = new(world);

    public void Ordered() => LastOrderMs = world.NowMs;

    public void PoweredOff(SimulatedHost host)
    {
        _unproven.AddRange(host.Active.Intersect(ClusterManifest.Once).Select(resource => (host, resource)));
        host.Active.Clear();
        Data.Write();
    }

    /// <summary>A fence device has verified a host off, or its core is there to say that it has booted.</summary>
    public void Proven(SimulatedHost host) => _unproven.RemoveAll(lost => lost.Host == host);

    public void Started(SimulatedHost host, string resource)
    {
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
        var silent = _unproven.Find(lost => lost.Resource == resource).Host;
        world.Check(silent is null, "silence is not death", $"{resource} starts on {host.Name} before {silent!.Name} was proven off");
        var missing = ClusterManifest.Below(resource).Where(below => !host.Active.Contains(below) && !_ended.Contains(below)).ToList();
        world.Check(
            missing.Count == 0, "order and colocation", $"{resource} starts on {host.Name} without {string.Join(", ", missing)}");
        Data.Write();
    }

    public void Stopped(SimulatedHost host, string resource)
    {
        if (!host.Active.Remove(resource))
        {
            return;
        }

        world.Tell(host.Name, $"{resource} is stopped");
        var standing = ClusterManifest.Above(resource).Where(host.Active.Contains).ToList();
        world.Check(
            standing.Count == 0, "a stop under nothing that stands on it",
            $"{resource} is stopped on {host.Name} under {string.Join(", ", standing)}");
        Data.Write();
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
        Data.Write();
    }
}
