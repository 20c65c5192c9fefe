using System.Security.Cryptography.X509Certificates;
using Microkernel.Api.Configuration;
using Microkernel.Kernel;
using Microkernel.Kernel.State;
using Microkernel.Security.Bootstrap;
using Microkernel.Security.Certificates;
using Microkernel.Security.Identities;
using Microkernel.Security.Tls;
using StoredAuthority = Microkernel.Node.V1.StoredAuthority;

namespace Microkernel.Api.Security;

/// <summary>Renews this node's certificate, where the cluster's own authority issued it.</summary>
internal sealed class NodeCertificateRenewer(
    TlsOptionsFactory tls, CoreOptions options, ClusterTracker tracker, CertificateAuthorityStore authority,
    MemberDirectory members,
    StateWriter writer, NodeIdentity self, TimeProvider time)
{
    private X509Certificate2? _served;

    /// <summary>SHA-256 of the authority that issued it; null when it is not trusted any more.</summary>
    public string? AuthorityFingerprint => tls.Identity.Certificate is { } own
        ? tls.Identity.Authorities.Where(candidate => candidate.SubjectName.RawData.AsSpan()
            .SequenceEqual(own.IssuerName.RawData))
            .Select(CertificateAuthority.FingerprintOf).FirstOrDefault()
        : null;

    private IEnumerable<string> Hosts =>
        members.Find(self.Node)?.Addresses.Select(address => PeerDialer.Split(address).Host) ?? [];

    /// <summary>
    /// Shows callers the own certificate again once the old authority is gone. A node without a quorum would not learn
    /// of that, and its peers would refuse it for good.
    /// </summary>
    public void EndServingOld(bool hasQuorum)
    {
        if (_served is null || (hasQuorum && tracker.Current.Authority is { Authorities.Count: > 1 }))
        {
            return;
        }

        _served = null;
        tls.Identity.Serve(null);
    }

    /// <summary>
    /// While the authority is being changed, shows callers a certificate of the old one: who has not renewed yet trusts
    /// no other, and could not ask for a renewal. Its key is never written.
    /// </summary>
    public async Task ServeOldAsync(CancellationToken ct)
    {
        if (options.TlsCertificate.Length > 0 || tracker.Current.Authority is not { Authorities: [var old, _] } ||
            _served is not null && !IsOld(_served) || !CanIssue(old))
        {
            return;
        }

        var pem = await IssueAsync(old, ct);
        _served = X509Certificate2.CreateFromPem(pem, pem);
        tls.Identity.Serve(_served);
    }

    /// <summary>
    /// Renews when two thirds of its time are over, it was made by a clock that was ahead, or another authority issues
    /// now; answers whether it did.
    /// </summary>
    public async Task<bool> RenewIfDueAsync(CancellationToken ct)
    {
        if (options.TlsCertificate.Length > 0 || tls.Identity.Certificate is not { } own ||
            CertificateAuthorityStore.IssuerIn(tracker.Current) is not { } issuer)
        {
            return false;
        }

        if (!IsOld(own) && AuthorityFingerprint == CertificateAuthorityStore.FingerprintOf(issuer) || !CanIssue(issuer))
        {
            return false;
        }

        PemFiles.WritePrivate(options.Pki.Node, await IssueAsync(issuer, ct));
        tls.Identity.Reload();
        return true;
    }

    /// <summary>Issues and records a certificate for a new key; returns both as PEM.</summary>
    private async Task<string> IssueAsync(StoredAuthority issuer, CancellationToken ct)
    {
        using var request = new KeyRequest();
        var (issued, record) = authority.Issue(
            Role.Node, self.Node, request.PublicKey, Hosts, ClusterBootstrap.NodeLifetime, issuer);
        using var certificate = issued;
        await writer.CommitAsync(new Transaction(record), ct);
        return PemFiles.Text([certificate]) + request.KeyPem + "\n";
    }

    private bool IsOld(X509Certificate2 certificate)
    {
        var begin = certificate.NotBefore.ToUniversalTime();
        var end = certificate.NotAfter.ToUniversalTime();
        var now = time.GetUtcNow();
        return now < begin || now > begin + ((end - begin) * 2 / 3);
    }

    /// <summary>Not when it has expired, or the clock is wrong by years.</summary>
    private bool CanIssue(StoredAuthority stored)
    {
        using var certificate = X509CertificateLoader.LoadCertificate(stored.Certificate.Span);
        var now = time.GetUtcNow();
        return now > certificate.NotBefore.ToUniversalTime() && now < certificate.NotAfter.ToUniversalTime();
    }
}
