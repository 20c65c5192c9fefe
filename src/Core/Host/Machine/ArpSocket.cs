using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace Microkernel.Core.Machine;

/// <summary>ARP on one Ethernet link (RFC 826). The kernel's own table keeps a lost host for half a minute.</summary>
internal sealed class ArpSocket(Socket socket, byte[] hardware, IPAddress own) : IDisposable
{
    private const short EtherType = 0x0806;
    private const int FrameBytes = 42, OperationAt = 21, SenderAt = 28, FramesMax = 10_000;
    private const byte Request = 1, Reply = 2;

    /// <summary>Returns null for IPv6, for a link that is no Ethernet, and without CAP_NET_RAW.</summary>
    public static ArpSocket? TryOpen(NetworkInterface link, IPAddress own)
    {
        if (own.AddressFamily != AddressFamily.InterNetwork
            || link.NetworkInterfaceType == NetworkInterfaceType.Loopback
            || link.GetPhysicalAddress().GetAddressBytes() is not { Length: 6 } hardware)
        {
            return null;
        }

        Socket? socket = null;
        try
        {
            socket = new(AddressFamily.Packet, SocketType.Raw, (ProtocolType)IPAddress.HostToNetworkOrder(EtherType));
            socket.Blocking = false;
            socket.Bind(new LinkEndPoint(link.GetIPProperties().GetIPv4Properties().Index));
            return new ArpSocket(socket, hardware, own);
        }
        catch (SocketException)
        {
            socket?.Dispose();
            return null;
        }
    }

    /// <summary>A request that cannot be sent is one that gets no reply.</summary>
    public void Ask(IPAddress address)
    {
        byte[] broadcast = [.. Enumerable.Repeat(byte.MaxValue, 6), .. hardware, EtherType >> 8, EtherType & 0xff];
        byte[] ofIPv4OnEthernet = [0, 1, 8, 0, 6, 4, 0, Request];
        byte[] addresses = [.. hardware, .. own.GetAddressBytes(), .. new byte[6], .. address.GetAddressBytes()];
        socket.Send([.. broadcast, .. ofIPv4OnEthernet, .. addresses], SocketFlags.None, out _);
    }

    /// <summary>Only a reply shows that frames pass in both directions.</summary>
    public bool HasReplyFrom(IPAddress address)
    {
        Span<byte> frame = stackalloc byte[FrameBytes];
        for (var read = 0; read < FramesMax && socket.Receive(frame, SocketFlags.None, out _) > 0; read++)
        {
            if (frame[OperationAt] == Reply && frame.StartsWith(hardware)
                && frame[SenderAt..].StartsWith(address.GetAddressBytes()))
            {
                return true;
            }
        }

        return false;
    }

    public void Dispose() => socket.Dispose();

    /// <summary>A sockaddr_ll with only its interface, which keeps the socket's protocol.</summary>
    private sealed class LinkEndPoint(int index) : EndPoint
    {
        private const int Bytes = 20, IndexAt = 4;

        public override AddressFamily AddressFamily => AddressFamily.Packet;

        public override SocketAddress Serialize()
        {
            var address = new SocketAddress(AddressFamily, Bytes);
            BitConverter.GetBytes(index).CopyTo(address.Buffer[IndexAt..]);
            return address;
        }
    }
}
