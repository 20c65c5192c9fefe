using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Microkernel.Security.Identities;

namespace Microkernel.Security.Tls;

/// <summary>
/// The TLS options of client and server: only TLS 1.3, each peer verified by <see cref="TlsIdentity.Judge"/>.
/// </summary>
/// <param name="identity">What is shown and whom is trusted.</param>
/// <param name="cluster">The cluster that the other end must belong to; null for any of a trusted authority.</param>
/// <param name="metrics">Counts refusals.</param>
/// <param name="refused">Is told of each refusal; null for nobody.</param>
public sealed class TlsOptionsFactory(
    TlsIdentity identity, string? cluster, TlsMetrics metrics, Action<bool, TlsRefusal, string>? refused = null)
{
    private readonly LiveConnections _dialled = new();

    /// <summary>Gets the identity.</summary>
    public TlsIdentity Identity => identity;

    /// <summary>
    /// Returns how an incoming connection is met. A caller without certificate is let in, for the few calls that need
    /// none: what it may call is decided there.
    /// </summary>
    /// <param name="outdated">
    /// Is told of a certificate that has expired or was revoked, whose holder is then let in as one without: TLS could
    /// only break the connection, and not say why. Null refuses them.
    /// </param>
    public SslServerAuthenticationOptions Incoming(Action<TlsRefusal>? outdated = null) => new()
    {
        ServerCertificateContext = identity.Served
            ?? throw new InvalidOperationException("A server needs a certificate."),
        EnabledSslProtocols = SslProtocols.Tls13,
        ClientCertificateRequired = true,
        // A resumed session would not see what was revoked since.
        AllowTlsResume = false,
        AllowRenegotiation = false,
        RemoteCertificateValidationCallback = (_, shown, chain, _) =>
        {
            if (shown is null
                || Accept(incoming: true, shown as X509Certificate2, chain, anyRole: true, out var refusal) is not null)
            {
                return true;
            }

            if (outdated is null || refusal is not (TlsRefusal.Expired or TlsRefusal.Revoked))
            {
                return false;
            }

            outdated(refusal);
            return true;
        },
    };

    /// <summary>Makes a connection secure; the other end must be a node.</summary>
    /// <exception cref="AuthenticationException">It is not, or it does not take this end.</exception>
    public async Task<SslStream> DialAsync(Stream inner, string host, CancellationToken cancellationToken)
    {
        PeerIdentity? peer = null;
        var stream = new SslStream(inner, leaveInnerStreamOpen: false);
        try
        {
            await stream.AuthenticateAsClientAsync(Outgoing(host, node => peer = node), cancellationToken);
        }
        catch
        {
            await stream.DisposeAsync();
            throw;
        }
        _dialled.Add(peer!, stream);
        return stream;
    }

    /// <summary>Makes a connection between two nodes secure, by blocking calls.</summary>
    /// <param name="inner">The connection.</param>
    /// <param name="dialledHost">The other end, where this one has made the connection; else null.</param>
    /// <exception cref="AuthenticationException">The other end is no node, or does not take this end.</exception>
    public (SslStream Stream, PeerIdentity Peer) SecureBetweenNodes(Stream inner, string? dialledHost)
    {
        PeerIdentity? peer = null;
        var stream = new SslStream(inner, leaveInnerStreamOpen: false);
        try
        {
            if (dialledHost is null)
            {
                var options = Incoming();
                options.RemoteCertificateValidationCallback = OnlyNodes(incoming: true, node => peer = node);
                stream.AuthenticateAsServer(options);
            }
            else
            {
                stream.AuthenticateAsClient(Outgoing(dialledHost, node => peer = node));
            }
        }
        catch
        {
            stream.Dispose();
            throw;
        }

        return (stream, peer!);
    }

    /// <summary>Gets the name in the own certificate.</summary>
    public string? OwnName => identity.Certificate is { } own ? PeerIdentity.Of(own)?.Name : null;

    /// <summary>Closes a connection that has reached this very node, by an address that its peer has too.</summary>
    /// <exception cref="AuthenticationException">It has.</exception>
    public void RefuseSelf(SslStream stream)
    {
        if (stream?.RemoteCertificate is X509Certificate2 shown && PeerIdentity.Of(shown)?.Name == OwnName)
        {
            stream.Dispose();
            throw new AuthenticationException("the peer's address is an address of this node too");
        }
    }

    /// <summary>Ends connections that this program made to peers that are no longer trusted.</summary>
    public void EndDistrusted(IReadOnlySet<string> revoked, DateTimeOffset now) =>
        _dialled.End(peer => revoked.Contains(peer.Serial) || identity.HasExpired(peer, now));

    private SslClientAuthenticationOptions Outgoing(string host, Action<PeerIdentity?> judged) => new()
    {
        TargetHost = host,
        ClientCertificateContext = identity.Own,
        EnabledSslProtocols = SslProtocols.Tls13,
        ApplicationProtocols = [SslApplicationProtocol.Http2],
        AllowTlsResume = false,
        AllowRenegotiation = false,
        RemoteCertificateValidationCallback = OnlyNodes(incoming: false, judged),
    };

    private RemoteCertificateValidationCallback OnlyNodes(bool incoming, Action<PeerIdentity?> judged) =>
        (_, shown, chain, _) =>
        {
            var node = Accept(incoming, shown as X509Certificate2, chain, anyRole: false, out _);
            judged(node);
            return node is not null;
        };

    private PeerIdentity? Accept(
        bool incoming, X509Certificate2? shown, X509Chain? chain, bool anyRole, out TlsRefusal refusal)
    {
        (var peer, refusal) = identity.Judge(shown, chain, cluster);
        if (peer is not null && !anyRole && peer.Role != Role.Node)
        {
            refusal = TlsRefusal.OtherRole;
        }

        if (refusal == TlsRefusal.None)
        {
            return peer;
        }

        metrics.Refused(incoming, refusal);
        refused?.Invoke(incoming, refusal, shown?.Subject ?? "");
        return null;
    }
}
