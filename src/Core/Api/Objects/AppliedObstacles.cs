using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.Scheduling.Messages;
using Microkernel.Scheduling.Plans;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Objects;

/// <summary>Finds why the resources that an apply declares or places cannot run.</summary>
internal static class AppliedObstacles
{
    public static IEnumerable<string> Find(IEnumerable<V1.Object> applied, ClusterSnapshot after, Plan? plan)
    {
        var resources = applied.SelectMany(Goal.ResourcesOf)
            .SelectMany(name => after.Find(Kind.Group, name)?.Group.Members ?? [name]).Distinct().ToList();
        if (resources.Count == 0 || plan is not { Notices.Count: > 0 } || AwaitsClones(plan))
        {
            return [];
        }

        var outlook = new Outlook(new(), PlanMessages.Of(plan));
        return resources.Select(name => outlook.HeldUp(name) ?? outlook.WhyNowhere(name)).OfType<string>();
    }

    /// <summary>A clone reports scores and attributes only once it runs, and they may make room.</summary>
    private static bool AwaitsClones(Plan plan) => plan.Actions.Any(action =>
        action.Kind is ActionKind.Start or ActionKind.Promote
        && Outlook.ResourceOf(action.Resource) != action.Resource);
}
