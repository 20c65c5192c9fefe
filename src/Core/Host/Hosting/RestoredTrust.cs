using System.Security.Cryptography.X509Certificates;
using Microkernel.Api;
using Microkernel.Api.Configuration;
using Microkernel.Node.V1;
using Microkernel.Security.Certificates;
using Microkernel.Store.Backups;

namespace Microkernel.Core.Hosting;

/// <summary>Checks that the other members of a restored cluster will accept this node's certificate.</summary>
internal static class RestoredTrust
{
    /// <summary>A core trusts the CAs in its store, so a restore also brings back the CAs of the backup.</summary>
    /// <exception cref="InvalidDataException">None of them has issued the certificate.</exception>
    public static void Check(CoreOptions options, BackupFile backup)
    {
        var file = options.TlsFiles.Certificate;
        if (options.InitialCluster.Count == 1 || options.Insecure || options.TlsAuthorities.Length > 0
            || !File.Exists(file) || backup.Read(ApiTables.Authority.Key) is not [var stored])
        {
            return;
        }

        var issuer = PemFiles.ReadCertificates(file)[0].Issuer;
        if (!AuthorityRecord.Parser.ParseFrom(stored.Value).Authorities
            .Any(authority => X509CertificateLoader.LoadCertificate(authority.Certificate.Span).Subject == issuer))
        {
            throw new InvalidDataException(
                $"{file} was issued by a CA that the backup does not trust, so the nodes would refuse each other. "
                + $"Put back {options.Pki.Path} as it was when the backup was taken, or choose another backup. "
                + "If you have neither, restore one node with a single --member, and replace the others.");
        }
    }
}
