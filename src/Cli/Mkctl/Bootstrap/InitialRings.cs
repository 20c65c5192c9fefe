using System.Net;
using Microkernel.V1;

namespace Microkernel.Cli.Bootstrap;

/// <summary>The heartbeat rings of a cluster whose members all exist from the start, so that none joins.</summary>
internal static class InitialRings
{
    /// <summary>
    /// Returns a ring for each place at which every member has an IP address of its own, as a join declares them.
    /// </summary>
    public static List<V1.Object> Of(IReadOnlyList<(string Name, string[] Hosts)> members) =>
    [
        .. from place in Enumerable.Range(0, members.Min(member => member.Hosts.Length))
           let addresses = members.Select(member =>
               new RingAddress { Node = member.Name, Address = member.Hosts[place] }).ToList()
           where members.Count > 1 && addresses.TrueForAll(IsUsable)
               && addresses.DistinctBy(one => one.Address).Count() == members.Count
           select new V1.Object
           {
               Metadata = new ObjectMeta { Name = $"hb{place}" },
               Ring = new RingSpec { Addresses = { addresses } },
           },
    ];

    private static bool IsUsable(RingAddress on) =>
        IPAddress.TryParse(on.Address, out var address) && !IPAddress.IsLoopback(address);
}
