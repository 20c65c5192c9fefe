using Microkernel.Scheduling.Plans;
using Microkernel.V1;

namespace Microkernel.Scheduling.Messages;

/// <summary>Puts what the scheduler answers into the API's terms.</summary>
public static class PlanMessages
{
    /// <summary>Returns a plan.</summary>
    public static GetPlanResponse Of(Plan plan)
    {
        ArgumentNullException.ThrowIfNull(plan);
        var response = new GetPlanResponse();
        response.Actions.Add(plan.Actions.Select(action => new Microkernel.V1.PlannedAction
        {
            Id = (uint)action.Id,
            Operation = NameOf(action.Kind),
            Resource = action.Resource,
            Node = action.Node,
            Peer = action.Peer,
            After = { action.After.Select(id => (uint)id) },
            UnderWay = action.UnderWay,
            Reason = action.Reason,
        }));
        response.Placements.Add(plan.Placements.Select(Of));
        response.Notices.Add(plan.Notices.Select(notice => new PlanNotice
        {
            Blocked = notice.Kind == NoticeKind.Blocked,
            Code = notice.Code,
            Resource = notice.Resource ?? "",
            Node = notice.Node ?? "",
            Message = notice.Message,
        }));
        return response;
    }

    /// <summary>Returns what decides where a resource runs.</summary>
    public static PlacementExplanation Of(Explanation explanation)
    {
        ArgumentNullException.ThrowIfNull(explanation);
        return new PlacementExplanation
        {
            Placement = Of(explanation.Placement),
            Nodes =
            {
                explanation.Nodes.Select(node => new NodeWorth
                {
                    Node = node.Node,
                    Score = node.Score,
                    CannotRun = node.CannotRun ?? "",
                    Parts =
                    {
                        node.Contributions.Select(part => new ScorePart { Score = part.Score, Reason = part.Reason }),
                    },
                }),
            },
        };
    }

    /// <summary>Returns the name of a kind of action for people and programs, as "migrate_to".</summary>
    public static string NameOf(ActionKind kind) => kind switch
    {
        ActionKind.MigrateTo => "migrate_to",
        ActionKind.MigrateFrom => "migrate_from",
        _ => kind.ToString().ToLowerInvariant(),
    };

    private static PlannedPlacement Of(Placement placement) => new()
    {
        Resource = placement.Resource,
        Node = placement.Node ?? "",
        Reason = placement.Reason,
        Promoted = placement.Promoted,
    };
}
