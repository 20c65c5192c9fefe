using Microkernel.Kernel.State;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Kernel.Transitions;

/// <summary>Reports how the moves have ended that a plan is done with. Pure.</summary>
internal static class MoveEvents
{
    public static IEnumerable<Event> Of(ClusterSnapshot snapshot, Plan plan) =>
        plan.FulfilledMoves.Select(move => Of(snapshot, move.Resource, plan.FailedMoves));

    private static Event Of(ClusterSnapshot snapshot, string name, IReadOnlyDictionary<string, string> failures)
    {
        if ((snapshot.Find(Kind.Resource, name) ?? snapshot.Find(Kind.Group, name)) is null)
        {
            return EventFactory.About(
                "Resource", name, "RequestCancelled", Severity.Info,
                $"the move of {name} is cancelled, because {name} is no longer declared");
        }

        return failures.TryGetValue(name, out var why)
            ? EventFactory.About("Resource", name, "MoveFailed", Severity.Warning, $"the move of {name} failed: {why}")
            : EventFactory.About("Resource", name, "MoveFulfilled", Severity.Info, $"the move of {name} is finished");
    }
}
