using Etcdserverpb;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Model;
using Microkernel.Node.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Core.State;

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
            .Select(scope => StateWriter.Put(StateKeys.Refresh(scope), new Empty()));

    /// <summary>
    /// What people may have changed by hand: it was not managed, or not declared, before a change and is after it.
    /// </summary>
    public static IReadOnlyCollection<ResourceOnNode> CalledFor(ClusterSnapshot before, ClusterSnapshot after)
    {
        if (before.Cluster.Maintenance && !after.Cluster.Maintenance)
        {
            return [All];
        }

        var nodes = after.OfKind(Object.SpecOneofCase.Node).Select(node => node.Name()).ToList();
        return
        [
            .. nodes.Where(node => before.HasOwnMaintenance(node) && !after.HasOwnMaintenance(node))
                .Select(node => All with { Node = node }),
            .. after.OfKind(Object.SpecOneofCase.Resource)
                .Where(resource => before.Find(Object.SpecOneofCase.Resource, resource.Name()) is { } old
                    ? !before.IsManaged(old) && after.IsManaged(resource)
                    // Records outlive a deletion.
                    : nodes.Exists(node => before.Resources.ContainsKey(new ResourceOnNode(node, resource.Name()))))
                .Select(resource => All with { Resource = resource.Name() }),
        ];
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
            snapshot.Reports.GetValueOrDefault(at.Node) is { Refreshes: true }
            && snapshot.DeclarationOf(resource) is not null &&
            // Where a resource is not looked for, nothing would end the doubt.
            (record.State != RecordedState.Stopped || !snapshot.NotProbedOn(at.Node).Contains(resource));

        bool IsLater(ResourceOnNode scope) => snapshot.Refreshes.GetValueOrDefault(scope) > record.LookedRevision;
    }
}
