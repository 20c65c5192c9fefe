using Microkernel.V1;

namespace Microkernel.Model.Goals;

/// <summary>Builds the goals of <c>Wait</c>.</summary>
public static class Goal
{
    /// <summary>The goal that resources and groups reach a state.</summary>
    public static WaitRequest Of(ResourceTarget target, IEnumerable<string> names, params IEnumerable<string> nodes) =>
        new() { Resources = new() { Target = target, Names = { names }, Nodes = { nodes } } };

    /// <summary>The goal that some nodes, or else all, reach a state.</summary>
    public static WaitRequest Of(NodeTarget target, params IEnumerable<string> names) =>
        new() { Nodes = new() { Target = target, Names = { names } } };

    /// <summary>The goal of a leave or a return.</summary>
    public static WaitRequest Of(SetLeaveRequest request) =>
        Of(request.Leave ? NodeTarget.Offline : NodeTarget.Online, request.AllNodes ? [] : [request.Node]);

    /// <summary>The goal of a move that has yet to be requested.</summary>
    public static WaitRequest Of(MoveRequest move, GetStatusResponse before) => move.Node.Length > 0
        ? Of(ResourceTarget.MovedTo, [move.Resource], move.Node)
        : Of(ResourceTarget.MovedAway, [move.Resource], before.Of([move.Resource]).SelectMany(StatusQueries.PlacesOf));

    /// <summary>The goal that applied and deleted objects have taken effect.</summary>
    public static WaitRequest OfApplied(IReadOnlyCollection<V1.Object> objects) =>
        new(Of(ResourceTarget.AsDeclared, objects.SelectMany(ResourcesOf).Distinct()))
        {
            TouchesAll = objects.Any(one => !ResourcesOf(one).Any()),
        };

    /// <summary>Returns the resources and groups that an object declares or places.</summary>
    public static IEnumerable<string> ResourcesOf(V1.Object item) =>
        item.Resource is not null || item.Group is not null ? [item.Name()]
        : new[] { item.Location?.Resource, item.Colocation?.Resource, item.Order?.Then }.OfType<string>()
            .Where(name => name.Length > 0);
}
