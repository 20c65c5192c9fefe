using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Scheduling.Messages;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;
using PlannedAction = Microkernel.Scheduling.Plans.PlannedAction;

namespace Microkernel.Kernel.Transitions;

/// <summary>
/// Records each plan that decides something new, with all that it was made from. Plans are made several times a second,
/// and while agents work each is what is left of the one before: that is not recorded again.
/// </summary>
internal sealed class PlanHistory(IHistory history, NodeIdentity self)
{
    private HashSet<(ActionKind, string Node, string Resource, string Peer)> _actions = [];
    private int _decisions;

    /// <summary>The leader has planned; called by its loop alone.</summary>
    public void Planned(SchedulerInput input, Plan plan, ClusterSnapshot snapshot)
    {
        if (!history.HasJournal)
        {
            return;
        }

        var decisions = DigestOf(plan);
        var isRest = decisions == _decisions && plan.Actions.All(action => _actions.Contains(KeyOf(action)));
        _decisions = decisions;
        _actions = [.. plan.Actions.Select(KeyOf)];
        if (isRest)
        {
            return;
        }

        history.Record(new HistoryRecord
        {
            Plan = new PlanRecord
            {
                Plan = PlanMessages.Of(plan),
                Input = PlanInputs.Write(input, snapshot.Planned),
                Version = self.Version,
            },
        });
    }

    private static (ActionKind, string, string, string) KeyOf(PlannedAction action) =>
        (action.Kind, action.Node, action.Resource, action.Peer);

    /// <summary>Where everything is to run, and what is wrong.</summary>
    private static int DigestOf(Plan plan)
    {
        var digest = new HashCode();
        foreach (var place in plan.Placements)
        {
            digest.Add(HashCode.Combine(place.Resource, place.Node, place.Promoted));
        }

        foreach (var notice in plan.Notices)
        {
            digest.Add(HashCode.Combine(notice.Code, notice.Resource, notice.Node));
        }

        return digest.ToHashCode();
    }
}
