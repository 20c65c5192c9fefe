using Grpc.Net.Client;

namespace Microkernel.Driver;

/// <summary>Opens gRPC channels to drivers' Unix sockets, and to none but this user's or root's.</summary>
public static class DriverSocketChannel
{
    private const int ResponseBytesMax = 16 * 1024 * 1024;

    /// <summary>Opens a channel; it dials at the first call, and again when the connection was lost.</summary>
    /// <param name="socketPath">Path of the driver's socket.</param>
    /// <param name="connected">Told who serves there, at each connection.</param>
    public static GrpcChannel Open(string socketPath, Action<PeerCredentials>? connected = null) =>
        GrpcChannel.ForAddress("http://driver", new GrpcChannelOptions
        {
            DisposeHttpClient = true,
            MaxReceiveMessageSize = ResponseBytesMax,
            HttpHandler = UnixSocket.HttpHandler(socketPath, connected),
        });
}
