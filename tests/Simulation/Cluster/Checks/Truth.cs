using Simulation.Cluster.Hosts;

namespace Simulation.Cluster.Checks;

/// <summary>What is really active where. It is checked with each change, whatever the cluster believes.</summary>
internal sealed class Truth(ClusterWorld world)
{
    /// <summary>
    /// Resources that ended by themselves since their last start: what depends on them could not be stopped before.
    /// </summary>
    private readonly HashSet<string> _ended = [];

    /// <summary>
    /// What hosts ran when they lost their power, for as long as the cluster cannot know that they did.
    /// </summary>
    private readonly List<(SimulatedHost Host, string Resource)> _unproven = [];

    /// <summary>When an agent was last asked for more than a recurring look.</summary>
    public long LastOrderMs { get; private set; }

    public ReplicatedData Data { get; } = new(world);

    public void Ordered() => LastOrderMs = world.NowMs;

    public void PoweredOff(SimulatedHost host)
    {
        world.Harm.Troubled(host);
        _unproven.AddRange(host.Active.Intersect(ClusterManifest.Once).Where(_ => host.HasStorage)
            .Select(resource => (host, resource)));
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
        if (!host.HasStorage)
        {
            return;
        }

        CheckOnce(host, resource);
        var silent = _unproven.Find(lost => lost.Resource == resource).Host;
        world.Check(
            silent is null, "silence is not death",
            $"{resource} starts on {host.Name} before {silent!.Name} was proven off");
        var missing = ClusterManifest.Below(resource)
            .Where(below => !host.Active.Contains(below) && !_ended.Contains(below)).ToList();
        world.Check(
            missing.Count == 0, "order and colocation",
            $"{resource} starts on {host.Name} without {string.Join(", ", missing)}");
        Data.Write();
    }

    public void Stopped(SimulatedHost host, string resource)
    {
        if (!host.Active.Remove(resource))
        {
            return;
        }

        world.Tell(host.Name, $"{resource} is stopped");
        world.Harm.Stopped(host, resource);
        var standing = ClusterManifest.Above(resource)
            .Where(above => host.Active.Contains(above) && host.HasStorage).ToList();
        world.Check(
            standing.Count == 0, "a stop under nothing that stands on it",
            $"{resource} is stopped on {host.Name} under {string.Join(", ", standing)}");
        Data.Write();
    }

    /// <summary>What a host runs can write again.</summary>
    public void LetIn(SimulatedHost host)
    {
        host.HasStorage = true;
        host.Active.ForEach(resource => CheckOnce(host, resource));
    }

    /// <summary>A resource leaves a host alive, or is moved by hand.</summary>
    public void Moved(SimulatedHost from, SimulatedHost to, string resource)
    {
        from.Active.Remove(resource);
        world.Tell(from.Name, $"{resource} moves to {to.Name}");
        to.StartedWith[resource] = from.StartedWith[resource];
        Started(to, resource);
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
        world.Harm.Changed();
        Data.Write();
    }

    private void CheckOnce(SimulatedHost host, string resource)
    {
        var others = world.Hosts.Where(other => other != host && other.HasStorage && other.Active.Contains(resource))
            .Select(other => other.Name).ToList();
        world.Check(
            others.Count == 0 || resource == ClusterManifest.Replica, "nothing runs twice",
            $"{resource} is active on {host.Name} and on {string.Join(", ", others)}");
    }
}
