using System.Net;
using Microkernel.Api.Security;
using Microkernel.Kernel.Configuration;
using Microkernel.V1;

namespace Microkernel.Api.Members;

/// <summary>Decides which address of a new member belongs on which ring. Pure.</summary>
/// <param name="networks">Those of the host that decides, which is on the rings itself.</param>
/// <param name="areDetected">Whether nobody has chosen the new member's addresses or their order.</param>
internal sealed class RingPairing(IReadOnlyList<IPNetwork> networks, bool areDetected)
{
    /// <summary>A member's addresses by their place; null for a name or the loopback, which no ring takes.</summary>
    public static List<string?> HostsOf(ClusterMember member) =>
    [
        .. member.Addresses.Select(address => PeerDialer.Split(address).Host)
            .Select(host => IPAddress.TryParse(host, out var ip) && !IPAddress.IsLoopback(ip) ? host : null),
    ];

    /// <summary>
    /// Returns the new member's address for each ring, or null. An address goes to the ring of its network. Between
    /// routed networks only the order tells: the ring with a member's n-th address gets the new member's n-th.
    /// </summary>
    public string?[] Pair(IReadOnlyList<RingSpec> rings, IEnumerable<ClusterMember> members, ClusterMember added)
    {
        var paired = new string?[rings.Count];
        var hosts = HostsOf(added);
        Assign((known, place) => NetworkOf(known.Address) is { } network && network == NetworkOf(hosts[place]!));
        if (!areDetected || paired.All(host => host is null))
        {
            Assign((known, place) => members.Any(member =>
                member.Name == known.Node && HostsOf(member).ElementAtOrDefault(place) == known.Address));
        }

        return paired;

        void Assign(Func<RingAddress, int, bool> belongsWith)
        {
            foreach (var (place, host) in hosts.Index().Where(one => one.Item is { } own && !paired.Contains(own)))
            {
                var ring = Enumerable.Range(0, rings.Count).FirstOrDefault(
                    index => paired[index] is null && rings[index].Addresses.Any(known => belongsWith(known, place))
                        && rings[index].Addresses.All(known => known.Node != added.Name && known.Address != host),
                    defaultValue: -1);
                if (ring >= 0)
                {
                    paired[ring] = host;
                }
            }
        }
    }

    private IPNetwork? NetworkOf(string host) => IPAddress.TryParse(host, out var address)
        ? networks.Where(network => network.Contains(address)).Cast<IPNetwork?>().MaxBy(one => one!.Value.PrefixLength)
        : null;
}
