using System.Net.Sockets;

namespace Microkernel.Linux;

/// <summary>Connects to Unix sockets, and talks to none but this user's or root's.</summary>
public static class UnixSocket
{
    /// <summary>Returns a handler that dials at the first request, and again when the connection was lost.</summary>
    /// <param name="path">Path of the socket.</param>
    /// <param name="connected">Told who serves there, at each connection.</param>
    public static SocketsHttpHandler HttpHandler(string path, Action<PeerCredentials>? connected = null) => new()
    {
        UseProxy = false,
        UseCookies = false,
        AllowAutoRedirect = false,
        InitialHttp2StreamWindowSize = 1 << 20,
        ConnectCallback = async (_, ct) => await ConnectAsync(path, connected, ct),
    };

    /// <summary>Whether any process listens on the socket. Nothing is sent to it.</summary>
    public static bool IsServed(string path)
    {
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            socket.Connect(new UnixDomainSocketEndPoint(path));
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    private static async Task<NetworkStream> ConnectAsync(
        string path, Action<PeerCredentials>? connected, CancellationToken ct)
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), ct);
            var peer = PeerCredentials.Of(socket);
            if (!peer.IsTrusted)
            {
                throw new UnauthorizedAccessException(
                    $"{path} is served by uid {peer.UserId}: expected {PeerCredentials.OwnUserId} or root");
            }

            connected?.Invoke(peer);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
