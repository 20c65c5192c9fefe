using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Etcdserverpb;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Api.Configuration;
using Microkernel.Kernel;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.Security.Bootstrap;
using Microkernel.Security.Certificates;
using Microkernel.Security.Identities;
using Microkernel.Security.Sealing;

namespace Microkernel.Api.Security;

/// <summary>
/// Stores the cluster's own certificate authority. Its key is in the store, encrypted: every node has the data key, and
/// so can issue certificates.
/// </summary>
internal sealed class CertificateAuthorityStore(
    CoreOptions options, ClusterTracker tracker, StateWriter writer, DataKeyRing keys, NodeIdentity self,
    TimeProvider time)
{
    /// <summary>The trusted authorities; empty where the operator's PKI is used.</summary>
    public IReadOnlyList<X509Certificate2> Authorities => [.. (tracker.Current.Authority?.Authorities ?? [])
        .Select(stored => X509CertificateLoader.LoadCertificate(stored.Certificate.Span))];

    /// <summary>The authority that issues; null where the operator's PKI is used.</summary>
    public static StoredAuthority? IssuerIn(ClusterSnapshot snapshot) =>
        snapshot.Authority?.Authorities.FirstOrDefault(stored => stored.Issues);

    /// <summary>SHA-256 of an authority's certificate.</summary>
    public static string FingerprintOf(StoredAuthority stored) =>
        Convert.ToHexStringLower(SHA256.HashData(stored.Certificate.Span));

    /// <summary>
    /// Issues a certificate, by the authority that issues unless one is given, and returns it with what is to be
    /// written of it.
    /// </summary>
    /// <exception cref="RpcException">The operator's PKI is used, or the authority's key cannot be opened.</exception>
    public (X509Certificate2 Certificate, RequestOp Record) Issue(
        Role role, string name, PublicKey key, IEnumerable<string> hosts, TimeSpan lifetime, StoredAuthority? by = null,
        string selector = "")
    {
        var stored = by ?? IssuerIn(tracker.Current) ?? throw CallErrors.Precondition(
            "this cluster has no authority of its own: its certificates come from the operator's PKI");
        using var authority = Open(stored);
        var certificate = authority.Issue(
            new CertificateSubject(self.Cluster, role, name), key, hosts, time.GetUtcNow(), lifetime);
        return (certificate, ApiTables.Issued.Put(certificate.SerialNumber, new IssuedRecord
        {
            Role = role.Text(),
            Name = name,
            NotAfter = Timestamp.FromDateTime(certificate.NotAfter.ToUniversalTime()),
            Authority = authority.Fingerprint,
            Selector = selector,
        }));
    }

    /// <summary>
    /// Takes the authority that <c>mkctl init</c> made into the store, unless there is one; afterwards it is known
    /// here.
    /// </summary>
    public async Task InitializeAsync(CancellationToken ct)
    {
        if (tracker.Current.Authority is not null
            || BootstrapAuthority.Read(options.Pki.FoundingAuthority) is not { } founding)
        {
            return;
        }

        // Where another was quicker, its authority is here once a later request has been answered.
        var record = new AuthorityRecord { Authorities = { Stored(founding, issues: true) } };
        await writer.CommitAsync(
            new Transaction().If(ApiTables.Authority.AtRevision(0)).Put(ApiTables.Authority, record), ct);
        await writer.ReadBarrierAsync(ct);
    }

    /// <summary>Makes an authority that is trusted beside the one that issues.</summary>
    public StoredAuthority Create()
    {
        using var authority = CertificateAuthority.Create(self.Cluster, time.GetUtcNow());
        return Stored(BootstrapAuthority.Of(authority, keys), issues: false);
    }

    /// <summary>Seals an authority's key with the newest data key.</summary>
    public StoredAuthority Reseal(StoredAuthority stored)
    {
        using var authority = Open(stored);
        return Stored(BootstrapAuthority.Of(authority, keys), stored.Issues);
    }

    private static StoredAuthority Stored(BootstrapAuthority authority, bool issues) => new()
    {
        Certificate = ByteString.CopyFrom(authority.Certificate.RawData),
        SealedKey = ByteString.CopyFrom(authority.SealedKey),
        Issues = issues,
    };

    private CertificateAuthority Open(StoredAuthority stored)
    {
        byte[] key;
        try
        {
            key = keys.Open(stored.SealedKey.Span, BootstrapAuthority.KeyPurpose(FingerprintOf(stored)));
        }
        catch (CryptographicException e)
        {
            throw CallErrors.Precondition($"{self.Node} cannot open the authority's key: {e.Message}");
        }
        try
        {
            return CertificateAuthority.Load(X509CertificateLoader.LoadCertificate(stored.Certificate.Span), key);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(key);
        }
    }
}
