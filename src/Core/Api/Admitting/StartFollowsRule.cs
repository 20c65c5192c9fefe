using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Admitting;

/// <summary>No change stops or demotes what runs well, unless the start that is meant to follow can.</summary>
internal static class StartFollowsRule
{
    /// <summary>A node that is declared before its host has joined is taken for lost a moment later.</summary>
    public static ClusterSnapshot WithNewNodesLost(ClusterSnapshot snapshot) => snapshot with
    {
        Members = snapshot.Members.SetItems(
            from node in snapshot.OfKind(Kind.Node)
            where snapshot.Cluster.StartupFencing && node.Node.Addresses.Count == 0
                && !snapshot.Members.ContainsKey(node.Metadata.Name)
            select KeyValuePair.Create(node.Metadata.Name, new MemberRecord { State = MemberState.Unclean })),
    };

    public static async Task<Objection?> CheckAsync(Change change, Plan plan, Lazy<Plan?> earlierPlan)
    {
        var after = change.After;
        var ends = plan.Actions.Where(action =>
            action is { Kind: ActionKind.Stop or ActionKind.Demote, UnderWay: false }
            && after.Resources.GetValueOrDefault(new(action.Node, action.Resource))?.State == RecordedState.Started)
            .ToList();
        if (ends.Count == 0)
        {
            return null;
        }

        // A node counts as online for a while without its core.
        var silent = NodesIn(after, MemberState.Online).Except((await change.Answers.Value).Keys).ToList();

        var anyway = new Lazy<HashSet<ActionKey>>(() => [.. earlierPlan.Value?.Actions.Select(ActionKey.Of) ?? []]);
        return (
            from end in ends
            let obstacle = ObstacleAfter(end, change, plan, silent)
            where obstacle is not null && !anyway.Value.Contains(ActionKey.Of(end))
            select new Objection(
                $"{end.Resource} would be {(end.Kind == ActionKind.Stop ? "stopped" : "demoted")} on {end.Node} and could not come back: {obstacle}"))
            .FirstOrDefault();
    }

    /// <summary>What the start or promotion after an action would wait for; null for nothing.</summary>
    private static string? ObstacleAfter(PlannedAction end, Change change, Plan plan, List<string> silent)
    {
        var snapshot = change.After;
        if (snapshot.HostCount > 1 && HasUsableNode(change.Before) && !HasUsableNode(snapshot))
        {
            return "no other node can run resources now. Bring one back first, shut all down with 'mkctl cluster stop'";
        }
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

        // An error of a File that this change replaces says nothing about the new one.
        var resource = InstanceNames.ResourceOf(end.Resource);
        return kind == ActionKind.Start && LocalFiles.WhyUnfit(snapshot, start.Node, resource) is { } error
            && snapshot.FilesOf(resource).All(one => one.File.Equals(change.Before.Find(Kind.File, one.Name())?.File))
            ? $"{error}. Fix that first"
            : null;
    }

    private static bool HasUsableNode(ClusterSnapshot snapshot) => NodesIn(snapshot, MemberState.Online).Any(node =>
        !EmptyNodeRule.IsDrained(snapshot, node)
        && snapshot.Find(Kind.Node, node)?.Node is { Maintenance: false, Role: not V1.NodeRole.Witness });

    private static string Lost(string node) =>
        $"it would wait until {node} has returned or is fenced. Repeat then, confirm that it is off with 'mkctl fence confirm {node}'";

    private static IEnumerable<string> NodesIn(ClusterSnapshot snapshot, params MemberState[] states) =>
        snapshot.Members.Where(member => states.Contains(member.Value.State)).Select(member => member.Key);
}
