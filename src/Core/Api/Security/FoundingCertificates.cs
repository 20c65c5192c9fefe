using System.Security.Cryptography.X509Certificates;
using Etcdserverpb;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.State;
using Microkernel.Security.Bootstrap;
using Microkernel.Security.Certificates;
using Microkernel.Security.Identities;

namespace Microkernel.Api.Security;

/// <summary>Finds the certificates that <c>mkctl init</c> issued before there was a store to record them in.</summary>
internal static class FoundingCertificates
{
    /// <summary>Returns the records that the store lacks for the certificates in a node's directory.</summary>
    public static IEnumerable<RequestOp> Records(
        ClusterSnapshot snapshot, PkiDirectory pki, IReadOnlyList<X509Certificate2> authorities, DateTimeOffset now) =>
        from certificate in In(pki).DistinctBy(one => one.SerialNumber)
        where !snapshot.Issued.ContainsKey(certificate.SerialNumber)
        let holder = PeerIdentity.Of(certificate)
        where holder is not null && holder.NotAfter > now
        from issuer in authorities.Where(one => IsIssuer(one, certificate)).Take(1)
        select ApiTables.Issued.Put(certificate.SerialNumber, new()
        {
            Role = holder.Role.Text(),
            Name = holder.Name,
            NotAfter = holder.NotAfter.ToTimestamp(),
            Authority = CertificateAuthority.FingerprintOf(issuer),
        });

    private static IEnumerable<X509Certificate2> In(PkiDirectory pki) =>
        new[] { pki.Node, pki.AdminCertificate, pki.FoundingAuthority }.Where(File.Exists)
            .SelectMany(file => PemFiles.ReadCertificates(file));

    private static bool IsIssuer(X509Certificate2 authority, X509Certificate2 certificate) =>
        authority.SubjectName.RawData.AsSpan().SequenceEqual(certificate.IssuerName.RawData);
}
