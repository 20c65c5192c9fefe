using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Kernel.Transitions;

/// <summary>What the leader still does while its planner fails: it fences the nodes that are lost. Pure.</summary>
internal static class FencingOnlyPlan
{
    public static Plan Of(ClusterSnapshot snapshot, bool quorate, IReadOnlyCollection<Hold> holds) => new()
    {
        Placements = [],
        Notices = [],
        FulfilledMoves = [],
        Actions =
        [
            .. snapshot.Members.Keys.Where(node => quorate && IsDue(snapshot, node)).Order(StringComparer.Ordinal)
                .Select((node, index) => new PlannedAction
                {
                    Id = index + 1,
                    Kind = ActionKind.Fence,
                    Node = node,
                    Reason = snapshot.Members[node].Reason,
                    HeldBy = holds.FirstOrDefault(hold => hold.Kind == ActionKind.Fence && hold.Node == node)?.Reason,
                }),
        ],
    };

    private static bool IsDue(ClusterSnapshot snapshot, string node) =>
        snapshot.Members[node].State == MemberState.Unclean && snapshot.Cluster.FencingEnabled
        && snapshot.RunsResources(node)
        && !snapshot.IsInMaintenance(node) && !ClusterFormation.Waits(snapshot);
}
