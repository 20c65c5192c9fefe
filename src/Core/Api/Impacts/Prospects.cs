using Microkernel.Kernel.State;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Api.Impacts;

/// <summary>What one plan holds for each service. Pure.</summary>
/// <param name="plan">Null where the planner has failed.</param>
/// <param name="copies">The copies that run well, by resource.</param>
internal sealed class Prospects(Plan? plan, ILookup<string, Interruption> copies)
{
    public ILookup<string, PlannedAction> Actions { get; } =
        (plan?.Actions ?? []).ToLookup(action => InstanceNames.ResourceOf(action.Resource));

    private ILookup<string, Placement> Placements => field ??= (plan?.Placements ?? [])
        .Where(place => place.Node is not null).ToLookup(place => InstanceNames.ResourceOf(place.Resource));

    /// <summary>Why there is no place for a service, or for its promoted role; null if there is one.</summary>
    public Shortfall? ShortfallOf(Interruption end) => DemandOf(end.Resource) is { Shortfall: { } shortfall } demand
        && (end.IsOfRole || !demand.IsPlaced) && NextPrimaries(shortfall).Count == 0
            ? shortfall
            : null;

    /// <summary>Where a resource and its promoted role will be.</summary>
    public IEnumerable<Interruption> PlacesOf(string resource)
    {
        var placed =
            from place in Placements[resource]
            from isOfRole in new[] { false, place.Promoted }.Distinct()
            select new Interruption(place.Resource, place.Node!, isOfRole);
        return DemandOf(resource) is { Shortfall: { } shortfall } demand
            ? placed.Concat(NextPrimaries(shortfall).Select(node => new Interruption(resource, node, demand.IsPlaced)))
            : placed;
    }

    public IEnumerable<Interruption> StartsOf(string resource) =>
        from action in Actions[resource]
        where action.Kind == ActionKind.Start
        select new Interruption(action.Resource, action.Node, IsOfRole: false);

    private Demand? DemandOf(string resource) => plan?.Demands.GetValueOrDefault(resource);

    /// <summary>
    /// A primary that restarts in place, or a new clone, reports its score once it has started. Its promotion is in
    /// the next plan, on a node where the role lacks only that score.
    /// </summary>
    private List<string> NextPrimaries(Shortfall shortfall)
    {
        var clone = shortfall.Resource;
        var starting = Actions[clone].Where(action => action.Kind is ActionKind.Start or ActionKind.Stop)
            .Select(action => action.Node).Intersect(Placements[clone].Select(place => place.Node!))
            .Intersect(shortfall.Nodes).ToList();
        return shortfall.Cause == ShortfallCause.ReplicaNotReady
            && copies[clone].All(copy => !copy.IsOfRole || starting.Contains(copy.Node))
                ? starting
                : [];
    }
}
