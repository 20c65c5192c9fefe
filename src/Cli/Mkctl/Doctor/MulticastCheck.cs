using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace Microkernel.Cli.Doctor;

/// <summary>Whether multicast works on each network of this host; only rings that say so use it.</summary>
internal static class MulticastCheck
{
    // An address of the organization's own scope (RFC 2365), which no ring has by default.
    private static readonly IPAddress Group = IPAddress.Parse("239.192.74.11");
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(500);

    /// <summary>Sends a datagram to a group on each interface, and looks whether it comes back.</summary>
    public static IEnumerable<Finding> Look()
    {
        var links = NetworkInterface.GetAllNetworkInterfaces()
            .Where(link => link.OperationalStatus == OperationalStatus.Up
                && link.NetworkInterfaceType != NetworkInterfaceType.Loopback)
            .Select(link => (link.Name, Address: link.GetIPProperties().UnicastAddresses
                .Select(unicast => unicast.Address).FirstOrDefault(a => a.AddressFamily == AddressFamily.InterNetwork)))
            .Where(link => link.Address is not null).ToList();
        if (links.Count == 0)
        {
            yield return Finding.Critical(
                "networks", "No network with an IPv4 address is up.", "Bring one up: ip link, ip address.");
            yield break;
        }

        var deaf = links.Where(link => !Hears(link.Address!)).Select(link => link.Name).ToList();
        yield return deaf.Count == 0
            ? Finding.Good("multicast", $"It works on {string.Join(", ", links.Select(link => link.Name))}.")
            : Finding.Warning(
                "multicast", $"It does not work on {string.Join(", ", deaf)}.",
                "Leave rings there without 'multicast', or allow it: ip link set DEV multicast on; see firewalls.");
    }

    private static bool Hears(IPAddress address)
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        try
        {
            socket.Bind(new IPEndPoint(IPAddress.Any, 0));
            socket.SetSocketOption(
                SocketOptionLevel.IP, SocketOptionName.MulticastInterface, address.GetAddressBytes());
            socket.SetSocketOption(
                SocketOptionLevel.IP, SocketOptionName.AddMembership, new MulticastOption(Group, address));
            socket.SetSocketOption(SocketOptionLevel.IP, SocketOptionName.MulticastLoopback, true);
            socket.ReceiveTimeout = (int)Patience.TotalMilliseconds;
            socket.SendTo("mkctl doctor"u8, new IPEndPoint(Group, ((IPEndPoint)socket.LocalEndPoint!).Port));
            return socket.Receive(new byte[64]) > 0;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
