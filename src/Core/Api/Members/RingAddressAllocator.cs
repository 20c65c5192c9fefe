using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.State;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Members;

/// <summary>
/// Assigns a node its addresses on the heartbeat rings when it joins, and releases them when it is removed.
/// </summary>
internal static class RingAddressAllocator
{
    /// <summary>
    /// The rings with a new member on them. Where none is declared yet, each network that all members share gets one.
    /// </summary>
    public static IReadOnlyList<Object> WithMember(
        ClusterSnapshot snapshot, IReadOnlyList<ClusterMember> members, ClusterMember added, RingPairing pairing,
        uint port, DateTimeOffset now)
    {
        var rings = snapshot.OfKind(Object.SpecOneofCase.Ring).ToList();
        return rings.Count == 0
            ? Declare([.. members.Where(member => member.Name != added.Name), added], pairing, port, now)
            : [.. Add(rings, members, added, pairing).Select(ring => Changed(ring, _ => { }))];
    }

    /// <summary>The rings without a member that goes.</summary>
    public static IReadOnlyList<Object> WithoutMember(ClusterSnapshot snapshot, string node) =>
        [.. snapshot.OfKind(Object.SpecOneofCase.Ring)
            .Where(ring => ring.Ring.Addresses.Any(address => address.Node == node))
            .Select(ring => Changed(ring, spec =>
            {
                foreach (var address in spec.Addresses.Where(address => address.Node == node).ToList())
                {
                    spec.Addresses.Remove(address);
                }
            }))];

    private static List<Object> Declare(
        IReadOnlyList<ClusterMember> members, RingPairing pairing, uint port, DateTimeOffset now)
    {
        var ofFirst =
            from host in RingPairing.HostsOf(members[0]).Index()
            where host.Item is not null
            select new Object
            {
                Metadata = new() { Name = $"hb{host.Index}", Generation = 1, Created = now.ToTimestamp() },
                Ring = new() { Port = port, Addresses = { AddressOf(members[0], host.Item) } },
            };
        return members.Skip(1).Aggregate(ofFirst.ToList(), (rings, member) => Add(rings, members, member, pairing));
    }

    /// <summary>Returns copies of the rings on which a member gets an address.</summary>
    private static List<Object> Add(
        List<Object> rings, IReadOnlyList<ClusterMember> members, ClusterMember added, RingPairing pairing) =>
    [
        .. from pair in rings.Zip(pairing.Pair([.. rings.Select(ring => ring.Ring)], members, added))
           where pair.Second is not null
           select new Object(pair.First) { Ring = { Addresses = { AddressOf(added, pair.Second) } } },
    ];

    private static RingAddress AddressOf(ClusterMember member, string host) =>
        new() { Node = member.Name, Address = host };

    private static Object Changed(Object ring, Action<RingSpec> change)
    {
        var changed = ring.Clone();
        change(changed.Ring);
        changed.Metadata.Generation++;
        changed.Metadata.Revision = 0;
        return changed;
    }
}
