using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace Microkernel.Api.Admitting;

/// <summary>The addresses that this host has for itself, as opposed to those that were added for services.</summary>
internal static class HostAddresses
{
    /// <summary>
    /// The oldest address of each interface and family. Linux lists that first for IPv4, last for IPv6.
    /// </summary>
    public static IEnumerable<string> Read() =>
        from link in NetworkInterface.GetAllNetworkInterfaces()
        from family in link.GetIPProperties().UnicastAddresses.Select(one => one.Address)
            .Where(address => !address.IsIPv6LinkLocal).GroupBy(address => address.AddressFamily)
        select $"{(family.Key == AddressFamily.InterNetwork ? family.First() : family.Last())}";

    /// <summary>Those and the addresses of services.</summary>
    public static IEnumerable<string> All() => Assigned().Select(one => $"{one.Address}");

    /// <summary>The networks that this host reaches without a router.</summary>
    public static IEnumerable<IPNetwork> Networks() =>
        Assigned().Select(one => new IPNetwork(one.Address, one.PrefixLength)).Distinct();

    private static IEnumerable<UnicastIPAddressInformation> Assigned() =>
        NetworkInterface.GetAllNetworkInterfaces().SelectMany(link => link.GetIPProperties().UnicastAddresses)
            .Where(one => !one.Address.IsIPv6LinkLocal && !IPAddress.IsLoopback(one.Address));
}
