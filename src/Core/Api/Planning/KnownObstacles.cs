using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.V1;

namespace Microkernel.Api.Planning;

/// <summary>Adds to a plan what the scheduler only weighs, or does not know. Pure.</summary>
internal static class KnownObstacles
{
    public static void AddTo(GetPlanResponse plan, ClusterSnapshot snapshot)
    {
        var obstacles = TakeoverObstacles.Of(snapshot);
        var met =
            from action in plan.Actions
            where action.Operation is "start" or "promote" or "migrate_from"
            from obstacle in obstacles[action.Node]
            where obstacle.Resource == InstanceNames.ResourceOf(action.Resource)
            select obstacle;
        plan.Notices.Add(met.Distinct().Select(obstacle => new PlanNotice
        {
            Code = "cannot-take-over",
            Resource = obstacle.Resource,
            Node = obstacle.Node,
            Message = $"{obstacle.Node} cannot take {obstacle.Resource} over ({obstacle.Code}): {obstacle.Reason}",
        }));

        foreach (var instances in plan.Explanations.GroupBy(one => InstanceNames.ResourceOf(one.Placement.Resource)))
        {
            var last = instances.Last();
            last.Obstacles.Add(obstacles.SelectMany(onNode => onNode).Where(one => one.Resource == instances.Key));
            last.UnknownOn.Add(new BlindSpots(snapshot).Of(instances.Key));
        }
    }
}
