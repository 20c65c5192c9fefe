using System.Globalization;
using System.Net.Sockets;
using System.Security.Authentication;
using Microkernel.Kernel.Configuration;
using Microkernel.Security.Tls;

namespace Microkernel.Api.Security;

/// <summary>Makes connections to other cores: over TLS, unless the cluster is insecure.</summary>
/// <param name="tls">How connections are made secure; null for not at all.</param>
/// <param name="time">The clock.</param>
internal sealed class PeerDialer(TlsOptionsFactory? tls, TimeProvider time)
{
    /// <summary>TCP_USER_TIMEOUT of tcp(7).</summary>
    private const int TcpUserTimeout = 18;

    /// <summary>How long the other host's kernel may take to accept, before the next address is tried.</summary>
    private static readonly TimeSpan AddressTimeout = TimeSpan.FromMilliseconds(500);

    /// <summary>The handshake is work of the other core, which on a busy host waits for a processor.</summary>
    private static readonly TimeSpan HandshakeTimeout = TimeSpan.FromSeconds(5);

    /// <summary>
    /// How long the other host's kernel may take to acknowledge, before the connection ends and the next address is
    /// tried. Unlike the answer to a ping, that does not wait for a busy core.
    /// </summary>
    private static readonly TimeSpan AcknowledgeTimeout = TimeSpan.FromSeconds(1);

    /// <summary>Gets the scheme of addresses.</summary>
    public string Scheme => tls is null ? Uri.UriSchemeHttp : Uri.UriSchemeHttps;

    /// <summary>Makes a handler connect so.</summary>
    public void Configure(SocketsHttpHandler handler) => handler.ConnectCallback = async (context, ct) =>
        await SecureAsync(
            await OpenAsync(context.DnsEndPoint.Host, context.DnsEndPoint.Port, ct), context.DnsEndPoint.Host, ct);

    /// <summary>Connects to the first address of a member that answers.</summary>
    /// <exception cref="IOException">None does.</exception>
    public async Task<Stream> ConnectAsync(ClusterMember member, CancellationToken ct)
    {
        Exception? last = null;
        foreach (var address in member.Addresses)
        {
            try
            {
                using var timeout = new CancellationTokenSource(AddressTimeout, time);
                using var deadline = CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
                var (host, port) = Split(address);
                var stream = await OpenAsync(host, port, deadline.Token);
                stream.Socket.SetRawSocketOption(
                    (int)ProtocolType.Tcp, TcpUserTimeout,
                    BitConverter.GetBytes((int)AcknowledgeTimeout.TotalMilliseconds));
                timeout.CancelAfter(HandshakeTimeout);
                return await SecureAsync(stream, host, deadline.Token);
            }
            catch (Exception e) when (e is SocketException or IOException or AuthenticationException ||
                (e is OperationCanceledException && !ct.IsCancellationRequested))
            {
                last = e;
            }
        }
        throw new IOException($"{member.Name} does not answer on {string.Join(", ", member.Addresses)}", last);
    }

    /// <summary>Splits <c>host:port</c>.</summary>
    public static (string Host, int Port) Split(string address)
    {
        var colon = address.LastIndexOf(':');
        return (address[..colon].Trim('[', ']'), ushort.Parse(address[(colon + 1)..], CultureInfo.InvariantCulture));
    }

    private async Task<Stream> SecureAsync(Stream stream, string host, CancellationToken ct) =>
        tls is null ? stream : await tls.DialAsync(stream, host, ct);

    private static async Task<NetworkStream> OpenAsync(string host, int port, CancellationToken ct)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(host, port, ct);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
        return new NetworkStream(socket, ownsSocket: true);
    }
}
