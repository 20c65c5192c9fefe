using System.Net;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.Node.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Admitting;

/// <summary>No resource takes an address that a host or another machine has for itself, and would lose.</summary>
internal static class HostAddressRule
{
    public static IEnumerable<(Object Resource, string Address)> Added(ClusterSnapshot before, ClusterSnapshot after) =>
        AddressesIn(after).ExceptBy(AddressesIn(before).Select(use => use.Address), use => use.Address);

    public static async Task<IEnumerable<Objection>> CheckAsync(Change change, IHostChecks hosts, CancellationToken ct)
    {
        var (before, after, isForced, answers) = change;
        var added = Added(before, after).ToList();
        if (added.Count == 0)
        {
            return [];
        }

        var declared = after.OfKind(Kind.Ring).SelectMany(ring => ring.Ring.Addresses)
            .Select(one => (one.Node, one.Address))
            .Concat(after.OfKind(Kind.Node).SelectMany(node => node.Node.Addresses.Select(one => (node.Name(), one))));
        var answered = isForced ? [] : await answers.Value;
        var found = answered.SelectMany(answer => answer.Value.HostAddresses.Select(one => (answer.Key, one))).ToList();
        // One that a node has is a running service to be adopted. A core of 0.4.0 does not say which it has.
        var areAllKnown = answered.Count > 0 && answered.Values.All(answer => answer.AllAddresses.Count > 0);
        var unheld = added.FindAll(use => areAllKnown && after.IsManaged(use.Resource)
            && !answered.Values.Any(answer => answer.AllAddresses.Contains(use.Address)));
        var owners = await hosts.OwnersAsync(unheld, ct);
        var ofOtherMachines = unheld.Where(use => owners.ContainsKey(use.Address)).Select(use => new Objection(
            $"{use.Resource.Title()}: another machine ({owners[use.Address]}) already answers for {use.Address}. "
            + "Choose a free address"));

        // A service address can be the only one of its interface. Such a service is adopted while it is not managed.
        return ofOtherMachines.Concat(
            from use in added
            from own in after.IsManaged(use.Resource) ? declared.Concat(found) : declared
            where IPAddress.TryParse(own.Item2, out var address) && $"{address}" == use.Address
            select new Objection(
                $"{use.Resource.Title()}: {use.Address} is the address of the host {own.Item1}, which would lose it when the resource stops or moves. Choose a free address"));
    }

    private static IEnumerable<(Object Resource, string Address)> AddressesIn(ClusterSnapshot snapshot) =>
        from resource in snapshot.Planned
        where resource.Resource is not null
        from use in ExclusiveUses.Of(resource, snapshot.Agents)
        where use.Kind == "address"
        select (resource, use.Name);
}
