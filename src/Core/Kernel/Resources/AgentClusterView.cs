using Microkernel.Driver.V1;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Resources;

/// <summary>The view of the cluster's nodes that agents may query.</summary>
internal static class AgentClusterView
{
    /// <summary>
    /// Facts of each node, as an operation on a resource sees them. Attributes of all nodes go to clones alone:
    /// there are many, and others only ask for those of the nodes that the operation is about.
    /// </summary>
    public static IEnumerable<NodeFacts> Of(
        ClusterSnapshot snapshot, ResourceDefinition definition, string self, string peer)
    {
        var reported = NodeAttributes.Reported(snapshot);
        foreach (var node in snapshot.OfKind(Object.SpecOneofCase.Node))
        {
            var name = node.Name();
            var online = snapshot.Members.GetValueOrDefault(name)?.State == MemberState.Online;
            var facts = new NodeFacts { Name = name, Id = node.Node.Id, Online = online };
            if (online && snapshot.Resources.IsPlain(new(name, definition.Name)))
            {
                // Parsing these records would cost more than all else here.
                facts.State = ResourceState.Stopped;
            }
            else if (online && snapshot.Resources.GetValueOrDefault(new(name, definition.Name)) is { } record
                && !StaleRecordFilter.IsOfEarlierBoot(snapshot, name, record))
            {
                facts.State = StateOf(record);
            }

            if (definition.Cloned is not null || name == self || name == peer)
            {
                foreach (var (attribute, value) in NodeAttributes.Merge(
                    node, reported[name].Select(one => (one.Name, one.Record.Value))))
                {
                    facts.Attributes[attribute] = value;
                }
            }

            if (name == self)
            {
                facts.Addresses.Add(AddressesOf(snapshot, name));
            }

            yield return facts;
        }
    }

    private static IEnumerable<string> AddressesOf(ClusterSnapshot snapshot, string node) =>
        from ring in snapshot.OfKind(Object.SpecOneofCase.Ring).OrderBy(ring => ring.Name(), StringComparer.Ordinal)
        from address in ring.Ring.Addresses
        where address.Node == node
        select address.Address;

    public static ResourceState StateOf(ResourceRecord record) => record.State switch
    {
        RecordedState.Stopped => ResourceState.Stopped,
        // Not before the promotion has ended: other instances then expect the attributes that it sets, and pgsql waits
        // for them.
        RecordedState.Started => record is { Promoted: true, Pending: not PendingOrder.Promote }
            ? ResourceState.Promoted
            : ResourceState.Started,
        RecordedState.Failed or RecordedState.StopFailed => ResourceState.Failed,
        _ => ResourceState.Unspecified,
    };
}
