using System.Net;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.Node.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Admitting;

/// <summary>No resource takes an address that a host has for itself, and would lose.</summary>
internal static class HostAddressRule
{
    public static IEnumerable<(Object Resource, string Address)> Added(ClusterSnapshot before, ClusterSnapshot after) =>
        AddressesIn(after).ExceptBy(AddressesIn(before).Select(use => use.Address), use => use.Address);

    /// <summary>The resources whose address may be answered for by a node, as when a service is adopted.</summary>
    /// <remarks>A core of 0.4.0 does not say which addresses it has.</remarks>
    public static IEnumerable<string> WithAddressOfCluster(
        ClusterSnapshot before, ClusterSnapshot after, IReadOnlyCollection<CheckResponse> answers)
    {
        var known = AddressesIn(before).Select(use => use.Address)
            .Concat(answers.SelectMany(answer => answer.AllAddresses)).ToHashSet();
        var areAllKnown = answers.All(answer => answer.AllAddresses.Count > 0);
        return AddressesIn(after).Where(use => !areAllKnown || known.Contains(use.Address))
            .Select(use => use.Resource.Name());
    }

    public static IEnumerable<Objection> Check(
        ClusterSnapshot before, ClusterSnapshot after, Dictionary<string, CheckResponse> answers)
    {
        var declared = after.OfKind(Kind.Ring).SelectMany(ring => ring.Ring.Addresses)
            .Select(one => (one.Node, one.Address))
            .Concat(after.OfKind(Kind.Node).SelectMany(node => node.Node.Addresses.Select(one => (node.Name(), one))));
        var found = answers.SelectMany(answer => answer.Value.HostAddresses.Select(one => (answer.Key, one))).ToList();

        // A service address can be the only one of its interface. Such a service is adopted while it is not managed.
        return
            from use in Added(before, after)
            from own in after.IsManaged(use.Resource) ? declared.Concat(found) : declared
            where IPAddress.TryParse(own.Item2, out var address) && $"{address}" == use.Address
            select new Objection(
                $"{use.Resource.Title()}: {use.Address} is the address of the host {own.Item1}, which would lose it when the resource stops or moves. Choose a free address");
    }

    private static IEnumerable<(Object Resource, string Address)> AddressesIn(ClusterSnapshot snapshot) =>
        from resource in snapshot.Planned
        where resource.Resource is not null
        from use in ExclusiveUses.Of(resource, snapshot.Agents)
        where use.Kind == "address"
        select (resource, use.Name);
}
