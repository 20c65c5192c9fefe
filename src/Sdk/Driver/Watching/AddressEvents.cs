using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Microkernel.Driver;

/// <summary>The IP addresses that this host loses (rtnetlink(7)).</summary>
public static class AddressEvents
{
    private const int ProtocolRoute = 0;
    private const uint GroupIPv4Addresses = 0x10, GroupIPv6Addresses = 0x100;
    private const ushort DeleteAddress = 21;
    private const ushort AttributeAddress = 1, AttributeLocal = 2;

    // Of struct nlmsghdr, ifaddrmsg and rtattr.
    private const int HeaderBytes = 16, AddressHeaderBytes = 8, AttributeHeaderBytes = 4;
    private const int MessageBytesMax = 8192;

    /// <summary>Reports each address that is deleted after this returns, until the token fires.</summary>
    /// <param name="deleted">Takes the address; null where the kernel had to drop events, so that any may be
    /// gone.</param>
    /// <param name="cancellationToken">Ends it.</param>
    /// <exception cref="IOException">The kernel does not let this process listen.</exception>
    public static void Follow(Action<IPAddress?> deleted, CancellationToken cancellationToken) =>
        _ = FollowAsync(
            Netlink.Listen(ProtocolRoute, GroupIPv4Addresses | GroupIPv6Addresses), deleted, cancellationToken);

    private static async Task FollowAsync(
        Socket socket, Action<IPAddress?> deleted, CancellationToken cancellationToken)
    {
        using var owned = socket;
        var buffer = new byte[MessageBytesMax];
        await Task.Yield();
        while (true)
        {
            try
            {
                var length = await socket.ReceiveAsync(buffer, cancellationToken);
                if (DeletedBy(buffer.AsSpan(0, length)) is { } address)
                {
                    deleted(address);
                }
            }
            catch (SocketException e) when (e.SocketErrorCode == SocketError.NoBufferSpaceAvailable)
            {
                deleted(null);
            }
        }
    }

    /// <summary>Reads one announcement; the kernel sends each in a datagram of its own.</summary>
    private static IPAddress? DeletedBy(ReadOnlySpan<byte> message)
    {
        if (message.Length < HeaderBytes || MemoryMarshal.Read<ushort>(message[4..]) != DeleteAddress)
        {
            return null;
        }

        IPAddress? found = null;
        for (var at = HeaderBytes + AddressHeaderBytes; at + AttributeHeaderBytes <= message.Length;)
        {
            int length = MemoryMarshal.Read<ushort>(message[at..]), kind =
                MemoryMarshal.Read<ushort>(message[(at + 2)..]);
            if (length < AttributeHeaderBytes || at + length > message.Length)
            {
                break;
            }

            var value = message[(at + AttributeHeaderBytes)..(at + length)];
            // Where both are given, IFA_ADDRESS may be the peer's.
            if (value.Length is 4 or 16 && (kind == AttributeLocal || (kind == AttributeAddress && found is null)))
            {
                found = new IPAddress(value);
            }

            at += (length + 3) & ~3;
        }
        return found;
    }
}
