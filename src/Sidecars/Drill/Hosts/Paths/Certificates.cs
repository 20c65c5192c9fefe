using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microkernel.V1;

namespace Microkernel.Drill.Hosts.Paths;

/// <summary>Describes PEM files by what clients check, since each host may have a key of its own. Pure.</summary>
internal static class Certificates
{
    /// <summary>Returns what stands for the content of a PEM file; null for any other text.</summary>
    public static string? Look(HostFact fact, string text, DateTimeOffset now)
    {
        var isPem = text.StartsWith("-----BEGIN ", StringComparison.Ordinal)
            || text.Contains("\n-----BEGIN ", StringComparison.Ordinal);
        var key = isPem ? PublicKey(text, RSA.Create) ?? PublicKey(text, ECDsa.Create) : null;
        if (key is not null)
        {
            fact.Traits[Traits.PublicKey] = key;
        }
        else if (!isPem || !PemEncoding.TryFind(text, out _) || !text.Contains("KEY-----", StringComparison.Ordinal))
        {
            fact.AddFlaw("key", "holds no key");
        }

        using var certificate = isPem ? Read(text) : null;
        if (certificate is null)
        {
            fact.AddFlaw("certificate", "holds no certificate");
            return isPem ? "PEM" : null;
        }

        if (now > certificate.NotAfter || now < certificate.NotBefore)
        {
            fact.AddFlaw(
                "validity",
                now > certificate.NotAfter
                    ? $"holds a certificate that expired on {certificate.NotAfter:yyyy-MM-dd}"
                    : $"holds a certificate that is not valid before {certificate.NotBefore:yyyy-MM-dd}",
                Effect.FailsClients);
        }

        fact.Traits[Traits.PublicKey] = Digest(certificate.PublicKey.ExportSubjectPublicKeyInfo());
        if (key is not null && key != fact.Trait(Traits.PublicKey))
        {
            fact.AddFlaw("pair", "holds a key that does not match its certificate");
        }

        if (certificate.Subject == certificate.Issuer)
        {
            fact.AddFlaw("issuer", "holds a self-signed certificate", Effect.Unspecified);
        }

        return string.Join(' ', certificate.Extensions.OfType<X509SubjectAlternativeNameExtension>()
            .SelectMany(names => names.EnumerateDnsNames()).Order(StringComparer.Ordinal)
            .DefaultIfEmpty(certificate.GetNameInfo(X509NameType.SimpleName, forIssuer: false)));
    }

    private static X509Certificate2? Read(string text)
    {
        try
        {
            return X509Certificate2.CreateFromPem(text);
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    private static string? PublicKey(string text, Func<AsymmetricAlgorithm> create)
    {
        try
        {
            using var key = create();
            key.ImportFromPem(text);
            return Digest(key.ExportSubjectPublicKeyInfo());
        }
        catch (Exception e) when (e is CryptographicException or ArgumentException)
        {
            return null;
        }
    }

    private static string Digest(byte[] key) => Convert.ToHexStringLower(SHA256.HashData(key));
}
