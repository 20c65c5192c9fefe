using System.Security.Cryptography.X509Certificates;
using Microkernel.Api;
using Microkernel.Api.Configuration;
using Microkernel.Api.Security;
using Microkernel.Kernel.State;
using Microkernel.Security.Bootstrap;
using Microkernel.Security.Certificates;
using Microkernel.Security.Identities;
using Microkernel.Security.Sealing;
using Microkernel.Security.Tls;

namespace Microkernel.Core.Restoring;

/// <summary>
/// Sees to it that the other members of a restored cluster accept this node's certificate. A core trusts the CAs in
/// its store, so a restore also brings back the CAs of the backup.
/// </summary>
internal sealed class RestoredTrust(CoreOptions options, ClusterSnapshot backup, TimeProvider time)
{
    private readonly X509Certificate2? _own = OwnOf(options);

    /// <summary>Whether this node's certificate is from a CA that the backup does not know.</summary>
    public bool HasOtherAuthority =>
        UsesClusterAuthority && _own is not null && Authorities.All(one => one.Subject != _own.Issuer);

    private bool UsesClusterAuthority =>
        options is { Insecure: false, TlsAuthorities: "" } && backup.Authority is not null;

    private bool CanIssue => UsesClusterAuthority && options.TlsCertificate.Length == 0;

    private bool IsUsable => _own is not null && !HasOtherAuthority && _own.NotAfter > time.GetUtcNow()
        && !backup.Revoked.ContainsKey(_own.SerialNumber) && File.Exists(options.Pki.Authorities);

    private IEnumerable<X509Certificate2> Authorities =>
        backup.Authority!.Authorities.Select(one => X509CertificateLoader.LoadCertificate(one.Certificate.Span));

    /// <exception cref="ArgumentException">This host has the certificate of another node.</exception>
    public static void CheckName(CoreOptions options)
    {
        if (OwnOf(options) is { } own && PeerIdentity.Of(own) is { } holder && holder.Name != options.Node)
        {
            throw new ArgumentException(
                $"node: '{options.Node}': expected {holder.Name}, whose certificate this host has.");
        }
    }

    /// <param name="mayIssue">Whether <see cref="Renew"/> will follow.</param>
    /// <exception cref="InvalidDataException">The others would refuse this node.</exception>
    public void Check(bool mayIssue)
    {
        var cluster = UsesClusterAuthority ? ClusterOf(Authorities.First()) : null;
        if (mayIssue && cluster is not null && cluster != options.Cluster)
        {
            throw new InvalidDataException(
                $"the backup is of the cluster {cluster}, but this host belongs to {options.Cluster}.");
        }

        if (mayIssue && !CanIssue && !options.Insecure)
        {
            // No backup has the certificates of an operator's PKI.
            _ = TlsIdentity.Load(options.TlsFiles);
        }

        if (!(mayIssue && CanIssue) && HasOtherAuthority && options.InitialCluster.Count > 1)
        {
            throw new InvalidDataException(
                $"{options.TlsFiles.Certificate} was issued by a CA that the backup does not trust, so the nodes "
                + "would refuse each other. With --hold, this node gets a certificate from the backup's CA.");
        }
    }

    /// <summary>Has the backup's CA issue a certificate, unless the node has one that will do.</summary>
    public void Renew(DataKeyRing keys, string suffix)
    {
        if (!CanIssue || IsUsable)
        {
            return;
        }

        var stored = CertificateAuthorityStore.IssuerIn(backup)!;
        var purpose = BootstrapAuthority.KeyPurpose(CertificateAuthorityStore.FingerprintOf(stored));
        using var authority = CertificateAuthority.Load(
            X509CertificateLoader.LoadCertificate(stored.Certificate.Span), keys.Open(stored.SealedKey.Span, purpose));
        using var key = new KeyRequest();
        using var issued = authority.Issue(
            new CertificateSubject(options.Cluster, Role.Node, options.Node), key.PublicKey,
            options.Self.Addresses.Select(address => PeerDialer.Split(address).Host), time.GetUtcNow(),
            ClusterBootstrap.NodeLifetime);
        foreach (var former in new[] { options.Pki.Node, options.Pki.Authorities }.Where(File.Exists))
        {
            File.Copy(former, former + suffix);
        }

        PemFiles.WritePublic(options.Pki.Authorities, PemFiles.Text(Authorities));
        PemFiles.WritePrivate(options.Pki.Node, PemFiles.Text([issued]) + key.KeyPem + "\n");
    }

    private static X509Certificate2? OwnOf(CoreOptions options) =>
        !options.Insecure && File.Exists(options.TlsFiles.Certificate)
            ? PemFiles.ReadCertificates(options.TlsFiles.Certificate)[0]
            : null;

    private static string? ClusterOf(X509Certificate2 authority) => authority.SubjectName
        .EnumerateRelativeDistinguishedNames().FirstOrDefault(part => part.GetSingleElementType().FriendlyName == "O")
        ?.GetSingleElementValue();
}
