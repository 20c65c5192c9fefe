using Microkernel.Model;
using Microkernel.Scheduling;
using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Observation;
using Microkernel.V1;
using ActionKind = Microkernel.Scheduling.Plans.ActionKind;
using Placement = Microkernel.Scheduling.Plans.Placement;
using Plan = Microkernel.Scheduling.Plans.Plan;

namespace Microkernel.Replay.Trials;

/// <summary>Manifests on hosts that are all healthy, and where the scheduler puts things after one fault.</summary>
internal sealed class SupposedCluster
{
    // What DRBD's agents report of a copy that is up to date.
    private const int PromotionScore = 10_000;

    private readonly ClusterConfiguration _configuration;
    private readonly List<NodeObservation> _nodes;
    private readonly DateTimeOffset _now;
    private readonly Plan _start;

    public SupposedCluster(IReadOnlyList<V1.Object> objects, IReadOnlyList<AttributeCheck> checks, DateTimeOffset now)
    {
        _now = now;
        _configuration = ClusterConfiguration.FromObjects(objects);
        var nodes = objects.Where(one => one.Node is not null).ToList();
        var resources = InstancesOf(objects, nodes.Count).ToList();
        var empty = nodes.ConvertAll(node => Empty(node, resources, checks));
        _start = PlanFor(empty);
        Healthy = PlacesOf(_start);
        _nodes = empty.ConvertAll(node => node with
        {
            Resources = [.. node.Resources.Select(seen => seen with { State = StateOf(seen.Resource, node.Name) })],
        });
    }

    /// <summary>Gets where each resource runs without a fault.</summary>
    public ILookup<string, Placement> Healthy { get; }

    /// <summary>Gets what runs nowhere even without a fault.</summary>
    public IEnumerable<Placement> Unplaced =>
        _start.Placements.Where(place => !Healthy.Contains(ResourceOf(place.Resource)));

    /// <summary>Returns whether a resource's first start waits for the promotion of none of some disks.</summary>
    public bool StartsBeforePromotion(string resource, IReadOnlyList<string> disks)
    {
        var waiting = new HashSet<int>();
        foreach (var action in _start.Actions.OrderBy(action => action.Id))
        {
            var isPromotion = action.Kind == ActionKind.Promote && disks.Contains(ResourceOf(action.Resource));
            if (isPromotion || waiting.Overlaps(action.After))
            {
                waiting.Add(action.Id);
            }
        }

        return _start.Actions.Any(action =>
            action.Kind == ActionKind.Start && ResourceOf(action.Resource) == resource && !waiting.Contains(action.Id));
    }

    public ILookup<string, Placement> WithoutHost(string host) =>
        With(host, node => node with { Condition = NodeCondition.Offline });

    public ILookup<string, Placement> WithFailed(AttributeCheck check, string host) => With(host, node => node with
    {
        Attributes = new Dictionary<string, string>(node.Attributes) { [check.Attribute] = "0" },
    });

    /// <summary>Supposes that a host's copies of some disks cannot be promoted.</summary>
    public ILookup<string, Placement> WithOutdated(IReadOnlyList<string> disks, string host)
    {
        return With(host, node => node with { Resources = [.. node.Resources.Select(Outdated)] });

        ResourceObservation Outdated(ResourceObservation seen) => disks.Contains(seen.Resource)
            ? seen with { State = ObservedState.Started, PromotionScore = Scores.MinusInfinity }
            : seen;
    }

    // Nodes report the instances of a globally unique clone by their numbers.
    private static IEnumerable<string> InstancesOf(IReadOnlyList<V1.Object> objects, int nodes)
    {
        var groups = objects.Where(one => one.Group?.Clone_ is not null).Select(one => one.Group).ToList();
        return objects.Where(one => one.Resource is not null).SelectMany(one =>
        {
            var clone = one.Resource.Clone_ ?? groups.Find(group => group.Members.Contains(one.Name()))?.Clone_;
            return clone is { GloballyUnique: true }
                ? Enumerable.Range(0, clone.HasMax ? (int)clone.Max : nodes).Select(number => $"{one.Name()}:{number}")
                : [one.Name()];
        });
    }

    private static string ResourceOf(string instance) => instance.Split(':')[0];

    private static NodeObservation Empty(V1.Object node, List<string> resources, IReadOnlyList<AttributeCheck> checks)
    {
        var attributes = node.Node.Attributes.ToDictionary();
        foreach (var check in checks)
        {
            attributes[check.Attribute] = check.Passed;
        }

        return new()
        {
            Name = node.Name(),
            Id = node.Node.Id,
            Condition = NodeCondition.Online,
            Witness = node.Node.EffectiveRole() == NodeRole.Witness,
            Attributes = attributes,
            Capacity = node.Node.Utilization.ToDictionary(),
            Resources = resources.ConvertAll(name => new ResourceObservation
            {
                Resource = name,
                State = ObservedState.Stopped,
                PromotionScore = PromotionScore,
            }),
        };
    }

    private ObservedState StateOf(string instance, string node)
    {
        var resource = ResourceOf(instance);
        var places = Healthy[resource].Where(place => resource == instance || place.Resource == instance);
        return places.FirstOrDefault(place => place.Node == node) switch
        {
            null => ObservedState.Stopped,
            { Promoted: true } => ObservedState.Promoted,
            _ => ObservedState.Started,
        };
    }

    private ILookup<string, Placement> With(string host, Func<NodeObservation, NodeObservation> fault) =>
        PlacesOf(PlanFor(_nodes.ConvertAll(node => node.Name == host ? fault(node) : node)));

    private Plan PlanFor(List<NodeObservation> nodes) =>
        Scheduler.Plan(new() { Time = _now, Quorate = true, Configuration = _configuration, Nodes = nodes });

    private static ILookup<string, Placement> PlacesOf(Plan plan) =>
        plan.Placements.Where(place => place.Node is not null).ToLookup(place => ResourceOf(place.Resource));
}
