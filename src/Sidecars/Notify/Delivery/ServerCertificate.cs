using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;

namespace Microkernel.Notify.Delivery;

/// <summary>Checks the certificate of a receiver.</summary>
internal static class ServerCertificate
{
    /// <summary>
    /// Accepts one that has the server's name and comes from the given authorities or, without any, from the host's.
    /// </summary>
    /// <remarks>The check throws, since a plain refusal loses its reason.</remarks>
    public static RemoteCertificateValidationCallback Check(string authoritiesPem) => (_, certificate, chain, errors) =>
    {
        if (certificate is not X509Certificate2 shown || chain is null)
        {
            throw new AuthenticationException("the server has no certificate");
        }

        if (errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch))
        {
            throw new AuthenticationException(
                $"the server's certificate is for another name: {shown.GetNameInfo(X509NameType.DnsName, false)}");
        }

        var isTrusted = errors == SslPolicyErrors.None;
        if (authoritiesPem.Length > 0)
        {
            chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
            chain.ChainPolicy.CustomTrustStore.ImportFromPem(authoritiesPem);
            isTrusted = chain.Build(shown);
        }
        return isTrusted ? true : throw new AuthenticationException(
            $"the server's certificate is not trusted ({string.Join(", ", chain.ChainStatus.Select(status => status.StatusInformation.Trim()))}); "
            + "the field ca takes a private authority");
    };
}
