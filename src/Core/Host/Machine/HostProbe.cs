using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Microkernel.Kernel.Heartbeat;

namespace Microkernel.Core.Machine;

/// <summary>Probes neighbours only: a router or a firewall in between could answer for a host.</summary>
internal sealed class HostProbe(TimeProvider time) : IHostProbe
{
    /// <summary>TCP_INFO begins with the state. In TCP_FIN_WAIT2, the other kernel has acknowledged our FIN.</summary>
    private const int TcpInfo = 11, FinWait2 = 5;

    private const int ArpRequests = 10;

    public bool CanAskArp(IReadOnlyList<IPAddress> addresses)
    {
        using var arp = OpenArp(addresses);
        return arp is not null;
    }

    public bool HasCarrier(IPAddress own) => SubnetsWith([own])
        .Any(one => one.Link.OperationalStatus is OperationalStatus.Up or OperationalStatus.Unknown);

    public async Task<bool> AnswersArpAsync(IPAddress address, TimeSpan timeout, CancellationToken ct)
    {
        using var arp = OpenArp([address]);
        for (var sent = 0; arp is not null && sent < ArpRequests; sent++)
        {
            arp.Ask(address);
            await Task.Delay(timeout / ArpRequests, time, ct);
            if (arp.HasReplyFrom(address))
            {
                return true;
            }
        }

        return false;
    }

    public async Task<bool> IsFrozenAsync(IPEndPoint listener, TimeSpan timeout, CancellationToken ct)
    {
        if (!SubnetsWith([listener.Address]).Any())
        {
            return false;
        }

        using var late = new CancellationTokenSource(timeout / 2, time);
        try
        {
            using var socket = new Socket(listener.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            await socket.ConnectAsync(listener, late.Token);
            socket.Shutdown(SocketShutdown.Send);
            await Task.Delay(timeout, time, ct);
            var state = new byte[1];
            socket.GetRawSocketOption((int)ProtocolType.Tcp, TcpInfo, state);
            return state[0] == FinWait2 && socket.Available == 0;
        }
        catch (Exception e) when (e is SocketException or OperationCanceledException)
        {
            return false;
        }
    }

    private static ArpSocket? OpenArp(IReadOnlyList<IPAddress> addresses) =>
        SubnetsWith(addresses).Select(own => ArpSocket.TryOpen(own.Link, own.Address)).FirstOrDefault();

    private static IEnumerable<(NetworkInterface Link, IPAddress Address)> SubnetsWith(
        IReadOnlyList<IPAddress> addresses) =>
        from link in NetworkInterface.GetAllNetworkInterfaces()
        from own in link.GetIPProperties().UnicastAddresses
        where addresses.All(new IPNetwork(own.Address, own.PrefixLength).Contains)
        select (link, own.Address);
}
