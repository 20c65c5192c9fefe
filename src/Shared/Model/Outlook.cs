using Microkernel.V1;

namespace Microkernel.Model;

/// <summary>The status of a cluster together with its plan: now, or after a hypothetical change.</summary>
/// <param name="Status">How it stands.</param>
/// <param name="Plan">What it plans.</param>
public sealed record Outlook(GetStatusResponse Status, GetPlanResponse Plan)
{
    private readonly ILookup<string, PlannedAction> _actions = Plan.Actions.ToLookup(
        action => ResourceOf(action.Resource));

    /// <summary>
    /// Gets whether it is known what is active where. Until then, what the plan leaves undone may yet be done.
    /// </summary>
    public bool KnowsWhatRuns => Status.Quorate && Status.Nodes.All(node => node.State != NodeState.Joining)
        && Status.Pending.All(pending => pending.Kind != PendingKind.Cleanup)
        && !Plan.Actions.Any(action => action.Operation is "probe" or "fence");

    /// <summary>
    /// Gets whether it is also known where everything can run. The agents of clones report promotion scores and
    /// attributes of nodes only when they have started, some a few monitors later.
    /// </summary>
    public bool KnowsWhereToRun =>
        KnowsWhatRuns && Status.Nodes.All(node => node.Witness || node.State != NodeState.Unknown)
            && Plan.Notices.All(notice => notice.Code != "none-promoted")
            && !Status.Resources.Any(resource =>
                resource.Cloned && ActionsOf(resource.Name).Any(action => action.Operation is "start" or "promote"));

    /// <summary>Returns the resource that an instance, as "web:1", is of.</summary>
    public static string ResourceOf(string instance) => instance.Split(':')[0];

    /// <summary>Returns what is planned for the instances of a resource.</summary>
    public IEnumerable<PlannedAction> ActionsOf(string resource) => _actions[resource];

    /// <summary>Returns why a pending or supposed move is not granted; null where it is.</summary>
    public string? AgainstMove(string name) =>
        Plan.Notices.FirstOrDefault(notice => notice.Code == "move-impossible" && notice.Resource == name)?.Message;

    /// <summary>Returns why an instance is not stopped or demoted on a node.</summary>
    public string WhyStays(string instance, string node) => HeldUp(ResourceOf(instance))
        ?? $"{instance} stays on {node}{BecauseItStays(ResourceOf(instance), node)}";

    /// <summary>Returns why no node can run a resource that is wanted; null if one can.</summary>
    public string? WhyNowhere(string resource) =>
        Plan.Notices.FirstOrDefault(notice => notice.Code == "no-node" && notice.Resource == resource)?.Message;

    /// <summary>Returns why a resource is not started.</summary>
    public string WhyIdle(string resource) => HeldUp(resource)
        ?? $"{resource} does not start{Because(PlacementsOf(resource).FirstOrDefault())}";

    /// <summary>Returns what holds an action of a resource up; null for nothing.</summary>
    public string? HeldUp(string resource) => Plan.Notices.FirstOrDefault(notice =>
        notice is { Blocked: true, Code: not ("no-node" or "none-promoted" or "move-impossible") }
        && ResourceOf(notice.Resource) == resource)?.Message;

    private static string Because(PlannedPlacement? place) => place is null ? string.Empty : $": {place.Reason}";

    private string BecauseItStays(string resource, string node) =>
        PlacementsOf(resource).FirstOrDefault(place => place.Node == node) is { } placed ? Because(placed)
        : Status.Resources.Any(one => one.Name == resource && !one.Managed) ? ": it is not managed"
        : string.Empty;

    private IEnumerable<PlannedPlacement> PlacementsOf(string resource) =>
        Plan.Placements.Where(place => ResourceOf(place.Resource) == resource);
}
