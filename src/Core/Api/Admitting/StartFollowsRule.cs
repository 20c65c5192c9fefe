using Microkernel.Api.Planning;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Model;
using Microkernel.Model.Agents;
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

    public static async Task<Objection?> CheckAsync(Change change, Plan plan, Lazy<Plan?> earlierPlan, PlanQuery plans)
    {
        var after = change.After;
        if (Stranded(change, earlierPlan) is { } moving)
        {
            return new Objection(
                $"{moving.Resource} is on its way to {moving.Node}, and no other node can run resources now. Bring one "
                + "back first, shut all down with 'mkctl cluster stop'");
        }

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

        var lost = new LostNodes(WithNewNodesLost(after), plans);
        var ifFit = new Lazy<Plan?>(() => plans.TryPlan(FitNodes.Suppose(after)));
        var anyway = new Lazy<HashSet<ActionKey>>(() => [.. earlierPlan.Value?.Actions.Select(ActionKey.Of) ?? []]);
        if (ends.Find(end => HasLostDriver(after, end.Node, end.Resource) && !anyway.Value.Contains(ActionKey.Of(end))
            && after.Members.GetValueOrDefault(end.Node)?.State == MemberState.Online) is { } failing)
        {
            return new Objection(
                $"{failing.Node} has no working driver for {failing.Resource}, so stopping it would fail and could get that node fenced. Start that driver");
        }

        return (
            from end in ends
            let obstacle = ObstacleAfter(end, change, plan, silent, lost, ifFit)
            where obstacle is not null && !anyway.Value.Contains(ActionKey.Of(end))
            select new Objection(
                $"{end.Resource} would be {(end.Kind == ActionKind.Stop ? "stopped" : "demoted")} on {end.Node} and could not come back: {obstacle}"))
            .FirstOrDefault();
    }

    /// <summary>What the start or promotion after an action would wait for; null for nothing.</summary>
    private static string? ObstacleAfter(
        PlannedAction end, Change change, Plan plan, List<string> silent, LostNodes lost, Lazy<Plan?> ifFit)
    {
        var snapshot = change.After;
        if (snapshot.HostCount > 1 && HasUsableNode(change.Before) && !HasUsableNode(snapshot))
        {
            return "no other node can run resources now. Bring one back first, shut all down with 'mkctl cluster stop'";
        }
        var driverless = NodesIn(snapshot, MemberState.Online)
            .Where(node => HasLostDriver(snapshot, node, end.Resource)).ToList();
        if (plan.Notices.FirstOrDefault(one => one.Code == "no-node" && one.Resource == end.Resource) is { } nowhere)
        {
            if (driverless is [var unfit, ..])
            {
                return $"{unfit} {Defect(unfit)}";
            }

            if (NeedsMore(change, end.Resource) || FitNodes.WouldKeep(end.Resource, snapshot, ifFit))
            {
                return $"{nowhere.Message}. Fix that first";
            }
        }
        if (UnreadyReplica(end, snapshot, plan) is { } replica)
        {
            var known = NodeAttributes.Obstacles(snapshot)
                .FirstOrDefault(one => one.Node == replica && one.Resource == end.Resource);
            return known is not null
                ? $"{replica} cannot take it over ({known.Code}): {known.Reason}. Fix that or wait for it"
                : $"its agent has not reported the replica on {replica} ready for promotion. Wait until it is in sync";
        }
        if (StartAfter(end, plan) is not { } start)
        {
            // What waits for a node that is not being fenced is left out of the plan, and so is all that depends on it.
            return lost.PlanOnceOff is { } other && (StartAfter(end, other) is not null
                || other.Actions.All(action => ActionKey.Of(action) != ActionKey.Of(end)))
                ? Lost(lost.Names[0])
                : null;
        }
        if (plan.Actions.TakeWhile(action => action.Kind == ActionKind.Fence)
            .FirstOrDefault(action => start.After.Contains(action.Id)) is { } fencing)
        {
            return Lost(fencing.Node);
        }
        if (Defect(start.Node) is { } defect && Defect(end.Node) is null)
        {
            return $"it would move to {start.Node}, which {defect}";
        }
        if (NodesIn(snapshot, MemberState.Online).Where(snapshot.HasOwnMaintenance).FirstOrDefault(node =>
            Claims.IsLookedFor(snapshot, new(node, end.Resource)) && Defect(node) is not null) is { } unasked)
        {
            return $"{unasked} is in maintenance and has to be probed first, but {Defect(unasked)}";
        }
        if (driverless.Concat(silent).FirstOrDefault(node => Claims.IsUnknown(snapshot, new(node, end.Resource)))
            is { } unprobed)
        {
            return $"{unprobed} has to be probed first, but {Defect(unprobed)}";
        }

        // An error of a File that this change replaces says nothing about the new one.
        var resource = InstanceNames.ResourceOf(end.Resource);
        return start.Kind == ActionKind.Start && LocalFiles.WhyUnfit(snapshot, start.Node, resource) is { } error
            && snapshot.FilesOf(resource).All(one => one.File.Equals(change.Before.Find(Kind.File, one.Name())?.File))
            ? $"{error}. Fix that first"
            : null;

        string? Defect(string node) => silent.Contains(node) ? "does not respond. Start its core"
            : HasLostDriver(snapshot, node, end.Resource) ? "has no working driver for it. Start that driver"
            : LateRequests.MayHit(snapshot, node) ? $"{LateRequests.Reason}. Repeat in a minute"
            : null;
    }

    /// <summary>A service that is between its stop and its start while the last node is drained.</summary>
    private static PlannedAction? Stranded(Change change, Lazy<Plan?> earlierPlan)
    {
        var (before, after) = (change.Before, change.After);
        var drainsLast = after.HostCount > 1 && HasUsableNode(before) && !HasUsableNode(after);
        return !drainsLast ? null : earlierPlan.Value?.Actions.FirstOrDefault(action =>
            action.Kind == ActionKind.Start && EmptyNodeRule.IsDrained(after, action.Node)
            && before.Members.Keys.Any(node => node != action.Node
                && before.Resources.GetValueOrDefault(new(node, action.Resource)) is { StartSequence: > 0 }));
    }

    /// <summary>The node of a replica whose lack of a score leaves a demoted primary without a successor.</summary>
    private static string? UnreadyReplica(PlannedAction end, ClusterSnapshot snapshot, Plan plan)
    {
        var resource = InstanceNames.ResourceOf(end.Resource);
        if (end.Kind != ActionKind.Demote || plan.Demands.GetValueOrDefault(resource) is not { Promoted: > 0 })
        {
            return null;
        }

        var places = plan.Placements.Where(place => InstanceNames.ResourceOf(place.Resource) == resource).ToList();
        var restartsThere = places.Exists(place => place.Node == end.Node) && plan.Actions.Any(action =>
            action.Kind == ActionKind.Stop && action.Node == end.Node && action.Resource == end.Resource);
        return restartsThere || places.Exists(place => place.Promoted) ? null : places.Find(place =>
            place.Node is { } node && node != end.Node
            && NodeAttributes.PromotionScoreAt(snapshot, new(node, place.Resource)) is null or < 0)?.Node;
    }

    private static bool NeedsMore(Change change, string instance) =>
        change.Before.DeclarationOf(instance) is { } old && change.After.DeclarationOf(instance) is { } next
        && next.Resource.Utilization.Any(need => need.Value > old.Resource.Utilization.GetValueOrDefault(need.Key));

    private static bool HasLostDriver(ClusterSnapshot snapshot, string node, string instance) =>
        snapshot.Reports.GetValueOrDefault(node) is { } report && snapshot.DeclarationOf(instance) is { } declared
        && report.LostAgentClasses.Contains(AgentClass.Of(declared.Resource.Agent));

    private static PlannedAction? StartAfter(PlannedAction end, Plan plan) => plan.Actions.FirstOrDefault(action =>
        action.Resource == end.Resource
        && action.Kind == (end.Kind == ActionKind.Stop ? ActionKind.Start : ActionKind.Promote));

    private static bool HasUsableNode(ClusterSnapshot snapshot) => NodesIn(snapshot, MemberState.Online).Any(node =>
        !EmptyNodeRule.IsDrained(snapshot, node)
        && snapshot.Find(Kind.Node, node)?.Node is { Maintenance: false, Role: not V1.NodeRole.Witness });

    private static string Lost(string node) =>
        $"it would wait until {node} has returned or is fenced. Repeat then, confirm that it is off with 'mkctl fence confirm {node}'";

    private static IEnumerable<string> NodesIn(ClusterSnapshot snapshot, params MemberState[] states) =>
        snapshot.Members.Where(member => states.Contains(member.Value.State)).Select(member => member.Key);

    /// <summary>The nodes that are neither online nor known to be off.</summary>
    private sealed class LostNodes(ClusterSnapshot snapshot, PlanQuery plans)
    {
        public List<string> Names { get; } = [.. NodesIn(snapshot, MemberState.Unclean, MemberState.Unspecified)];

        /// <summary>What would be done if they were all confirmed to be off; null where there are none.</summary>
        public Plan? PlanOnceOff => Names.Count == 0 ? null : field ??= plans.TryPlan(snapshot with
        {
            Members = snapshot.Members.SetItems(Names.Select(node =>
                KeyValuePair.Create(node, new MemberRecord { State = MemberState.Offline, Proof = new() }))),
        });
    }
}
