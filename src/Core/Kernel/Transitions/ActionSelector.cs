using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;
using PlannedAction = Microkernel.Scheduling.Plans.PlannedAction;

namespace Microkernel.Kernel.Transitions;

/// <summary>
/// Selects which actions of a plan are dispatched next, so that no node is overloaded: stops and recoveries come before
/// new starts, and those before probes of what most likely does not run; among equals, the higher priority comes first.
/// Pure.
/// </summary>
internal static class ActionSelector
{
    private enum Rank
    {
        Fence,
        End,
        Recover,
        Begin,
        Probe,
    }

    /// <summary>Those of some actions that have room on their node, the most urgent first.</summary>
    /// <param name="ready">Actions that wait for nothing.</param>
    /// <param name="snapshot">What they were planned from.</param>
    /// <param name="underWay">Actions that have not ended.</param>
    /// <param name="allowance">How many actions a node takes at one time.</param>
    /// <param name="probePortion">How far probes may fill a node that has room; at least its allowance.</param>
    public static IEnumerable<PlannedAction> Next(
        IEnumerable<PlannedAction> ready, ClusterSnapshot snapshot, IReadOnlyCollection<ActionKey> underWay,
        Func<string, int> allowance, Func<string, int> probePortion)
    {
        // However large a portion of probes is, it leaves the room for stops free.
        var taken = underWay.Where(key => key.Kind != ActionKind.Fence).GroupBy(key => key.Node).ToDictionary(
            keys => keys.Key,
            keys => keys.Count() - Math.Max(0, keys.Count(key => key.Kind == ActionKind.Probe) - allowance(keys.Key)));
        // Probes are tens of thousands, and ranking a start reads all nodes; those of a full node are not ranked.
        var byRank = ready
            .Where(action => action.Kind is not (ActionKind.Probe or ActionKind.Start)
                || taken.GetValueOrDefault(action.Node) < allowance(action.Node))
            .ToLookup(action => RankOf(action, snapshot));
        foreach (var rank in Enum.GetValues<Rank>())
        {
            foreach (var action in byRank[rank].OrderByDescending(action => action.Priority))
            {
                if (rank == Rank.Fence)
                {
                    yield return action;
                    continue;
                }
                var count = taken.GetValueOrDefault(action.Node);
                var room = rank switch
                {
                    // What ends a service finds room also where slow starts have taken all of it.
                    Rank.End => 2 * allowance(action.Node),
                    Rank.Probe => probePortion(action.Node),
                    _ => allowance(action.Node),
                };
                if (count >= room)
                {
                    continue;
                }

                taken[action.Node] = count + 1;
                yield return action;
            }
        }
    }

    private static Rank RankOf(PlannedAction action, ClusterSnapshot snapshot) => action.Kind switch
    {
        ActionKind.Fence => Rank.Fence,
        ActionKind.Stop or ActionKind.Demote or ActionKind.Promote => Rank.End,
        // Until it is known what still runs on a node, everything there waits.
        ActionKind.Probe => RecordOf(action.Node, action, snapshot) is { State: not RecordedState.Stopped }
            ? Rank.Recover
            : Rank.Probe,
        _ => snapshot.Members.Keys.Any(node => HasRun(new(node, action.Resource), snapshot))
            ? Rank.Recover
            : Rank.Begin,
    };

    private static bool HasRun(ResourceOnNode at, ClusterSnapshot snapshot) =>
        snapshot.Resources.HasOwnKey(at) && snapshot.Resources[at].StartSequence > 0;

    private static ResourceRecord? RecordOf(string node, PlannedAction action, ClusterSnapshot snapshot) =>
        snapshot.Resources.GetValueOrDefault(new ResourceOnNode(node, action.Resource));
}
