using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Grpc.Core;
using Grpc.Net.Client;

namespace Microkernel.Client;

/// <summary>Opens channels to a node, for the clients of <c>Microkernel.V1</c>.</summary>
public static class ClusterChannel
{
    /// <summary>The core of this host, which root may call without a certificate.</summary>
    public const string LocalSocket = "unix:/run/microkernel/core.sock";

    private const string Unix = "unix:";
    private const int Port = 7400;

    // As mkctl: a list of all objects exceeds gRPC's default of 4 MB.
    private const int AnswerBytesMax = 256 * 1024 * 1024;

    /// <summary>Returns a channel; the first call connects it.</summary>
    /// <param name="server"><c>HOST</c> (port 7400), <c>HOST:PORT</c> or <c>unix:PATH</c>; an IPv6 address stands in
    /// brackets.</param>
    /// <param name="ca">The file of the cluster's authorities, <c>ca.crt</c>; required for a host.</param>
    /// <param name="cert">The file of the caller's certificate, in PEM.</param>
    /// <param name="key">The file of its key, unless that is in <paramref name="cert"/>.</param>
    /// <param name="token">A token, in place of a certificate.</param>
    /// <exception cref="ArgumentException">A host has no <paramref name="ca"/>, or a socket has a certificate or
    /// token.</exception>
    public static GrpcChannel Open(
        string server = LocalSocket, string? ca = null, string? cert = null, string? key = null, string? token = null)
    {
        ArgumentException.ThrowIfNullOrEmpty(server);
        if (server.StartsWith(Unix, StringComparison.Ordinal))
        {
            return cert is null && token is null
                ? ChannelTo("http://localhost", ToSocket(server[Unix.Length..]), ChannelCredentials.Insecure)
                : throw new ArgumentException(
                    $"On {server} the caller counts by its user: leave out cert and token.", nameof(server));
        }

        if (ca is null)
        {
            throw new ArgumentException(
                $"{server} needs ca: a copy of /etc/microkernel/pki/ca.crt of any node.", nameof(ca));
        }

        var hasPort = server.LastIndexOf(':') > server.LastIndexOf(']');
        return ChannelTo(
            hasPort ? $"https://{server}" : $"https://{server}:{Port}", OverTls(ca, cert, key),
            token is null
                ? ChannelCredentials.SecureSsl
                : ChannelCredentials.Create(ChannelCredentials.SecureSsl, Bearer(token)));
    }

    private static GrpcChannel ChannelTo(string address, SocketsHttpHandler handler, ChannelCredentials credentials) =>
        GrpcChannel.ForAddress(address, new GrpcChannelOptions
        {
            HttpHandler = handler,
            DisposeHttpClient = true,
            Credentials = credentials,
            MaxReceiveMessageSize = AnswerBytesMax,
        });

    private static SocketsHttpHandler ToSocket(string path) => new()
    {
        UseProxy = false,
        ConnectCallback = async (_, cancellation) =>
        {
            var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            try
            {
                await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), cancellation).ConfigureAwait(false);
                return new NetworkStream(socket, ownsSocket: true);
            }
            catch
            {
                socket.Dispose();
                throw;
            }
        },
    };

    private static SocketsHttpHandler OverTls(string ca, string? cert, string? key)
    {
        // The cluster's authority publishes no revocation lists.
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        policy.CustomTrustStore.ImportFromPemFile(ca);
        var certificates = cert is null
            ? null
            : new X509Certificate2Collection(X509Certificate2.CreateFromPemFile(cert, key));
        return new SocketsHttpHandler
        {
            SslOptions = { CertificateChainPolicy = policy, ClientCertificates = certificates },
        };
    }

    private static CallCredentials Bearer(string token) => CallCredentials.FromInterceptor((_, metadata) =>
    {
        metadata.Add("authorization", $"Bearer {token}");
        return Task.CompletedTask;
    });
}
