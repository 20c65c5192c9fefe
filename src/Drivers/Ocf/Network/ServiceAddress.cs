using System.Net;
using System.Net.NetworkInformation;
using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf;

/// <summary>The address of a resource.</summary>
/// <param name="Ip">The address.</param>
/// <param name="Nic">The interface that the resource names; empty if the routes decide.</param>
internal sealed record ServiceAddress(IPAddress Ip, string Nic)
{
    public bool IsPresent => Assigned().Any(one => one.Own.Address.Equals(Ip));

    /// <summary>Lists the addresses of this host, without those on the loopback.</summary>
    public static IEnumerable<IPAddress> OfHost() => Assigned().Select(one => one.Own.Address);

    public static bool IsAgent(string agent) =>
        agent is "ocf:heartbeat:IPaddr" or "ocf:heartbeat:IPaddr2" or "ocf:heartbeat:IPv6addr";

    /// <summary>Returns null for a resource that is no address.</summary>
    public static ServiceAddress? Of(string agent, AgentParameters parameters)
    {
        var given = parameters.Values;
        return IsAgent(agent)
            && IPAddress.TryParse(given.GetValueOrDefault("ip") ?? given.GetValueOrDefault("ipv6addr"), out var ip)
                ? new(ip, given.GetValueOrDefault("nic", "").Split(':')[0])
                : null;
    }

    /// <summary>Returns the interface that has or would get the address; null if none is on its network.</summary>
    public string? FindLink() => Nic.Length > 0 ? Nic : (
        from one in Assigned()
        where new IPNetwork(one.Own.Address, one.Own.PrefixLength).Contains(Ip)
        orderby one.Own.Address.Equals(Ip) descending, one.Own.PrefixLength descending
        select one.Link).FirstOrDefault();

    private static IEnumerable<(string Link, UnicastIPAddressInformation Own)> Assigned() =>
        from link in NetworkInterface.GetAllNetworkInterfaces()
        where link.NetworkInterfaceType != NetworkInterfaceType.Loopback
        from own in link.GetIPProperties().UnicastAddresses
        select (link.Name.Split(':')[0], own);
}
