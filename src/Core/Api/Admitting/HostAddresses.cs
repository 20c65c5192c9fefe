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
}
