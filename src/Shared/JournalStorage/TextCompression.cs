using System.IO.Compression;

namespace Microkernel.Journal.Storage;

/// <summary>Compresses long texts: the output of agents and the inputs of plans shrink to a fifth or less.</summary>
internal static class TextCompression
{
    public static byte[] Pack(ReadOnlySpan<byte> bytes)
    {
        using var packed = new MemoryStream();
        using (var stream = new DeflateStream(packed, CompressionLevel.Fastest))
        {
            stream.Write(bytes);
        }

        return packed.ToArray();
    }

    public static byte[] Unpack(byte[] packed)
    {
        using var bytes = new MemoryStream();
        using var stream = new DeflateStream(new MemoryStream(packed), CompressionMode.Decompress);
        stream.CopyTo(bytes);
        return bytes.ToArray();
    }
}
