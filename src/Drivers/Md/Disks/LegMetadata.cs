using System.Buffers.Binary;
using System.Numerics;
using Microkernel.Md.V1;

namespace Microkernel.Drivers.Md.Disks;

/// <summary>
/// What a leg has before its data: the superblock, and behind it the bitmap of a mirror or the partial parity log of a
/// RAID 5. Failures are an <see cref="IOException"/>.
/// </summary>
internal static class LegMetadata
{
    /// <summary>The bitmap is one page of bits, without a header.</summary>
    public const int BitmapBytes = 4096;

    private const int LogOffsetBytes = Superblock.LogSector * 512, PageBytes = 4096;
    private const int SignatureAt = 512, ChecksumAt = 532;
    private const ulong BitmapChunkBytesMin = 4 << 20;

    /// <summary>Returns how much of a leg one bit stands for.</summary>
    public static ulong BitmapChunkBytes(ArrayRecord record) => Math.Max(
        BitmapChunkBytesMin, BitOperations.RoundUpToPowerOf2(((record.LegSectors * 512) - 1) / (BitmapBytes * 8) + 1));

    public static Superblock? ReadSuperblock(string path) =>
        Superblock.Parse(DirectFile.Read(path, Superblock.OffsetBytes, Superblock.SizeBytes));

    public static void WriteSuperblock(string path, ArrayRecord record, int slot, bool isClean = false) =>
        DirectFile.Write(
            path, Superblock.OffsetBytes, Superblock.Of(record, slot, isClean).ToBytes(DateTimeOffset.UtcNow));

    public static byte[] ReadBitmap(string path) => DirectFile.Read(path, LogOffsetBytes, BitmapBytes);

    public static void WriteBitmap(string path, byte[] bits) => DirectFile.Write(path, LogOffsetBytes, bits);

    /// <summary>
    /// Marks every chunk, before a kernel that keeps no bitmap uses the leg: the next host's may rely on it.
    /// </summary>
    public static void FillBitmap(string path) => WriteBitmap(path, [.. Enumerable.Repeat(byte.MaxValue, BitmapBytes)]);

    /// <summary>Gives a disk its superblock, and then an empty bitmap or log.</summary>
    public static void Format(string path, ArrayRecord record, int slot)
    {
        WriteSuperblock(path, record, slot);
        Clear(path, record, slot);
    }

    /// <summary>
    /// Empties a log whose first header is damaged, as by a crash while md was emptying it. md would replay nothing of
    /// it, sign it otherwise than the logs of the other legs, and then refuse the array for that.
    /// </summary>
    public static void RepairLog(string path, ArrayRecord record, int slot)
    {
        var header = DirectFile.Read(path, LogOffsetBytes, PageBytes);
        var signed = header.ToArray();
        Sign(signed, record);
        if (!signed.SequenceEqual(header))
        {
            Clear(path, record, slot);
        }
    }

    private static void Clear(string path, ArrayRecord record, int slot)
    {
        var log = new byte[Superblock.LogSectors(record.Legs[slot].DataOffset) * 512 / PageBytes * PageBytes];
        if (record.Level == 5)
        {
            log.AsSpan(0, SignatureAt).Fill(0xff);
            Sign(log, record);
        }

        DirectFile.Write(path, LogOffsetBytes, log);
    }

    /// <summary>Completes the ppl_header (linux/raid/md_p.h) in the first page, as md does for its arrays.</summary>
    private static void Sign(byte[] log, ArrayRecord record)
    {
        BinaryPrimitives.WriteUInt32LittleEndian(log.AsSpan(SignatureAt), Crc32C(record.Uuid));
        BinaryPrimitives.WriteUInt32LittleEndian(log.AsSpan(ChecksumAt), 0);
        BinaryPrimitives.WriteUInt32LittleEndian(log.AsSpan(ChecksumAt), Crc32C(log[..PageBytes]));
    }

    private static uint Crc32C(IEnumerable<byte> bytes) => ~bytes.Aggregate(uint.MaxValue, BitOperations.Crc32C);
}
