using System.Net.Sockets;

namespace Microkernel.Drivers.Bonding.Kernel;

/// <summary>
/// Hears from the kernel that something changed with some interface (rtnetlink(7), RTMGRP_LINK). What it was is read
/// from sysfs, so that a lost notice does no harm.
/// </summary>
internal sealed class LinkNotices : IDisposable
{
    private const int RouteProtocol = 0;
    private const uint LinkGroup = 1;

    // More than any one notice; the contents are not looked at.
    private readonly byte[] _buffer = new byte[32 * 1024];
    private readonly Socket _socket = Netlink.Listen(RouteProtocol, LinkGroup);

    /// <summary>Ends at the next notice.</summary>
    public async Task NextAsync(CancellationToken cancellationToken)
    {
        try
        {
            await _socket.ReceiveAsync(_buffer, cancellationToken);
        }
        catch (SocketException e) when (e.SocketErrorCode == SocketError.NoBufferSpaceAvailable)
        {
            // There were more than the socket holds: a notice as well.
        }
    }

    public void Dispose() => _socket.Dispose();
}
