using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Microkernel.Workflows;

/// <summary>The self-signed certificate of a new database, which clients can pin.</summary>
internal static class PostgresCertificate
{
    /// <summary>Nothing renews it, and clients that have pinned it would fail when it expires.</summary>
    private const int LifetimeYears = 100;

    /// <summary>Returns the certificate, followed by its key.</summary>
    public static string Create(string name, string address, DateTimeOffset now)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        // Before version 15, libpq finds an address only there.
        var request = new CertificateRequest($"CN={address}, OU={name}", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Parse(address));
        request.CertificateExtensions.Add(names.Build());
        using var certificate = request.CreateSelfSigned(now.AddDays(-1), now.AddYears(LifetimeYears));
        return $"{certificate.ExportCertificatePem()}\n{key.ExportPkcs8PrivateKeyPem()}\n";
    }
}
