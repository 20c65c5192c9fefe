using Microkernel.Scheduling.Observation;
using Microkernel.V1;

namespace Microkernel.Replay;

/// <summary>Says a state in the words of a simulation's result.</summary>
internal static class StateReport
{
    public static SortedDictionary<string, string> Nodes(IEnumerable<NodeObservation> nodes) => new(
        nodes.ToDictionary(n => n.Name, n => n switch
        {
            { Condition: NodeCondition.Unclean, Maintenance: true, Leaving: true } => "offline",
            { Condition: NodeCondition.Unclean or NodeCondition.Unknown } => "unclean",
            { Condition: not NodeCondition.Online } => "offline",
            { Maintenance: true } => "maintenance",
            { Standby: true } => "standby",
            _ => "online",
        }),
        StringComparer.Ordinal);

    public static SortedDictionary<string, IReadOnlyList<SimulatedPlace>> Places(
        SavedObjects objects, IEnumerable<NodeObservation> nodes)
    {
        var active = nodes.Where(n => n.Condition != NodeCondition.Offline).OrderBy(n => n.Name, StringComparer.Ordinal)
            .SelectMany(n => n.Resources.Where(s => s.IsActive()).Select(s => (Node: n, Seen: s)))
            .ToLookup(a => SavedObjects.Bare(a.Seen.Resource));
        var places = new SortedDictionary<string, IReadOnlyList<SimulatedPlace>>(StringComparer.Ordinal);
        foreach (var name in objects.Resources.Union(active.Select(a => a.Key)))
        {
            var all = active[name].Select(a => PlaceOf(objects, a.Node, a.Seen)).ToList();
            // The copies of what is no clone share their fate.
            var isBlockedTwice = objects.SpecOf(name)?.MultipleActive == MultipleActive.Block && all.Count > 1;
            var (isFailed, isManaged) =
                (all.Exists(place => place.Failed), !isBlockedTwice && all.TrueForAll(place => place.Managed));
            places[name] = objects.CloneOf(name) is null
                ? all.ConvertAll(place => place with { Failed = isFailed, Managed = isManaged })
                : all;
        }

        return places;
    }

    /// <summary>Returns the shutdown of each node that asked for it and has nothing left to stop.</summary>
    public static IEnumerable<SimulatedAction> Shutdowns(SavedObjects objects, IEnumerable<NodeObservation> nodes) =>
        from node in nodes
        where node is { Leaving: true, Condition: NodeCondition.Online }
        where node.Maintenance || !node.Resources.Any(s => s.IsActive() && objects.IsManaged(s.Resource))
        select new SimulatedAction("shutdown", "", node.Name, $"{node.Name} asked to leave");

    private static SimulatedPlace PlaceOf(SavedObjects objects, NodeObservation node, ResourceObservation seen)
    {
        var onFail = seen.HasFailed() ? objects.OnFailOf(seen) : OnFail.Ignore;
        // A fencing of a lost node recovers what would be blocked on a node that answers.
        if (onFail == OnFail.Block && node.Condition == NodeCondition.Unclean)
        {
            onFail = OnFail.Ignore;
        }

        var isBlocked = onFail == OnFail.Block || (onFail != OnFail.Ignore && seen.State == ObservedState.StopFailed);
        var role = objects.CloneOf(seen.Resource)?.Promotable is null ? "Started"
            : seen.MayBePromoted ? "Promoted" : "Unpromoted";
        return new SimulatedPlace(
            node.Name, role, Failed: onFail != OnFail.Ignore,
            Managed: objects.IsManaged(seen.Resource) && !node.Maintenance && !isBlocked);
    }
}
