using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Api.Admitting;

/// <summary>No change moves what runs well to a node whose agent was removed after the last probe there.</summary>
internal static class MissingAgentRule
{
    public static async Task<Objection?> CheckAsync(
        ClusterSnapshot after, Plan plan, Lazy<Plan?> earlierPlan, NodeSurvey survey, CancellationToken ct)
    {
        var moves =
            from stop in plan.Actions.Where(action => action.Kind == ActionKind.Stop)
            join start in plan.Actions.Where(action => action.Kind == ActionKind.Start)
                on stop.Resource equals start.Resource
            let record = after.Resources.GetValueOrDefault(new(stop.Node, stop.Resource))
            where stop.Node != start.Node && record?.State == RecordedState.Started
                && record.Agent == after.DeclarationOf(stop.Resource)?.Resource.Agent
            group stop by (start.Node, record.Agent);

        var objections = await Task.WhenAll(moves.Select(async stops =>
        {
            var (node, agent) = stops.Key;
            // A driver that describes none of its agents reports this one missing where it runs, too.
            return await survey.LacksAsync(node, agent, ct) && stops.FirstOrDefault(IsNew) is { } stop
                && !await survey.LacksAsync(stop.Node, agent, ct)
                ? new Objection($"{stop.Resource} would move to {node}, which lacks {agent}. Install that first")
                : null;
        }));
        return objections.OfType<Objection>().FirstOrDefault();

        bool IsNew(PlannedAction stop) =>
            earlierPlan.Value?.Actions.Any(anyway => ActionKey.Of(anyway) == ActionKey.Of(stop)) != true;
    }
}
