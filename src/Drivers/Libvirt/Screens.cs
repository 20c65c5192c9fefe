using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using Grpc.Core;
using Microkernel.V1;

namespace Microkernel.Drivers.Libvirt;

/// <summary>The open connections to the VNC servers of guests.</summary>
internal sealed class Screens
{
    private const int FirstVncPort = 5900;

    private static readonly TimeSpan ReaderTimeout = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<string, Socket> _open = [];
    private readonly ConcurrentDictionary<string, Socket> _unread = [];

    private static RpcException Closed => new(new(StatusCode.NotFound, "the connection to the screen is closed"));

    /// <summary>Connects to what "virsh domdisplay" has named.</summary>
    public async Task<OpenScreenResponse> OpenAsync(string display, CancellationToken ended)
    {
        var (server, password) = display.Split("://", 2) is ["vnc+unix", var path]
            ? ((EndPoint)new UnixDomainSocketEndPoint(path), "")
            : (new IPEndPoint(IPAddress.Loopback, FirstVncPort + new Uri(display).Port), new Uri(display).UserInfo);
        var id = RandomNumberGenerator.GetHexString(32);
        var socket = _open[id] = _unread[id] = new(server.AddressFamily, SocketType.Stream, ProtocolType.Unspecified);
        _ = CloseIfUnreadAsync(id);
        await socket.ConnectAsync(server, ended);
        return new OpenScreenResponse { Connection = id, Password = password.TrimStart(':') };
    }

    /// <summary>Passes on what the server sends until either side ends, and then closes the connection.</summary>
    public async Task ReadAsync(string id, Func<ReadOnlyMemory<byte>, Task> pass, CancellationToken ended)
    {
        using var socket = _unread.TryRemove(id, out var unread) ? unread : throw Closed;
        var buffer = new byte[64 << 10];
        try
        {
            while (await socket.ReceiveAsync(buffer, ended) is > 0 and var count)
            {
                await pass(buffer.AsMemory(0, count));
            }
        }
        catch (Exception e) when (e is SocketException or OperationCanceledException)
        {
            // The guest has ended, or the viewer has left.
        }
        finally
        {
            _open.TryRemove(id, out _);
        }
    }

    public async Task WriteAsync(string id, ReadOnlyMemory<byte> data, CancellationToken ended)
    {
        try
        {
            await (_open.GetValueOrDefault(id) ?? throw Closed).SendAsync(data, ended);
        }
        catch (Exception e) when (e is SocketException or ObjectDisposedException)
        {
            throw Closed;
        }
    }

    private async Task CloseIfUnreadAsync(string id)
    {
        await Task.Delay(ReaderTimeout);
        if (_unread.TryRemove(id, out var socket))
        {
            _open.TryRemove(id, out _);
            socket.Dispose();
        }
    }
}
