using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Drill;

/// <summary>A snapshot of the cluster for one drill.</summary>
/// <param name="Status">How it stands.</param>
/// <param name="Objects">What is declared, or supposed; a supposed object has no revision.</param>
/// <param name="Voters">Nodes that vote; none where an external etcd decides.</param>
internal sealed record DrillSnapshot(
    GetStatusResponse Status, IReadOnlyList<Object> Objects, IReadOnlyList<string> Voters)
{
    /// <summary>
    /// Annotation of a Resource or Group: what the drill leaves out, with commas. "all", "agent", "service", or
    /// the names of parameters and dependencies.
    /// </summary>
    public const string Ignore = "drill/ignore";

    private const int FencersMax = 7;

    private readonly Dictionary<(Object.SpecOneofCase, string), Object> _objects = Objects.ToDictionary(
        one => (one.SpecCase, one.Name()));
    private readonly Dictionary<string, ResourceStatus> _resources = Status.Resources.DistinctBy(one => one.Name)
        .ToDictionary(one => one.Name);

    private readonly ILookup<string, Object> _groups =
        (from one in Objects where one.Group is not null from member in one.Group.Members select (member, one))
            .ToLookup(p => p.member, p => p.one);

    private readonly ILookup<string, string> _dependencies = ResourceDependencies.Of(
        Objects.Where(one => one.Group is not null), Objects.Select(one => one.Order).OfType<OrderSpec>());

    /// <summary>Where resources are known to have run.</summary>
    public IReadOnlyList<DrillProof> Proofs { get; init; } = [];

    public EffectiveCluster Cluster { get; } = EffectiveCluster.Of(
        Objects.FirstOrDefault(one => one.Cluster is not null)?.Cluster);

    /// <summary>The nodes that can be lost, and those that are left then.</summary>
    public IReadOnlyList<NodeStatus> Online { get; } =
        [.. Status.Nodes.Where(node => node.IsPresent())];

    /// <summary>
    /// The online nodes that may come to fence. In a large cluster those are the voters, as only they lead; each node
    /// asking each device about each other one would be a load of its own.
    /// </summary>
    public IReadOnlyList<NodeStatus> Fencers => field ??=
        [.. Online.Intersect(Online.OrderBy(node => !node.Leader && !Voters.Contains(node.Name)).Take(FencersMax))];

    public Object? Find(Object.SpecOneofCase kind, string name) => _objects.GetValueOrDefault((kind, name));

    public Object? Resource(string name) => Find(Object.SpecOneofCase.Resource, name);

    public NodeSpec Node(string name) => Find(Object.SpecOneofCase.Node, name)?.Node ?? new NodeSpec();

    /// <summary>The name of a resource's group, or its own where it is in none.</summary>
    public string WholeOf(string resource) => _groups[resource].FirstOrDefault()?.Name() ?? resource;

    public InstanceStatus? InstanceOn(string resource, string node) =>
        _resources.GetValueOrDefault(resource)?.Instances.FirstOrDefault(one => one.Node == node
            && one.State == RunState.Started);

    /// <summary>The levels of a node, the lowest first.</summary>
    public IEnumerable<Object> LevelsOf(string node) =>
        Objects.Where(one => one.FencingLevel?.Node == node).OrderBy(one => one.FencingLevel.Level);

    /// <summary>Some resources, and all that are grouped with them, colocated with them or start after them.</summary>
    public HashSet<string> WithFollowers(IEnumerable<string> resources)
    {
        var next = new Queue<string>(resources.Select(WholeOf));
        if (next.Count == 0)
        {
            return [];
        }

        var followers = Objects.Where(one => one.Colocation?.Score > 0)
            .SelectMany(one => ConstraintPairs.Of(one.Colocation))
            .Concat(_dependencies.SelectMany(needs => needs, (needs, with) => (Resource: needs.Key, With: with)))
            .ToLookup(pair => WholeOf(pair.With), pair => WholeOf(pair.Resource));
        var seen = next.ToHashSet();
        while (next.TryDequeue(out var name))
        {
            foreach (var follower in followers[name].Where(seen.Add))
            {
                next.Enqueue(follower);
            }
        }

        return [.. Objects.Where(one => one.Resource is not null).Select(one => one.Name())
            .Where(name => seen.Contains(WholeOf(name)))];
    }

    /// <summary>The values of an annotation of a resource's group and of the resource.</summary>
    public IEnumerable<string> Annotations(string resource, string key) => _groups[resource].Append(Resource(resource))
        .Select(one => one?.Metadata.Annotations.GetValueOrDefault(key)).OfType<string>();

    public IEnumerable<string> Ignored(string resource) => Annotations(resource, Ignore)
        .SelectMany(words => words.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries));

    public bool Ignores(string resource, string part) =>
        Ignored(resource).Any(word => word == "all" || PathNames.IsBelow(part, word));

    /// <summary>
    /// The resources that would start, or be promoted, on a node before this one: what they provide is not there yet.
    /// </summary>
    public List<Object> Before(string resource, string node)
    {
        var (seen, next) = (new HashSet<string> { resource }, new Queue<string>([resource]));
        while (next.TryDequeue(out var dependent))
        {
            foreach (var dependency in _dependencies[dependent].Where(seen.Add))
            {
                next.Enqueue(dependency);
            }
        }

        return
        [
            .. seen.Where(name => name != resource && InstanceOn(name, node) is var there &&
                    (there is null || (!there.Promoted && _resources[name].Instances.Any(one => one.Promoted))))
                .Select(Resource).OfType<Object>(),
        ];
    }
}
