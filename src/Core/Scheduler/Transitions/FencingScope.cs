using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Transitions;

/// <summary>
/// Finds the fencings that a start must wait for: those of nodes that may hold the resource, something that it depends
/// on, or something that is ordered or placed by it.
/// </summary>
internal static class FencingScope
{
    /// <summary>Returns those nodes for each resource, by its index.</summary>
    public static NodeSet[] Of(ClusterState state)
    {
        var holders = new NodeSet[state.Resources.Count];
        var withOrphans = NodeSet.None;
        foreach (var instance in state.Instances)
        {
            var nodes = state.Fenced & (instance.Active | instance.Unknown | DestinationsOf(state, instance));
            holders[instance.Resource.Index] |= nodes;
            // An orphan may be any resource under an earlier name.
            withOrphans |= instance.Resource.IsOrphan ? nodes : NodeSet.None;
        }

        var scopes = Array.ConvertAll(holders, nodes => nodes | withOrphans);
        var open = new Stack<Resource>(state.Resources.Where(resource => scopes[resource.Index].Any));
        while (open.TryPop(out var resource))
        {
            foreach (var dependent in DependentsOf(resource).Where(one => (scopes[resource.Index] - scopes[one]).Any))
            {
                scopes[dependent] |= scopes[resource.Index];
                open.Push(state.Resources[dependent]);
            }
        }

        return
        [
            .. state.Resources.Select(resource =>
                DependentsOf(resource).Aggregate(scopes[resource.Index], (nodes, one) => nodes | holders[one])),
        ];
    }

    private static IEnumerable<int> DependentsOf(Resource resource) =>
        resource.Declared.Successors.Select(ordering => ordering.Then.Index)
            .Concat(resource.Declared.Followers.Select(link => link.Follower.Index));

    /// <summary>A guest may have arrived on a node that has reported nothing since.</summary>
    private static NodeSet DestinationsOf(ClusterState state, Instance instance) => instance.RecordedOn.Each()
        .Select(node => state.NodeNamed(instance.On(node).MigratedTo ?? instance.On(node).MigratingTo))
        .Aggregate(NodeSet.None, (nodes, node) => nodes | NodeSet.Of(node?.Index ?? -1));
}
