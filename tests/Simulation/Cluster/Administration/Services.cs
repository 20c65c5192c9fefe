using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;
using Simulation.Cluster.Hosts;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Simulation.Cluster.Administration;

/// <summary>One service on one host.</summary>
/// <param name="Instance">The name that its agent was given.</param>
/// <param name="Id">What its parameter or its file said; an agent that is told another does not see it.</param>
internal sealed record Copy(SimulatedHost Host, int Boot, string Instance, string Id)
{
    public bool IsPromoted { get; set; }

    /// <summary>Started by hand, or before a restore, and not shown to the cluster since.</summary>
    public bool IsUnseen { get; set; }

    public override string ToString() => $"{Instance}({Id}) on {Host.Name}";
}

/// <summary>
/// What is really active in an administered world, checked with each change against what is declared.
/// </summary>
internal sealed class Services(ClusterWorld world)
{
    private readonly List<Copy> _copies = [];

    /// <summary>
    /// The most that any declaration has allowed of each resource: an action may follow an earlier one.
    /// </summary>
    private readonly Dictionary<string, (int Active, int Promoted)> _allowed = [];

    /// <summary>Where the cluster was told at some time not to look for a resource, or for any ("").</summary>
    private readonly HashSet<(string Node, string Resource)> _unwatched = [];

    public IEnumerable<Copy> Copies => _copies.Where(copy => copy.Host.HasPower && copy.Host.Boots == copy.Boot);

    /// <summary>What agents have stopped.</summary>
    public List<Copy> Stopped { get; } = [];

    /// <summary>
    /// Whether each id is one thing, like a disk, that an agent finds under any name. Otherwise the name is part of
    /// the service, like that of a pid file.
    /// </summary>
    public bool AreThings { get; set; }

    public Copy? Find(SimulatedHost host, string instance, string id) =>
        Copies.FirstOrDefault(copy => copy.Host == host && copy.Id == id && (AreThings || copy.Instance == instance));

    /// <summary>Learns the exceptions that a configuration makes.</summary>
    public void Declared(ClusterSnapshot snapshot)
    {
        foreach (var resource in snapshot.OfKind(Kind.Resource))
        {
            var clone = snapshot.CloneOf(resource.Name());
            var active = clone is not { GloballyUnique: false } ? 1 : clone.HasMax ? (int)clone.Max : int.MaxValue;
            var promoted = clone?.Promotable is { HasMax: true } roles ? (int)roles.Max : 1;
            var before = _allowed.GetValueOrDefault(resource.InstanceName());
            _allowed[resource.InstanceName()] = resource.Resource.Requires is Requires.Quorum or Requires.Nothing
                ? (int.MaxValue, int.MaxValue)
                : (Math.Max(before.Active, active), Math.Max(before.Promoted, promoted));
            _unwatched.UnionWith(world.Hosts.Where(host => snapshot.NotProbedOn(host.Name).Contains(resource.Name()))
                .Select(host => (host.Name, resource.InstanceName())));
        }
        if (!snapshot.Cluster.FencingEnabled || !snapshot.Cluster.StartupFencing)
        {
            _unwatched.UnionWith(world.Hosts.Select(host => (host.Name, "")));
        }
    }

    public Copy Start(SimulatedHost host, string instance, string id)
    {
        if (Find(host, instance, id) is { } running)
        {
            return running;
        }
        var copy = new Copy(host, host.Boots, instance, id);
        _copies.Add(copy);
        world.Tell(host.Name, $"{copy} is active");
        Check(copy, other => AreThings || other.Instance == instance, AllowedOf(copy).Active, "active");
        return copy;
    }

    public void Promote(Copy copy)
    {
        copy.IsPromoted = true;
        world.Tell(copy.Host.Name, $"{copy} is promoted");
        Check(copy, other => other.IsPromoted, AllowedOf(copy).Promoted, "promoted");
    }

    public void End(Copy copy)
    {
        _copies.Remove(copy);
        world.Tell(copy.Host.Name, $"{copy} ends");
    }

    private static string ResourceOf(Copy copy) => InstanceNames.ResourceOf(copy.Instance);

    private (int Active, int Promoted) AllowedOf(Copy copy) => _allowed.GetValueOrDefault(ResourceOf(copy), (1, 1));

    private void Check(Copy added, Func<Copy, bool> counts, int allowed, string role)
    {
        var same = Copies.Where(copy => (AreThings || ResourceOf(copy) == ResourceOf(added))
            && copy.Id == added.Id && counts(copy) && !IsHidden(copy)).ToList();
        world.Check(same.Count <= allowed, "nothing runs twice", $"{string.Join(" and ", same)} are {role}");
    }

    private bool IsHidden(Copy copy) =>
        copy.IsUnseen && _unwatched.Overlaps([(copy.Host.Name, ""), (copy.Host.Name, ResourceOf(copy))]);
}
