using System.Net;
using System.Net.Sockets;
using Microkernel.Api.Audit;
using Microkernel.Security.Identities;
using Microkernel.Security.Tls;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;

namespace Microkernel.Api.Security;

/// <summary>Opens the API's listeners and finds out, once for each connection, who is at the other end.</summary>
/// <param name="tls">How connections from elsewhere are met; null where the cluster is insecure.</param>
/// <param name="connections">Where they are kept.</param>
/// <param name="proxies">Addresses that many people share.</param>
/// <param name="metrics">Counts those refused.</param>
internal sealed class ApiListener(
    TlsOptionsFactory? tls, IncomingConnections connections, TrustedProxies proxies, Func<SecurityMetrics> metrics)
{
    private static readonly TimeSpan HandshakeTimeout = TimeSpan.FromSeconds(5);

    /// <summary>Listens for peers and clients.</summary>
    public void ListenNetwork(KestrelServerOptions kestrel, IPEndPoint at) => kestrel.Listen(at, endPoint =>
    {
        // HTTP/1.1 is for reverse proxies. Without TLS it would let any page in a browser call as an administrator.
        endPoint.Protocols = tls is null ? HttpProtocols.Http2 : HttpProtocols.Http1AndHttp2;
        if (tls is not null)
        {
            endPoint.Use(next => connection => MeetAsync(connection, next));
            endPoint.UseHttps(new TlsHandshakeCallbackOptions
            {
                OnConnection = handshake => ValueTask.FromResult(tls.Incoming(
                    refusal => handshake.Connection.Features.Set(new Outdated(refusal)))),
            });
        }
        endPoint.Use(next => connection => RunAsync(connection, Remote(connection), next));
    });

    /// <summary>Listens for this machine's administrators.</summary>
    public void ListenLocal(KestrelServerOptions kestrel, string path) => kestrel.ListenUnixSocket(path, endPoint =>
    {
        endPoint.Protocols = HttpProtocols.Http2;
        endPoint.Use(next => connection => RunAsync(connection, (Local(connection), null), next));
    });

    /// <summary>
    /// Sends a browser that came by http:// on to https://, and gives all others their time for the handshake.
    /// </summary>
    private static async Task MeetAsync(ConnectionContext connection, ConnectionDelegate next)
    {
        using var timeout = new CancellationTokenSource(HandshakeTimeout);
        using var abort = timeout.Token.Register(connection.Abort);
        connection.Features.Set(new Handshake(abort));
        if (!await HttpsRedirect.TryAnswerAsync(connection.Transport))
        {
            await next(connection);
        }
    }

    private async Task RunAsync(
        ConnectionContext connection, (Caller Caller, PeerIdentity? Identity) peer, ConnectionDelegate next)
    {
        connection.Features.Get<Handshake>()?.Timeout.Unregister();
        if (connections.TryAdd(
            peer.Caller, peer.Identity, connection, proxies.Contains(peer.Caller.Origin)) is { } reason)
        {
            metrics().ConnectionRefused(reason);
            connection.Abort(new ConnectionAbortedException("too many connections"));
            return;
        }
        connection.Features.Set(peer.Caller);
        try
        {
            await next(connection);
        }
        finally
        {
            connections.Remove(connection);
        }
    }

    private (Caller Caller, PeerIdentity? Identity) Remote(ConnectionContext connection)
    {
        var origin = (connection.RemoteEndPoint as IPEndPoint)?.Address is { } address
            ? (address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address).ToString()
            : "unknown";
        // Where there is no TLS, anyone who reaches the port is trusted: that is what the setting says.
        if (tls is null)
        {
            return (new Caller(Role.Admin | Role.Node, "insecure", "", origin), null);
        }

        if (connection.Features.Get<Outdated>() is { } outdated)
        {
            return (Caller.Stranger(origin) with { Refusal = outdated.Refusal }, null);
        }

        var certificate =
            connection.Features.Get<Microsoft.AspNetCore.Http.Features.ITlsConnectionFeature>()?.ClientCertificate;
        return certificate is null || PeerIdentity.Of(certificate) is not { } identity
            ? (Caller.Stranger(origin), null)
            : (new Caller(identity.Role, identity.Name, identity.Serial, origin), identity);
    }

    private static Caller Local(ConnectionContext connection) =>
        connection.Features.Get<IConnectionSocketFeature>()?.Socket is { AddressFamily: AddressFamily.Unix } socket
            ? LocalUser.Of(socket)
            : Caller.Stranger("local");

    /// <summary>Ends the connection unless its handshake is done in time.</summary>
    private sealed record Handshake(CancellationTokenRegistration Timeout);

    /// <summary>The connection was made with a certificate that has expired or was revoked.</summary>
    private sealed record Outdated(TlsRefusal Refusal);
}
