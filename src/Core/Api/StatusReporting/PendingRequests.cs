using Google.Protobuf.WellKnownTypes;
using Microkernel.Api.Admitting;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using NodeState = Microkernel.V1.NodeState;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.StatusReporting;

/// <summary>
/// Lists the operators' requests that are not fulfilled yet, with what blocks each and how to undo it. Pure.
/// </summary>
/// <param name="snapshot">The store.</param>
/// <param name="status">The status, with its nodes and resources.</param>
/// <param name="heldUp">Why resources are held up, by name.</param>
internal sealed class PendingRequests(
    ClusterSnapshot snapshot, GetStatusResponse status, IReadOnlyDictionary<string, string> heldUp)
{
    public IEnumerable<PendingRequest> All() =>
        StoredJobs.Pending(snapshot).Concat(OfNodes()).Concat(OfRecords()).Concat(OfDeclarations());

    private static PendingRequest Make(
        PendingKind kind, string of, string name, string what, string undo, string? obstacle = null,
        Timestamp? since = null) =>
        new()
        {
            Kind = kind,
            About = new ObjectReference { Kind = of, Name = name },
            Message = $"{name} {what}",
            Undo = undo,
            Obstacle = obstacle ?? "",
            Since = since,
        };

    private static string Names(IEnumerable<string> names) => string.Join(", ", names.Distinct());

    private IEnumerable<PendingRequest> OfNodes()
    {
        foreach (var node in status.Nodes)
        {
            var name = node.Name;
            var orphan = EmptyNodeRule.OrphanOn(snapshot, name);
            string? Obstacle() => node.Needed.Length > 0
                ? node.Needed
                : ObstacleOf(Copies((_, instance) => instance.Node == name)) ?? orphan;
            if (snapshot.FenceRequests.GetValueOrDefault(name) is { } fence)
            {
                yield return Make(PendingKind.Fence, "Node", name, "is to be fenced", $"mkctl cancel {name}",
                    snapshot.FenceResults.GetValueOrDefault(name) is { Failures: > 0 } failed ? failed.Reason : null,
                    fence.Time);
            }

            if (snapshot.Removals.GetValueOrDefault(name).Record is { } removal && removal.NodeId == node.Id)
            {
                yield return Make(
                    PendingKind.Removal, "Node", name, "is to be emptied and taken out of the cluster",
                    $"mkctl cancel {name}",
                    removal.Obstacle.Length > 0 ? removal.Obstacle : Obstacle(), removal.Time);
            }

            if (node.Id == 0 && NewNode.Is(snapshot, name))
            {
                yield return Make(PendingKind.Join, "Node", name,
                    $"waits for its host: 'mkctl node add {name}{(node.Witness ? " --witness" : "")}' prints what to run there",
                    $"mkctl node remove {name}");
            }

            if (node.State != NodeState.Offline && snapshot.Find(Object.SpecOneofCase.Node, name)!.Node.Leave)
            {
                yield return Make(
                    PendingKind.Leave, "Node", name, "is to go out of service", $"mkctl node up {name}", Obstacle());
            }
            else if (node.Standby && (orphan is not null || Copies((_, instance) => instance.Node == name).Any()))
            {
                yield return Make(
                    PendingKind.Standby, "Node", name, "is to be emptied for its standby", $"mkctl unstandby {name}",
                    Obstacle());
            }
        }
    }

    private IEnumerable<PendingRequest> OfRecords()
    {
        foreach (var (name, move) in snapshot.Moves.OrderBy(pair => pair.Key, StringComparer.Ordinal))
        {
            yield return Make(PendingKind.Move, KindOf(name), name, move.To.Length > 0
                ? $"is to move to {move.To}"
                : $"is to leave {move.From}",
                $"mkctl cancel {name}", heldUp.GetValueOrDefault(name), move.Time);
        }

        foreach (var restart in snapshot.Restarts.OrderBy(pair => pair.Key, StringComparer.Ordinal)
            .Select(pair => pair.Value).DistinctBy(one => one.Resource))
        {
            yield return Make(
                PendingKind.Restart, KindOf(restart.Resource), restart.Resource, "is to be restarted",
                $"mkctl cancel {restart.Resource}",
                ObstacleOf(
                    Copies((resource, _) => restart.Resource == resource.Name || restart.Resource == resource.Group)),
                restart.Time);
        }

        // A node that is off forgets its failures when it boots.
        foreach (var cleanups in snapshot.Cleanups.Keys.Where(
            at => snapshot.Members.GetValueOrDefault(at.Node)?.State == MemberState.Online)
            .GroupBy(at => InstanceNames.ResourceOf(at.Resource), at => at.Node)
            .OrderBy(group => group.Key, StringComparer.Ordinal))
        {
            yield return Make(
                PendingKind.Cleanup, "Resource", cleanups.Key,
                $"is to be cleaned up on {Names(cleanups.Order(StringComparer.Ordinal))}", "");
        }
    }

    private IEnumerable<PendingRequest> OfDeclarations()
    {
        foreach (var resource in status.Resources.Where(
            resource => resource is { Disabled: true, Instances.Count: > 0 }))
        {
            var name = resource.Name;
            var obstacle = ObstacleOf(resource.Instances.Select(instance => (resource, instance)));
            var isOwn = snapshot.Find(Object.SpecOneofCase.Resource, name)?.Resource.TargetRole == TargetRole.Stopped;
            yield return resource.Deleted
                ? Make(PendingKind.Deletion, "Resource", name, "is deleted, and is to stop", "", obstacle)
                : Make(
                    PendingKind.Disable, "Resource", name, "is disabled, and is to stop",
                    $"mkctl enable {(isOwn ? name : resource.Group)}", obstacle);
        }
        foreach (var ban in snapshot.OfKind(Object.SpecOneofCase.Location).Where(Bans.IsBan)
            .Select(found => found.Location))
        {
            if (Copies((resource, instance) => Bans.Hits(ban, resource, instance)).ToList() is { Count: > 0 } copies)
            {
                yield return Make(PendingKind.Ban, KindOf(ban.Resource), ban.Resource,
                    ban.Role == Role.Promoted
                        ? $"is to be demoted on {ban.Node}"
                        : $"is banned from {ban.Node}, and is to leave",
                    $"mkctl unban {ban.Resource} {ban.Node}", ObstacleOf(copies));
            }
        }
    }

    private IEnumerable<(ResourceStatus Resource, InstanceStatus Instance)> Copies(
        Func<ResourceStatus, InstanceStatus, bool> which) =>
        from resource in status.Resources
        from instance in resource.Instances
        where which(resource, instance)
        select (resource, instance);

    /// <summary>Why one of some copies is not stopped.</summary>
    private string? ObstacleOf(IEnumerable<(ResourceStatus Resource, InstanceStatus Instance)> copies) =>
        copies.Select(copy =>
        {
            var name = copy.Instance.Name;
            var node = copy.Instance.Node;
            return status.Maintenance ? "the cluster is in maintenance"
                : !copy.Resource.Managed ? $"{name} is unmanaged or in maintenance"
                : !snapshot.IsManagedOn(name, node) ? $"{node} is in maintenance"
                : copy.Instance.State == RunState.Unclean ? $"{node} is lost and not fenced"
                : snapshot.Resources.GetValueOrDefault(new ResourceOnNode(
                    node, name))?.State == RecordedState.StopFailed ? $"{name} failed to stop on {node}"
                : null;
        }).OfType<string>().FirstOrDefault();

    private string KindOf(string name) =>
        snapshot.Find(Object.SpecOneofCase.Group, name) is null ? "Resource" : "Group";
}
