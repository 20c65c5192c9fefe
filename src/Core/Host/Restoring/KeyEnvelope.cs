using System.Buffers.Binary;
using System.Security.Cryptography;
using Google.Protobuf;
using Microkernel.Node.V1;

namespace Microkernel.Core.Restoring;

/// <summary>
/// The keys at the end of a complete backup, under AES-256-GCM with a key that PBKDF2 derives from a passphrase. After
/// the plain backup come salt, tag, ciphertext, their length, a mark, and the SHA-256 of all before. Earlier versions
/// take these for filling. The tag also covers the plain backup.
/// </summary>
internal static class KeyEnvelope
{
    private const int SaltBytes = 32, TagBytes = 16, KeyBytes = 32, NonceBytes = 12;
    private const int HeadBytes = SaltBytes + TagBytes, BytesMax = 1 << 20;
    private const int PassphraseLengthMin = 12;

    /// <summary>More than OWASP asks of PBKDF2 with SHA-512. Another count needs another mark.</summary>
    private const int Iterations = 600_000;

    private static ReadOnlySpan<byte> Mark => "MKBKEYS1"u8;

    private static int TailBytes => sizeof(int) + Mark.Length + SHA256.HashSizeInBytes;

    public static bool IsIn(string path)
    {
        using var file = File.OpenRead(path);
        return LengthIn(file) is not null;
    }

    public static void Append(string path, BackupKeys keys, string passphrase)
    {
        if (passphrase.Length < PassphraseLengthMin)
        {
            throw new ArgumentException($"passphrase: expected at least {PassphraseLengthMin} characters.");
        }

        using var file = File.Open(path, FileMode.Open);
        var clear = keys.ToByteArray();
        Span<byte> envelope = new byte[HeadBytes + clear.Length];
        RandomNumberGenerator.Fill(envelope[..SaltBytes]);
        using var cipher = Cipher(passphrase, envelope[..SaltBytes], out var nonce);
        cipher.Encrypt(nonce, clear, envelope[HeadBytes..], envelope[SaltBytes..HeadBytes], Hash(file, file.Length));

        var length = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32LittleEndian(length, envelope.Length);
        file.Write([.. envelope, .. length, .. Mark]);
        file.Write(Hash(file, file.Length));
        file.Flush(flushToDisk: true);
    }

    /// <exception cref="InvalidDataException">There are no keys, or the passphrase does not open them.</exception>
    public static BackupKeys Open(string path, string passphrase)
    {
        using var file = File.OpenRead(path);
        Span<byte> envelope = new byte[LengthIn(file)
            ?? throw new InvalidDataException($"{path} holds no keys, because it was taken without a passphrase.")];
        var hash = Hash(file, file.Length - TailBytes - envelope.Length);
        file.ReadExactly(envelope);
        var clear = new byte[envelope.Length - HeadBytes];
        using var cipher = Cipher(passphrase, envelope[..SaltBytes], out var nonce);
        try
        {
            cipher.Decrypt(nonce, envelope[HeadBytes..], envelope[SaltBytes..HeadBytes], clear, hash);
        }
        catch (AuthenticationTagMismatchException)
        {
            throw new InvalidDataException($"the passphrase is wrong, or {path} was altered.");
        }

        return BackupKeys.Parser.ParseFrom(clear);
    }

    private static int? LengthIn(FileStream file)
    {
        Span<byte> tail = new byte[TailBytes];
        file.Position = Math.Max(0, file.Length - TailBytes);
        file.ReadExactly(tail);
        var length = BinaryPrimitives.ReadInt32LittleEndian(tail);
        var fits = length >= HeadBytes && length <= Math.Min(BytesMax, file.Length - TailBytes);
        return fits && tail[sizeof(int)..].StartsWith(Mark) ? length : null;
    }

    private static AesGcm Cipher(string passphrase, ReadOnlySpan<byte> salt, out byte[] nonce)
    {
        var derived = Rfc2898DeriveBytes.Pbkdf2(
            passphrase, salt, Iterations, HashAlgorithmName.SHA512, KeyBytes + NonceBytes);
        nonce = derived[KeyBytes..];
        return new AesGcm(derived.AsSpan(0, KeyBytes), TagBytes);
    }

    /// <summary>Hashes the beginning of a file, and leaves its position there.</summary>
    private static byte[] Hash(FileStream file, long length)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var buffer = new byte[1 << 16];
        file.Position = 0;
        while (file.Position < length)
        {
            var part = buffer.AsSpan(0, (int)Math.Min(buffer.Length, length - file.Position));
            file.ReadExactly(part);
            hash.AppendData(part);
        }

        return hash.GetHashAndReset();
    }
}
