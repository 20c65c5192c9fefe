using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>
/// Stores a few small files on a raw volume. Its two slots are written in turn, so a power cut leaves the old files or
/// the new ones. A slot has a SHA-256 of the rest, the format, a sequence number, and each file after its length.
/// </summary>
internal static class StateSlots
{
    public const int SlotBytes = 4 << 20;

    private const int Format = 1, FileCount = 2;

    /// <summary>Returns the newest files; they are empty on a new volume.</summary>
    /// <exception cref="InvalidDataException">The volume holds something else, or is damaged.</exception>
    public static byte[][] Read(Stream volume) => Newest(volume).Files;

    /// <summary>Writes the files, unless they are there.</summary>
    public static void Write(Stream volume, byte[][] files)
    {
        var (sequence, stored) = Newest(volume);
        if (files.Zip(stored).All(pair => pair.First.AsSpan().SequenceEqual(pair.Second)))
        {
            return;
        }

        using var content = new MemoryStream();
        using var writer = new BinaryWriter(content);
        writer.Write(Format);
        writer.Write(sequence + 1);
        foreach (var file in files)
        {
            writer.Write(file.Length);
            writer.Write(file);
        }

        byte[] slot = [.. SHA256.HashData(content.ToArray()), .. content.ToArray()];
        volume.Position = (sequence + 1) % 2 * SlotBytes;
        volume.Write(slot.Length <= SlotBytes ? slot : throw new InvalidDataException("it is larger than 4 MiB"));
    }

    /// <summary>The first write goes to the second slot, so the first is untouched if that write was torn.</summary>
    private static (long Sequence, byte[][] Files) Newest(Stream volume)
    {
        var slots = new[] { ReadSlot(volume, 0), ReadSlot(volume, SlotBytes) };
        if (slots.MaxBy(slot => slot?.Sequence ?? 0) is { } newest)
        {
            return newest;
        }

        var head = new byte[4096];
        volume.Position = 0;
        volume.ReadExactly(head);
        return (0, [head.AsSpan().ContainsAnyExcept((byte)0) ? ReadVariables(volume, head) : [], []]);
    }

    /// <summary>
    /// An imported guest's volume begins as a copy of its file of variables. The header of that firmware volume has its
    /// length at 32 and its signature at 40 (UEFI Platform Initialization, volume 3).
    /// </summary>
    private static byte[] ReadVariables(Stream volume, byte[] head)
    {
        var length = BinaryPrimitives.ReadInt64LittleEndian(head.AsSpan(32));
        if (!head.AsSpan(40).StartsWith("_FVH"u8) || length is <= 0 or > SlotBytes / 2)
        {
            throw new InvalidDataException("the volume is damaged, or holds other data");
        }

        var variables = new byte[length];
        volume.Position = 0;
        volume.ReadExactly(variables);
        return variables;
    }

    private static (long Sequence, byte[][] Files)? ReadSlot(Stream volume, long offset)
    {
        using var reader = new BinaryReader(volume, Encoding.ASCII, leaveOpen: true);
        volume.Position = offset;
        var hash = reader.ReadBytes(SHA256.HashSizeInBytes);
        var format = reader.ReadInt32();
        var sequence = reader.ReadInt64();
        var files = new byte[FileCount][];
        for (var index = 0; index < FileCount; index++)
        {
            var length = reader.ReadUInt32();
            if (format != Format || volume.Position + length + sizeof(int) > offset + SlotBytes)
            {
                return null;
            }

            files[index] = reader.ReadBytes((int)length);
        }

        var contentBytes = (int)(volume.Position - offset - hash.Length);
        volume.Position = offset + hash.Length;
        return SHA256.HashData(reader.ReadBytes(contentBytes)).SequenceEqual(hash) ? (sequence, files) : null;
    }
}
