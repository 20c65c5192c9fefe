using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Kernel.Transitions.Notifications;

/// <summary>
/// A notification of an action on a clone's instances: who gets it, and what it says. Its lists describe the state
/// before the action; an agent derives the state after it. Pure.
/// </summary>
internal static class CloneNotification
{
    /// <summary>Instances that run now and can be notified.</summary>
    public static IReadOnlyList<ResourceOnNode> Audience(ClusterSnapshot snapshot, string resource) =>
        [.. CloneInstanceLists.Instances(snapshot, resource)
            .Where(one => CloneInstanceLists.IsActive(one.Record) &&
                snapshot.Members.GetValueOrDefault(one.At.Node)?.State == MemberState.Online)
            .Select(one => one.At)];

    /// <summary>What a lost node did not come to do: stop its instances that want the others to know, demoted before.
    /// </summary>
    public static ILookup<string, PlannedAction> Losses(ClusterSnapshot before, string node) => before.Resources
        .Where(pair => pair.Key.Node == node && CloneInstanceLists.IsActive(pair.Value) &&
            before.CloneOf(InstanceNames.ResourceOf(pair.Key.Resource)) is { Notify: true })
        .SelectMany(
            pair => pair.Value.Promoted ? (ActionKind[])[ActionKind.Demote, ActionKind.Stop] : [ActionKind.Stop],
            (pair, kind) => new PlannedAction
            {
                Id = 0,
                Kind = kind,
                Node = node,
                Resource = pair.Key.Resource,
                Reason = "its node was fenced",
            })
        .ToLookup(action => InstanceNames.ResourceOf(action.Resource));

    /// <summary>The clone's instances before the actions, and the actions, as agents read them.</summary>
    /// <param name="snapshot">The store before the actions.</param>
    /// <param name="resource">The cloned resource.</param>
    /// <param name="actions">All that is planned.</param>
    public static Dictionary<string, string> Of(
        ClusterSnapshot snapshot, string resource, IEnumerable<PlannedAction> actions) =>
        CloneInstanceLists.Of(
            snapshot, resource, actions.Where(action => InstanceNames.ResourceOf(action.Resource) == resource)
                .ToLookup(action => ActionKey.NameOf(action.Kind), action => new ResourceOnNode(
                    action.Node, action.Resource)));
}
