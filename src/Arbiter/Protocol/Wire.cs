using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Microkernel.Arbiter.Protocol;

/// <summary>
/// Messages inside of TLS, a request and then its answer. Each is one byte for the version, then its fields: two bytes
/// of length, the higher first, and so many bytes.
/// </summary>
public static class Wire
{
    /// <summary>The server's TCP port, unless it is told another.</summary>
    public const int PortDefault = 7410;

    /// <summary>The longest record, and the longest of any field.</summary>
    public const int RecordBytesMax = 384;

    private const byte Version = 1;

    /// <summary>Returns what a request carries of a key, which people may have copied with blanks around it.</summary>
    public static byte[] KeyOf(string text) => SHA256.HashData(Encoding.UTF8.GetBytes(text.Trim()));

    internal static async Task WriteAsync(Stream stream, byte[][] fields, CancellationToken ct)
    {
        List<byte> message = [Version];
        foreach (var field in fields)
        {
            message.AddRange([(byte)(field.Length >> 8), (byte)field.Length, .. field]);
        }

        await stream.WriteAsync(message.ToArray(), ct);
    }

    internal static async Task<byte[][]> ReadAsync(Stream stream, int count, CancellationToken ct)
    {
        var (head, fields) = (new byte[2], new byte[count][]);
        await stream.ReadExactlyAsync(head.AsMemory(0, 1), ct);
        if (head[0] != Version)
        {
            throw new IOException($"it speaks version {head[0]} of the arbiter's protocol; expected {Version}");
        }

        for (var i = 0; i < count; i++)
        {
            await stream.ReadExactlyAsync(head, ct);
            var length = BinaryPrimitives.ReadUInt16BigEndian(head);
            if (length > RecordBytesMax)
            {
                throw new IOException($"it sent a field of {length} bytes; expected at most {RecordBytesMax}");
            }

            await stream.ReadExactlyAsync(fields[i] = new byte[length], ct);
        }
        return fields;
    }
}
