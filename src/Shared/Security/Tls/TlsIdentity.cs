using System.Collections.Frozen;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using Microkernel.Security.Certificates;
using Microkernel.Security.Identities;

namespace Microkernel.Security.Tls;

/// <summary>
/// What this program shows to others and whom it trusts; changes take effect with the next connection, without restart.
/// </summary>
public sealed class TlsIdentity
{
    private readonly TlsFiles _files;
    private readonly TimeProvider _time;
    private readonly Lock _lock = new();
    private volatile State _state;
    private volatile SslStreamCertificateContext? _served;
    private volatile IReadOnlyList<MemberCertificate> _inUse = [];

    private TlsIdentity(TlsFiles files, State state, TimeProvider time) =>
        (_files, _state, _time) = (files, state, time);

    /// <summary>The own certificate or the authorities changed.</summary>
    public event Action? Changed;

    /// <summary>Gets the own certificate; null where there is none.</summary>
    public X509Certificate2? Certificate => _state.Own?.TargetCertificate;

    /// <summary>Gets the authorities that are trusted.</summary>
    public IReadOnlyList<X509Certificate2> Authorities => _state.Authorities;

    internal SslStreamCertificateContext? Own => _state.Own;

    internal SslStreamCertificateContext? Served => _served ?? Own;

    /// <summary>Reads the files.</summary>
    /// <exception cref="IOException">One cannot be read or used.</exception>
    public static TlsIdentity Load(TlsFiles files, TimeProvider? time = null)
    {
        ArgumentNullException.ThrowIfNull(files);
        return new TlsIdentity(files, State.Read(files, FrozenSet<string>.Empty), time ?? TimeProvider.System);
    }

    /// <summary>Returns an identity without certificate of its own that trusts some authorities.</summary>
    public static TlsIdentity Trusting(IReadOnlyList<X509Certificate2> authorities) =>
        new(new TlsFiles(null, null, ""), new State(null, authorities, FrozenSet<string>.Empty), TimeProvider.System);

    /// <summary>Reads the files again; what was in use stays when they cannot be used.</summary>
    /// <exception cref="IOException">One cannot be read or used.</exception>
    public void Reload()
    {
        lock (_lock)
        {
            _state = State.Read(_files, _state.Revoked);
        }

        Changed?.Invoke();
    }

    /// <summary>Shows callers another certificate than the own one from now on; null for the own one again.</summary>
    public void Serve(X509Certificate2? certificate) => _served = certificate is null
        ? null
        : SslStreamCertificateContext.Create(certificate, [.. Authorities], offline: true);

    /// <summary>Says which certificates are refused although they are valid, by serial number.</summary>
    public void Revoke(IEnumerable<string> serials)
    {
        lock (_lock)
        {
            _state = _state with { Revoked = serials.ToFrozenSet(StringComparer.OrdinalIgnoreCase) };
        }
    }

    /// <summary>
    /// Says which certificates the members use. A member's certificate counts whatever this host's clock says, unless
    /// it had ended when the one in use began: none can be renewed before the members have met, and a node that was off
    /// learns of renewals only then. It must have ended by this clock too, since a wrong one may have dated the other.
    /// </summary>
    public void ExemptFromExpiry(IEnumerable<MemberCertificate> inUse) => _inUse = [.. inUse];

    /// <summary>Tells whether a certificate that was accepted has expired since.</summary>
    public bool HasExpired(PeerIdentity peer, DateTimeOffset now) => peer?.NotAfter <= now && !IsExempt(peer);

    /// <summary>Tells whether a certificate that was accepted has neither expired nor been revoked since.</summary>
    public bool StillTrusts(PeerIdentity peer)
    {
        ArgumentNullException.ThrowIfNull(peer);
        return !_state.Revoked.Contains(peer.Serial) && !HasExpired(peer, _time.GetUtcNow());
    }

    /// <summary>Judges a certificate that somebody shows.</summary>
    /// <param name="shown">The certificate; null for none.</param>
    /// <param name="chain">What was sent along with it.</param>
    /// <param name="cluster">The cluster that it must be for; null for any that the authorities vouch for.</param>
    /// <returns>Who it is, or why it is refused.</returns>
    public (PeerIdentity? Peer, TlsRefusal Refusal) Judge(X509Certificate2? shown, X509Chain? chain, string? cluster)
    {
        if (shown is null)
        {
            return (null, TlsRefusal.NoCertificate);
        }

        var state = _state;
        using var judged = new X509Chain();
        judged.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        judged.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        judged.ChainPolicy.DisableCertificateDownloads = true;
        judged.ChainPolicy.CustomTrustStore.AddRange(state.Authorities.ToArray());
        judged.ChainPolicy.VerificationTime = _time.GetUtcNow().UtcDateTime;
        var holder = PeerIdentity.Of(shown);
        if (holder is not null && IsExempt(holder))
        {
            judged.ChainPolicy.VerificationFlags = X509VerificationFlags.IgnoreNotTimeValid;
        }

        if (chain is not null)
        {
            foreach (var element in chain.ChainElements.Skip(1))
            {
                judged.ChainPolicy.ExtraStore.Add(element.Certificate);
            }
        }

        if (!judged.Build(shown))
        {
            var flags = judged.ChainStatus.Aggregate(
                X509ChainStatusFlags.NoError, (all, status) => all | status.Status);
            var inTime = (flags & ~X509ChainStatusFlags.NotTimeValid) != X509ChainStatusFlags.NoError;
            return (null, inTime ? TlsRefusal.UnknownAuthority : TlsRefusal.Expired);
        }
        if (state.Revoked.Contains(shown.SerialNumber))
        {
            return (null, TlsRefusal.Revoked);
        }

        return holder switch
        {
            null => (null, TlsRefusal.NoIdentity),
            var peer when cluster is not null && peer.Cluster != cluster => (null, TlsRefusal.OtherCluster),
            var peer => (peer, TlsRefusal.None),
        };
    }

    private bool IsExempt(PeerIdentity peer) => peer.Role == Role.Node && _inUse.Any(known => known.Node == peer.Name &&
        (known.Serial.Equals(peer.Serial, StringComparison.OrdinalIgnoreCase) || known.NotBefore < peer.NotAfter
            || _time.GetUtcNow() < peer.NotAfter));

    private sealed record State(
        SslStreamCertificateContext? Own, IReadOnlyList<X509Certificate2> Authorities, FrozenSet<string> Revoked)
    {
        public static State Read(TlsFiles files, FrozenSet<string> revoked)
        {
            IReadOnlyList<X509Certificate2> authorities = [.. PemFiles.ReadCertificates(files.Authorities)];
            if (files.Certificate is null || files.Key is null)
            {
                return new State(null, authorities, revoked);
            }

            var own = PemFiles.ReadPair(files.Certificate, files.Key);
            var between = new X509Certificate2Collection(
                PemFiles.ReadCertificates(files.Certificate).Skip(1).Concat(authorities).ToArray());
            return new State(SslStreamCertificateContext.Create(own, between, offline: true), authorities, revoked);
        }
    }
}
