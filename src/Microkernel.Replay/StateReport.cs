using Microkernel.Scheduling;
using Microkernel.V1;

namespace Microkernel.Replay;

/// <summary>Says a state in the words of a simulation's result.</summary>
internal static class StateReport
{
    public static SortedDictionary<string, string> Nodes(IEnumerable<NodeObservation> nodes) => new(
        nodes.ToDictionary(n => n.Name, n => n switch
        {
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
            var isBlockedTwice = objects.SpecOf(name)?.MultipleActive == MultipleActive.Block
                && objects.CloneOf(name) is null && active[name].Count() > 1;
            places[name] = [.. active[name].Select(a => PlaceOf(objects, a.Node, a.Seen, isBlockedTwice))];
        }

        return places;
    }

    /// <summary>Returns the shutdown of each node that asked for it and has nothing left to stop.</summary>
    public static IEnumerable<SimulatedAction> Shutdowns(SavedObjects objects, IEnumerable<NodeObservation> nodes) =>
        from node in nodes
        where node is { Leaving: true, Condition: NodeCondition.Online }
        where node.Maintenance || !node.Resources.Any(s => s.IsActive() && objects.IsManaged(s.Resource))
        select new SimulatedAction("shutdown", "", node.Name, $"{node.Name} asked to leave");

    private static SimulatedPlace PlaceOf(
        SavedObjects objects, NodeObservation node, ResourceObservation seen, bool isBlocked)
    {
        var onFail = seen.HasFailed() ? objects.OnFailOf(seen) : OnFail.Ignore;
        var role = objects.CloneOf(seen.Resource)?.Promotable is null ? "Started"
            : seen.MayBePromoted ? "Promoted" : "Unpromoted";
        return new SimulatedPlace(
            node.Name, role, Failed: onFail != OnFail.Ignore,
            Managed: objects.IsManaged(seen.Resource) && !node.Maintenance && !isBlocked && onFail != OnFail.Block);
    }
}
