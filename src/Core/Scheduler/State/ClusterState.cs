using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;

namespace Microkernel.Scheduling.State;

/// <summary>The current state of nodes and resources, derived from observations, failures and the time.</summary>
internal sealed class ClusterState(SchedulerInput input, Node[] nodes)
{
    private readonly Dictionary<string, NodeEquivalence> _equivalences = [];

    public SchedulerInput Input => input;

    public ClusterSpec Cluster => input.Configuration.Spec;

    /// <summary>Gets the nodes by number, then by name.</summary>
    public Node[] Nodes => nodes;

    /// <summary>Gets the declared resources in the configuration's order, then the orphans.</summary>
    public List<Resource> Resources { get; } = [];

    public List<Instance> Instances { get; } = [];

    public List<Notice> Notices { get; } = [];

    /// <summary>Gets or sets whether every node is leaving.</summary>
    public bool IsStopping { get; set; }

    /// <summary>Gets the failed stops for which a node may be fenced, if that gains something.</summary>
    public List<(Instance Instance, int Node)> FailedStops { get; } = [];

    /// <summary>Gets or sets the nodes that answer and are not fenced.</summary>
    public NodeSet Reachable { get; set; }

    /// <summary>Gets or sets the nodes on which something may be stopped.</summary>
    public NodeSet Controllable { get; set; }

    /// <summary>Gets or sets the nodes on which something may be placed.</summary>
    public NodeSet Usable { get; set; }

    /// <summary>Gets or sets the nodes that the plan fences.</summary>
    public NodeSet Fenced { get; set; }

    /// <summary>Gets or sets the nodes that neither answer nor are fenced.</summary>
    public NodeSet Unreachable { get; set; }

    /// <summary>Gets or sets the names of the capacities that nodes offer, such as memory.</summary>
    public string[] Capacities { get; set; } = [];

    public DateTimeOffset? RecheckAt { get; private set; }

    /// <summary>Gets whether this partition may act as the cluster.</summary>
    public bool MayAct => input.Quorate || input.Configuration.Cluster.NoQuorumPolicy == NoQuorumPolicy.Ignore;

    public Resource this[DeclaredResource declared] => Resources[declared.Index];

    /// <summary>Returns the instances of a resource that a constraint ties to an instance: all, but within a globally
    /// unique group the one of the same number.</summary>
    public ReadOnlySpan<Instance> TiedTo(Instance instance, DeclaredResource other) =>
        instance.Resource.IsUnique && other.TopLevel == instance.Declared.TopLevel
            ? this[other].Instances.AsSpan(instance.Number, 1) : this[other].Instances;

    /// <summary>Returns the instances of a resource, or the one of that name, declared or not.</summary>
    public IEnumerable<Instance> InstancesOf(string name) =>
        input.Configuration.ByName.TryGetValue(name, out var declared)
            ? this[declared].Instances : Instances.Where(instance => instance.Name == name);

    public Node? NodeNamed(string? name) => Array.Find(nodes, node => node.Name == name);

    public NodeSet Where(Func<Node, bool> holds)
    {
        var found = NodeSet.None;
        foreach (var node in nodes)
        {
            if (holds(node))
            {
                found |= NodeSet.Of(node.Index);
            }
        }

        return found;
    }

    public string NamesOf(NodeSet some) => string.Join(", ", some.Each().Select(node => nodes[node].Name));

    /// <summary>Returns a node's amount of a capacity. A node that declares none is never full.</summary>
    public long CapacityOf(int node, int capacity) =>
        nodes[node].Seen.Capacity.TryGetValue(Capacities[capacity], out var has) ? has : long.MaxValue / 2;

    public NodeEquivalence EquivalenceOf(Colocation colocation)
    {
        var name = colocation.Attribute;
        if (name.Length == 0)
        {
            return NodeEquivalence.SameNode;
        }

        if (!_equivalences.TryGetValue(name, out var equivalence))
        {
            equivalence = new NodeEquivalence([.. nodes.Select(node => Where(other =>
                string.Equals(other.Attribute(name), node.Attribute(name), StringComparison.OrdinalIgnoreCase)))]);
            _equivalences[name] = equivalence;
        }

        return equivalence;
    }

    /// <summary>Returns whether a time is in the future, and if so asks for a new plan at that time.</summary>
    public bool IsAhead(DateTimeOffset? time)
    {
        if (time is not { } at || at <= input.Time)
        {
            return false;
        }

        if (RecheckAt is null || at < RecheckAt)
        {
            RecheckAt = at;
        }

        return true;
    }
}
