using Microkernel.Scheduling.Placing;
using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Reporting;

/// <summary>Finds the nodes of a pair on which nothing speaks against running all that is placed.</summary>
internal static class StandInFinder
{
    public static IReadOnlyList<string> Find(TargetPlacement target)
    {
        if (target.State.Nodes.Length != 2)
        {
            return [];
        }

        var placed = target.State.Instances.Where(instance => target.NodesOf(instance, false).Any).ToList();
        return
        [
            .. from node in target.State.Nodes
               where node is { WhyUnhealthy: null, Seen.Avoided.Count: 0 }
                   && placed.TrueForAll(instance => IsAllowed(target, instance, node.Index))
                   && HasRoom(target.State, placed, node.Index)
               orderby node.Index
               select node.Name,
        ];
    }

    private static bool IsAllowed(TargetPlacement target, Instance instance, int node) =>
        target.Model.CandidatesOf(instance, false).Allowed.Has(node)
        && (target.NodesOf(instance, true).IsEmpty || target.Model.CandidatesOf(instance, true).Allowed.Has(node));

    private static bool HasRoom(ClusterState state, List<Instance> placed, int node) =>
        Enumerable.Range(0, state.Capacities.Length).All(capacity =>
            placed.Sum(instance => (long)(instance.Needs?[capacity] ?? 0)) <= state.CapacityOf(node, capacity));
}
