using Etcdserverpb;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Model;
using Microkernel.Node.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.State;

/// <summary>
/// Has resources probed again. A refresh is written in the transaction that calls for it, so no plan is made from what
/// was seen before. Pure.
/// </summary>
internal static class Refreshes
{
    /// <summary>
    /// Beyond so many, everything is probed: an external etcd takes few operations in one transaction.
    /// </summary>
    private const int ScopesMax = 16;

    /// <summary>Every resource on every node.</summary>
    public static readonly ResourceOnNode All = new("", "");

    /// <summary>Writes that ask for probes; an empty name of a node or resource stands for all.</summary>
    public static IEnumerable<RequestOp> Writes(IReadOnlyCollection<ResourceOnNode> scopes) =>
        (scopes.Count > ScopesMax ? [All] : scopes)
            .Select(scope => Tables.Refreshes.Put(scope, new Empty()));

    /// <summary>
    /// What a change has to have probed: all that the cluster takes over from people, who may have started or moved it,
    /// and all that is still in their hands on a node that is to count as empty.
    /// </summary>
    public static IReadOnlyCollection<ResourceOnNode> CalledFor(ClusterSnapshot before, ClusterSnapshot after)
    {
        if (before.Cluster.Maintenance && !after.Cluster.Maintenance)
        {
            return [All];
        }

        var nodes = after.OfKind(Object.SpecOneofCase.Node).Select(node => node.Name()).ToList();
        var resources = after.OfKind(Object.SpecOneofCase.Resource);
        var deleted = after.Deleted.Where(found => found.Resource is not null
            && before.Find(Object.SpecOneofCase.Resource, found.Name()) is not null);
        var scopes = resources.Concat(deleted).Where(IsTakenOver)
            .Select(resource => All with { Resource = resource.Name() }).ToHashSet();
        foreach (var node in nodes.Where(node => before.Resources.HasAnyOn(node)))
        {
            var endsMaintenance = before.HasOwnMaintenance(node) && !after.HasOwnMaintenance(node);
            var isEmptied = Serves(before, node) && !Serves(after, node);
            if (endsMaintenance || (!Serves(before, node) && Serves(after, node))
                || (isEmptied && Unmanaged(after, node).Any()))
            {
                scopes.Add(All with { Node = node });
            }
            if (endsMaintenance)
            {
                scopes.UnionWith(before.Resources.NotableOn(node)
                    .Select(pair => All with { Resource = InstanceNames.ResourceOf(pair.Key.Resource) }));
            }
        }
        return scopes;

        bool IsTakenOver(Object resource) => before.Find(Object.SpecOneofCase.Resource, resource.Name()) is { } old
            ? (!before.IsManaged(old) && after.IsManaged(resource))
                || (!IsInCharge(before, old) && IsInCharge(after, resource))
                || ShapeOf(before, old) != ShapeOf(after, resource)
            // Records outlive a deletion.
            : nodes.Exists(node => before.Resources.ContainsKey(new ResourceOnNode(node, resource.Name()))
                || before.Resources.ContainsKey(new ResourceOnNode(node, $"{resource.Name()}:0")));
    }

    /// <summary>The resources that a person may have started on a node, or moved to it, unnoticed.</summary>
    public static IEnumerable<Object> Unmanaged(ClusterSnapshot snapshot, string node)
    {
        var movable = snapshot.Members.Keys.Where(snapshot.HasOwnMaintenance).SelectMany(snapshot.Resources.NotableOn)
            .Select(pair => InstanceNames.ResourceOf(pair.Key.Resource)).ToHashSet();
        return snapshot.OfKind(Object.SpecOneofCase.Resource).Where(resource =>
            snapshot.HasOwnMaintenance(node) || !IsInCharge(snapshot, resource) || movable.Contains(resource.Name()));
    }

    /// <summary>
    /// Whether a record is from before the last refresh. An action or a migration under way ends first.
    /// </summary>
    public static bool IsDue(ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record)
    {
        if (snapshot.Refreshes.IsEmpty
            || record is not { Pending: PendingOrder.Unspecified, MigratedTo: "", ExpectedFrom: "" })
        {
            return false;
        }

        var resource = InstanceNames.ResourceOf(at.Resource);
        return (IsLater(All) || IsLater(All with { Node = at.Node }) || IsLater(All with { Resource = resource }) ||
                IsLater(at with { Resource = resource })) &&
            snapshot.DeclarationOf(resource) is not null &&
            // Where a resource is not looked for, nothing would end the doubt.
            (record.State != RecordedState.Stopped || !snapshot.NotProbedOn(at.Node).Contains(resource));

        bool IsLater(ResourceOnNode scope) => snapshot.Refreshes.GetValueOrDefault(scope) > record.LookedRevision;
    }

    /// <summary>A disabled resource is not monitored, and may be tried out by hand.</summary>
    private static bool IsInCharge(ClusterSnapshot snapshot, Object resource) =>
        snapshot.IsManaged(resource) && !snapshot.IsDisabled(resource)
        && snapshot.Find(Object.SpecOneofCase.Cluster, Defaults.ClusterName) is not { Cluster.StopAllResources: true };

    private static bool Serves(ClusterSnapshot snapshot, string node) => !snapshot.Removals.ContainsKey(node)
        && snapshot.Find(Object.SpecOneofCase.Node, node)?.Node is { Leave: false, Role: not V1.NodeRole.Witness };

    /// <summary>What decides the names of a resource's records, and whether they have a role.</summary>
    private static (bool IsUnique, bool HasRoles) ShapeOf(ClusterSnapshot snapshot, Object resource) =>
        snapshot.CloneOf(resource.Name()) is { } clone ? (clone.GloballyUnique, clone.Promotable is not null) : default;
}
