using System.Globalization;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Security.Authentication;
using System.Text;
using Microkernel.Api.Calls;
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

    /// <summary>A request that fills a jumbo frame. Every version answers it, or closes the connection.</summary>
    private static readonly byte[] LargeRequest =
        Encoding.ASCII.GetBytes($"HEAD / HTTP/1.1\r\nPadding: {new string('x', 9000)}\r\n\r\n");

    private readonly ConditionalWeakTable<Socket, string> _sockets = [];
    private volatile HashSet<string> _avoided = [];

    /// <summary>Gets the scheme of addresses.</summary>
    public string Scheme => tls is null ? Uri.UriSchemeHttp : Uri.UriSchemeHttps;

    /// <summary>Makes a handler connect so.</summary>
    public void Configure(SocketsHttpHandler handler)
    {
        // It does not grow by itself in a daemon.
        handler.InitialHttp2StreamWindowSize = 1 << 20;
        handler.ConnectCallback = async (context, ct) => await SecureAsync(
            await OpenAsync(context.DnsEndPoint.Host, context.DnsEndPoint.Port, ct), context.DnsEndPoint.Host,
            isSelf: false, ct);
    }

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
                LimitAcknowledgements(stream.Socket);
                timeout.CancelAfter(HandshakeTimeout);
                return await SecureAsync(stream, host, isSelf: member.Name == tls?.OwnName, deadline.Token);
            }
            catch (Exception e) when (e is SocketException or IOException or AuthenticationException ||
                (e is OperationCanceledException && !ct.IsCancellationRequested))
            {
                last = e;
            }
        }
        throw new IOException($"{member.Name} does not answer on {string.Join(", ", member.Addresses)}", last);
    }

    /// <summary>Ends the connections to some addresses, and makes none to them until the next call.</summary>
    public void Avoid(IEnumerable<string> addresses)
    {
        _avoided = [.. addresses.Select(address => Split(address).Host)];
        foreach (var (socket, _) in _sockets.Where(open => _avoided.Contains(open.Value)))
        {
            socket.Dispose();
        }
    }

    /// <summary>Whether frames of full size reach an address; null where not even a connection is made.</summary>
    public async Task<bool?> CarriesLargeFramesAsync(string address, CancellationToken ct)
    {
        using var timeout = new CancellationTokenSource(HandshakeTimeout, time);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        var isConnected = false;
        try
        {
            var (host, port) = Split(address);
            LimitAcknowledgements(socket);
            await socket.ConnectAsync(host, port, deadline.Token);
            isConnected = true;
            await socket.SendAsync(LargeRequest, deadline.Token);
            await socket.ReceiveAsync(new byte[1024], deadline.Token);
            return true;
        }
        catch (Exception e) when (e is SocketException or OperationCanceledException)
        {
            return isConnected ? e is not SocketException { SocketErrorCode: SocketError.TimedOut } : null;
        }
    }

    /// <summary>Splits <c>host:port</c>.</summary>
    public static (string Host, int Port) Split(string address)
    {
        var colon = address.LastIndexOf(':');
        return (address[..colon].Trim('[', ']'), ushort.Parse(address[(colon + 1)..], CultureInfo.InvariantCulture));
    }

    private async Task<Stream> SecureAsync(Stream stream, string host, bool isSelf, CancellationToken ct)
    {
        if (tls is null)
        {
            return stream;
        }

        var secured = await tls.DialAsync(stream, host, ct);
        if (!isSelf)
        {
            tls.RefuseSelf(secured);
        }

        return secured;
    }

    private static void LimitAcknowledgements(Socket socket) => socket.SetRawSocketOption(
        (int)ProtocolType.Tcp, TcpUserTimeout, BitConverter.GetBytes((int)AcknowledgeTimeout.TotalMilliseconds));

    private async Task<NetworkStream> OpenAsync(string host, int port, CancellationToken ct)
    {
        if (_avoided.Contains(host))
        {
            throw new IOException($"the network to {host} drops large frames");
        }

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
        _sockets.Add(socket, host);
        return new NetworkStream(socket, ownsSocket: true);
    }
}
