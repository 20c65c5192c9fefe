using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microkernel.Store.External;

namespace Microkernel.Api.Configuration;

/// <summary>The user and certificate settings for an external etcd.</summary>
public sealed class ExternalStoreSettings
{
    /// <summary>User of etcd's authentication; empty for none.</summary>
    public string User { get; set; } = "";

    /// <summary>File with the user's password.</summary>
    public string PasswordFile { get; set; } = "";

    /// <summary>Authorities that vouch for etcd, in PEM; empty for those of the system.</summary>
    public string Authorities { get; set; } = "";

    /// <summary>Certificate that this node shows, in PEM; empty for none.</summary>
    public string Certificate { get; set; } = "";

    /// <summary>The key of <see cref="Certificate"/>.</summary>
    public string Key { get; set; } = "";

    /// <summary>Adds them to the address.</summary>
    /// <exception cref="CoreOptionsException">They do not fit together, or a file cannot be read.</exception>
    public void ApplyTo(EtcdStoreOptions? store)
    {
        var given = new[] { User, PasswordFile, Authorities, Certificate, Key }.Any(value => value.Length > 0);
        if (!given)
        {
            return;
        }

        if (store is null)
        {
            throw new CoreOptionsException(
                "store-user, store-password-file, store-ca, store-cert and store-key are for an external etcd: " +
                "expected store = etcd://...");
        }

        if (User.Length > 0 != PasswordFile.Length > 0)
        {
            throw new CoreOptionsException("store-user and store-password-file: expected both or neither");
        }

        if (Certificate.Length > 0 != Key.Length > 0)
        {
            throw new CoreOptionsException("store-cert and store-key: expected both or neither");
        }

        store.User = User;
        store.PasswordFile = PasswordFile;
        if (PasswordFile.Length > 0)
        {
            Read("store-password-file", PasswordFile, () => File.ReadAllText(PasswordFile));
        }

        if (Authorities.Length == 0 && Certificate.Length == 0)
        {
            return;
        }

        if (store.Endpoints.FirstOrDefault(one => !one.StartsWith("https://", StringComparison.Ordinal)) is { } plain)
        {
            throw new CoreOptionsException($"store-ca and store-cert are for https, but store names {plain}");
        }

        store.Tls = Tls();
    }

    private SslClientAuthenticationOptions Tls()
    {
        var tls = new SslClientAuthenticationOptions();
        if (Authorities.Length > 0)
        {
            tls.CertificateChainPolicy = new X509ChainPolicy
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                RevocationMode = X509RevocationMode.NoCheck,
            };
            Read("store-ca", Authorities, () =>
            {
                tls.CertificateChainPolicy.CustomTrustStore.ImportFromPemFile(Authorities);
                return tls;
            });
        }
        if (Certificate.Length > 0)
        {
            tls.ClientCertificates =
                [Read("store-cert and store-key", Certificate, () => X509Certificate2.CreateFromPemFile(
                    Certificate, Key))];
        }

        return tls;
    }

    private static T Read<T>(string setting, string file, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or CryptographicException)
        {
            throw new CoreOptionsException($"{setting} = '{file}': cannot be read: {e.Message}");
        }
    }
}
