namespace Microkernel.Model;

/// <summary>
/// Values of secrets as the store has them: encrypted, or in clear text where the cluster has no data key.
/// </summary>
public static class StoredSecret
{
    /// <summary>What a sealed value begins with; the sealed bytes follow in base64.</summary>
    public const string Head = "sealed:";

    /// <summary>Bytes that sealing adds: version, key, salt and tag.</summary>
    private const int SealBytes = 1 + 4 + 32 + 16;

    /// <summary>Returns how many bytes a value has in the clear, in UTF-8.</summary>
    public static int ClearBytes(string stored)
    {
        ArgumentNullException.ThrowIfNull(stored);
        var sealedBytes = stored.StartsWith(Head, StringComparison.Ordinal)
            ? (stored.Length - Head.Length) / 4 * 3 - stored.AsSpan(stored.Length - 2).Count('=') - SealBytes
            : -1;
        return sealedBytes >= 0 ? sealedBytes : System.Text.Encoding.UTF8.GetByteCount(stored);
    }
}
