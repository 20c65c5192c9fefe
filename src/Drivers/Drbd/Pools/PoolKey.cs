using System.Security.Cryptography;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Drbd.Pools;

/// <summary>
/// This host's key for one pool. The two hosts report the public halves, and each derives the same secrets from them,
/// so no secret is ever in the store or on the network (ADR 0056).
/// </summary>
internal sealed class PoolKey(string folder, string pool)
{
    /// <summary>DRBD takes at most 63 characters.</summary>
    private const int SecretBytes = 24;

    private static readonly Lock Creating = new();

    private string KeyName => $"key:{pool}";

    /// <summary>Unlike the key it ends with the boot, and so with a downgrade of the driver.</summary>
    private string InUseName => $"authenticates:{pool}";

    /// <summary>Creates the key if need be, and returns what the other host must know; nothing without a key.</summary>
    public AttributeChange[] Attributes()
    {
        using var own = Open(creates: true);
        if (own is null)
        {
            return [];
        }

        var key = Convert.ToBase64String(own.ExportSubjectPublicKeyInfo());
        return [new() { Name = KeyName, Value = key, Lasting = true }, new() { Name = InUseName, Value = "true" }];
    }

    /// <summary>The secret of a volume. Until both hosts have keys it is the volume's name, as with 0.4.0.</summary>
    public string SecretOf(string volume, NodeFacts? peer)
    {
        var reported = (peer ?? new()).Attributes;
        var hasEarlierDriver = reported.ContainsKey($"pool:{pool}") && !reported.ContainsKey(InUseName);
        using var own = hasEarlierDriver ? null : Open(creates: false);
        using var other = reported.TryGetValue(KeyName, out var text)
            ? Parse(key => key.ImportSubjectPublicKeyInfo(Convert.FromBase64String(text), out _))
            : null;
        if (own is null || other is null)
        {
            return volume;
        }

        var shared = own.DeriveRawSecretAgreement(other.PublicKey);
        var label = System.Text.Encoding.UTF8.GetBytes($"{pool}/{volume}");
        return Convert.ToHexStringLower(HKDF.DeriveKey(HashAlgorithmName.SHA256, shared, SecretBytes, info: label));
    }

    /// <summary>Null while a full or failing system disk takes no key. That must not stop the pool.</summary>
    private ECDiffieHellman? Open(bool creates)
    {
        var path = Path.Combine(folder, $"{pool}.key");
        try
        {
            lock (Creating)
            {
                var stored = File.Exists(path) ? Parse(key => key.ImportFromPem(File.ReadAllText(path))) : null;
                return stored ?? (creates ? Create(path) : null);
            }
        }
        catch (IOException)
        {
            return null;
        }
    }

    /// <summary>A damaged key counts as none, or each operation on a volume would fail, even a stop.</summary>
    private static ECDiffieHellman? Parse(Action<ECDiffieHellman> import)
    {
        var key = ECDiffieHellman.Create();
        try
        {
            import(key);
            return key;
        }
        catch (Exception e) when (e is CryptographicException or ArgumentException or FormatException)
        {
            key.Dispose();
            return null;
        }
    }

    private ECDiffieHellman Create(string path)
    {
        Directory.CreateDirectory(folder);
        var key = ECDiffieHellman.Create(ECCurve.NamedCurves.nistP256);
        DurableFile.Replace(
            path, System.Text.Encoding.ASCII.GetBytes(key.ExportPkcs8PrivateKeyPem()),
            UnixFileMode.UserRead | UnixFileMode.UserWrite);
        return key;
    }
}
