using System.Net;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd.Configuration;

namespace Microkernel.Drivers.Drbd;

/// <summary>
/// Tells DRBD of peers that the cluster has fenced. By itself it notices a dead one after up to two <c>ping-int</c>, 20
/// s, and all writes wait until then.
/// </summary>
/// <remarks>
/// Their sockets are closed, as by a reset from the peer: what follows is DRBD's usual way, its handler included. A
/// disconnect would leave it standing alone if this driver died before it connected again.
/// </remarks>
internal static class FencedPeers
{
    private static readonly HostTool Ss = new("ss", "iproute2", TimeSpan.FromSeconds(10));

    /// <summary>Returns the peers that a notification reports stopped and that are not online.</summary>
    public static IEnumerable<DrbdHost> In(
        IReadOnlyDictionary<string, string> news, IEnumerable<NodeFacts> nodes, DrbdResource resource)
    {
        if (news.GetValueOrDefault("notify_type") != "post" || news.GetValueOrDefault("notify_operation") != "stop")
        {
            return [];
        }

        var off = nodes.Where(node => !node.Online).Select(node => node.Name)
            .Intersect(news.GetValueOrDefault("notify_stop_uname", "").Split(' '));
        return resource.Spec.PeersOf(resource.Node).IntersectBy(off, peer => peer.Node);
    }

    /// <summary>
    /// Closes the connections with a peer. Where the tool is missing or the kernel cannot, DRBD's own timeouts do it.
    /// </summary>
    public static async Task CutAsync(DrbdHost own, DrbdHost peer, CancellationToken deadline)
    {
        if (Ss.Problem is null)
        {
            // If an attempt to reconnect is aborted, DRBD stands alone from then on.
            await Ss.TryRunAsync(deadline, "--kill", "--tcp", "--numeric", "state", "established", FilterOf(own, peer));
        }
    }

    /// <summary>Returns what selects those connections for ss(8); either side may have dialled.</summary>
    public static string FilterOf(DrbdHost own, DrbdHost peer) => string.Join(" or ", Ends(own, peer).Zip(
        Ends(peer, own),
        (here, there) => $"( dst [{there.Address}] and ( dport = :{there.Port} or sport = :{here.Port} ) )"));

    private static IEnumerable<IPEndPoint> Ends(DrbdHost host, DrbdHost other) =>
        (host.AddressesTo.GetValueOrDefault(other.Node) ?? [host.Address])
            .Select(address => IPEndPoint.Parse(address.Split(' ')[1]));
}
