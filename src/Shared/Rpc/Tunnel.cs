using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Microkernel.Rpc;

/// <summary>
/// One end of a single TLS connection beside the API, for bulk data or a terminal. Each end makes a key for this
/// connection alone, and accepts only the fingerprint that it got through the API.
/// </summary>
public sealed class Tunnel : IDisposable
{
    private const int BufferBytes = 256 << 10;
    private static readonly TimeSpan HandshakeTimeout = TimeSpan.FromSeconds(20);

    private readonly X509Certificate2 _certificate;
    private readonly SslStreamCertificateContext _context;

    /// <summary>Makes the key.</summary>
    public Tunnel()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        _certificate = new CertificateRequest("CN=tunnel", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(1000));
        // The first one reads all of the host's trusted certificates. The other end must not be waiting meanwhile.
        _context = SslStreamCertificateContext.Create(_certificate, null, offline: true);
    }

    /// <summary>Gets what the other end must be given. It is no secret.</summary>
    public string Fingerprint => _certificate.GetCertHashString(HashAlgorithmName.SHA256);

    /// <summary>Copies in both directions until either stream ends or fails.</summary>
    public static Task JoinAsync(Stream one, Stream other, CancellationToken cancellation) => Task.WhenAny(
        one.CopyToAsync(other, BufferBytes, cancellation), other.CopyToAsync(one, BufferBytes, cancellation));

    /// <summary>Waits for the end that has a fingerprint, and turns all others away.</summary>
    public async Task<Stream> AcceptAsync(TcpListener listener, string peer, CancellationToken cancellation)
    {
        var options = new SslServerAuthenticationOptions
        {
            ServerCertificateContext = _context,
            ClientCertificateRequired = true,
            CertificateChainPolicy = Offline(),
        };
        while (true)
        {
            var stream = Secure(await listener.AcceptSocketAsync(cancellation), peer);
            try
            {
                await stream.AuthenticateAsServerAsync(options, cancellation).WaitAsync(HandshakeTimeout, cancellation);
                return stream;
            }
            catch (Exception e) when (
                e is AuthenticationException or IOException or TimeoutException or OperationCanceledException)
            {
                await stream.DisposeAsync();
            }
        }
    }

    /// <summary>Connects to the end that has a fingerprint, at the first of its addresses that works.</summary>
    /// <exception cref="IOException">None does.</exception>
    public async Task<Stream> ConnectAsync(
        IEnumerable<string> hosts, int port, string peer, CancellationToken cancellation)
    {
        var options = new SslClientAuthenticationOptions
        {
            ClientCertificateContext = _context,
            CertificateChainPolicy = Offline(),
        };
        var failures = new List<string>();
        foreach (var host in hosts)
        {
            var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
            try
            {
                await socket.ConnectAsync(host, port, cancellation).AsTask().WaitAsync(HandshakeTimeout, cancellation);
                var stream = Secure(socket, peer);
                await stream.AuthenticateAsClientAsync(options, cancellation).WaitAsync(HandshakeTimeout, cancellation);
                return stream;
            }
            catch (Exception e) when (
                e is SocketException or AuthenticationException or IOException or TimeoutException)
            {
                socket.Dispose();
                failures.Add($"{host}: {e.Message}");
            }
        }

        throw new IOException($"cannot connect to TCP port {port} ({string.Join("; ", failures)})");
    }

    /// <inheritdoc/>
    public void Dispose() => _certificate.Dispose();

    private static X509ChainPolicy Offline() => new()
    {
        TrustMode = X509ChainTrustMode.CustomRootTrust,
        RevocationMode = X509RevocationMode.NoCheck,
        DisableCertificateDownloads = true,
    };

    private static SslStream Secure(Socket socket, string peer)
    {
        socket.NoDelay = true;
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, 30);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, 5);
        return new SslStream(
            new NetworkStream(socket, ownsSocket: true), leaveInnerStreamOpen: false,
            (_, certificate, _, _) => certificate?.GetCertHashString(HashAlgorithmName.SHA256) == peer);
    }
}
