using Microkernel.Kernel;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Admitting;

/// <summary>No change stops or demotes what runs well, unless the start that is meant to follow can.</summary>
internal sealed class StartFollowsRule(PlanQuery plans, NodeSurvey survey, NodeIdentity self)
{
    /// <summary>A node that is declared before its host has joined is taken for lost a moment later.</summary>
    public static ClusterSnapshot WithNewNodesLost(ClusterSnapshot snapshot) => snapshot with
    {
        Members = snapshot.Members.AddRange(
            from node in snapshot.OfKind(Kind.Node)
            where snapshot.Cluster.StartupFencing && node.Node.Addresses.Count == 0
                && !snapshot.Members.ContainsKey(node.Metadata.Name)
            select KeyValuePair.Create(node.Metadata.Name, new MemberRecord { State = MemberState.Unclean })),
    };

    public async Task<Objection?> CheckAsync(
        ClusterSnapshot before, ClusterSnapshot after, Plan plan, CancellationToken ct)
    {
        var ends = plan.Actions.Where(action =>
            action is { Kind: ActionKind.Stop or ActionKind.Demote, UnderWay: false }
            && after.Resources.GetValueOrDefault(new(action.Node, action.Resource))?.State == RecordedState.Started)
            .ToList();
        if (ends.Count == 0)
        {
            return null;
        }

        // A node counts as online for a while without its core.
        var answers = await survey.AskAsync(before, new CheckRequest(), ct);
        var silent = NodesIn(after, MemberState.Online).Except([self.Node, .. answers.Keys]).ToList();

        var anyway = new Lazy<HashSet<ActionKey>>(() => [.. plans.TryPlan(before)?.Actions.Select(ActionKey.Of) ?? []]);
        return (
            from end in ends
            let obstacle = ObstacleAfter(end, after, plan, silent)
            where obstacle is not null && !anyway.Value.Contains(ActionKey.Of(end))
            select new Objection(
                $"{end.Resource} would be {(end.Kind == ActionKind.Stop ? "stopped" : "demoted")} on {end.Node} and could not come back: {obstacle}"))
            .FirstOrDefault();
    }

    /// <summary>What the start or promotion after an action would wait for; null for nothing.</summary>
    private static string? ObstacleAfter(PlannedAction end, ClusterSnapshot snapshot, Plan plan, List<string> silent)
    {
        var kind = end.Kind == ActionKind.Stop ? ActionKind.Start : ActionKind.Promote;
        if (plan.Actions.FirstOrDefault(one => one.Kind == kind && one.Resource == end.Resource) is not { } start)
        {
            // A start that waits for a node which is not being fenced is left out of the plan.
            return plan.Notices.Any(notice => notice.Kind == NoticeKind.Blocked && notice.Resource == end.Resource)
                ? NodesIn(snapshot, MemberState.Unclean, MemberState.Unspecified)
                    .Where(node => Claims.IsUnknown(snapshot, new(node, end.Resource))).Select(Lost).FirstOrDefault()
                : null;
        }
        if (plan.Actions is [{ Kind: ActionKind.Fence } fencing, ..] && start.After.Contains(fencing.Id))
        {
            return Lost(fencing.Node);
        }
        if (silent.Contains(start.Node) && !silent.Contains(end.Node))
        {
            return $"it would move to {start.Node}, which does not respond. Start its core";
        }
        if (silent.Where(snapshot.HasOwnMaintenance)
            .FirstOrDefault(node => Claims.IsLookedFor(snapshot, new(node, end.Resource))) is { } unasked)
        {
            return $"{unasked} is in maintenance and has to be probed first, but does not respond. Start its core";
        }
        var fileErrors = NodesIn(snapshot, MemberState.Online)
            .Where(node => node == start.Node || Claims.IsLookedFor(snapshot, new(node, end.Resource)))
            .Select(node => LocalFiles.WhyUnfit(snapshot, node, end.Resource)).ToList();
        return kind == ActionKind.Start && fileErrors is [{ } error, ..] && !fileErrors.Contains(null)
            ? $"{error}. Fix that first"
            : null;
    }

    private static string Lost(string node) =>
        $"it would wait until {node} has returned or is fenced. Repeat then, confirm that it is off with 'mkctl fence confirm {node}'";

    private static IEnumerable<string> NodesIn(ClusterSnapshot snapshot, params MemberState[] states) =>
        snapshot.Members.Where(member => states.Contains(member.Value.State)).Select(member => member.Key);
}
