using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Api.Admitting;

/// <summary>No change moves what runs well to a node that is known to be unable to take it over.</summary>
internal static class TakeoverRule
{
    public static async Task<Objection?> CheckAsync(
        ClusterSnapshot after, Plan plan, Lazy<Plan?> earlierPlan, IEnumerable<IObstacleSource> sources,
        CancellationToken ct)
    {
        if (Check(after, plan, earlierPlan) is null)
        {
            return null;
        }

        foreach (var source in sources)
        {
            if (await source.FindAsync(ct) is { } found)
            {
                after = after with { Obstacles = after.Obstacles.SetItem(source.Name, found) };
            }
        }

        return Check(after, plan, earlierPlan);
    }

    private static Objection? Check(ClusterSnapshot after, Plan plan, Lazy<Plan?> earlierPlan) => (
        from obstacle in TakeoverObstacles.Of(after).SelectMany(onNode => onNode)
        from arrival in plan.Actions
        where arrival.Kind is ActionKind.Start or ActionKind.Promote or ActionKind.MigrateFrom
            && arrival.Node == obstacle.Node && InstanceNames.ResourceOf(arrival.Resource) == obstacle.Resource
        from end in plan.Actions
        where end.Kind is ActionKind.Stop or ActionKind.Demote && end.Resource == arrival.Resource
            && end.Node != arrival.Node
            && after.Resources.GetValueOrDefault(new(end.Node, end.Resource))?.State == RecordedState.Started
            && earlierPlan.Value?.Actions.Any(anyway => ActionKey.Of(anyway) == ActionKey.Of(end)) != true
        select new Objection(
            $"{end.Resource} would leave {end.Node}, and {arrival.Node} cannot take it over ({obstacle.Code}): "
            + $"{obstacle.Reason}. Fix that first")).FirstOrDefault();
}
