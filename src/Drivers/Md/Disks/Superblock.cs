using System.Text;
using Google.Protobuf;
using Microkernel.Md.V1;
using static System.Buffers.Binary.BinaryPrimitives;

namespace Microkernel.Drivers.Md.Disks;

/// <summary>
/// The superblock of a leg in md's format 1.2 (mdp_superblock_1 of linux/raid/md_p.h), with one more feature bit while
/// the cluster has the array. Sizes are in sectors of 512 bytes.
/// </summary>
internal sealed record Superblock
{
    /// <summary>Where it is on a disk, and how long.</summary>
    public const int OffsetBytes = 4096, SizeBytes = 4096;

    /// <summary>The bitmap or the partial parity log follows it.</summary>
    public const int LogSector = (OffsetBytes + SizeBytes) / 512;

    /// <summary>Roles that are no slot.</summary>
    public const ushort Spare = 0xffff, Faulty = 0xfffe;

    /// <summary>Features: the leg is partly rebuilt; it has a partial parity log.</summary>
    private const uint Rebuilding = 2, ParityLog = 1024;

    /// <summary>Features that do not matter here: a bitmap, a rebuild by it, and a log, each in md's ways.</summary>
    private const uint Harmless = 1 | Rebuilding | 128 | 256 | ParityLog | 2048;

    /// <summary>The kernel refuses a leg with a feature that it does not know: no host assembles it alone.</summary>
    private const uint Claimed = 1u << 31;

    private const uint Magic = 0xa92b4efc;
    private const int FeaturesAt = 8, ChecksumAt = 216, RoleCountAt = 220, RolesAt = 256, RoleCount = 128;
    private const int LogSectorsMax = 2048, NameBytes = 32;

    public required ByteString ArrayUuid { get; init; }

    public required ByteString LegUuid { get; init; }

    public string Name { get; init; } = "";

    public ulong Created { get; init; }

    public uint Features { get; init; }

    public uint Level { get; init; }

    public uint Layout { get; init; }

    public uint ChunkSectors { get; init; }

    public uint LegCount { get; init; }

    public ulong LegSectors { get; init; }

    public ulong DataOffset { get; init; }

    /// <summary>Index of this leg in <see cref="Roles"/>.</summary>
    public int Number { get; init; }

    public ulong Events { get; init; }

    /// <summary>Whether the array was stopped in order, with its legs in agreement.</summary>
    public bool IsClean { get; init; }

    /// <summary>The slot of each leg, as this one last knew it.</summary>
    public required IReadOnlyList<ushort> Roles { get; init; }

    /// <summary>Whether the cluster has the leg, and not mdadm.</summary>
    public bool IsClaimed => (Features & Claimed) != 0;

    /// <summary>Whether it has bad blocks or a journal, or is being reshaped or replaced.</summary>
    public bool HasOtherFeatures => (Features & ~(Harmless | Claimed)) != 0;

    /// <summary>The slot that this leg had all data of; null when it had none.</summary>
    public int? Slot => (Features & Rebuilding) == 0 ? SlotOf(this) : null;

    /// <summary>Returns the slot that a leg has according to this superblock; null for none.</summary>
    public int? SlotOf(Superblock leg) =>
        leg.Number < Roles.Count && Roles[leg.Number] < LegCount ? Roles[leg.Number] : null;

    /// <summary>Returns how many sectors the partial parity log of a leg has.</summary>
    public static int LogSectors(ulong dataOffset) => (int)Math.Min(dataOffset - LogSector, LogSectorsMax);

    /// <summary>Returns the superblock that a leg has according to the record.</summary>
    public static Superblock Of(ArrayRecord record, int slot, bool isClean = false) => new()
    {
        ArrayUuid = record.Uuid,
        LegUuid = record.Legs[slot].Uuid,
        Name = record.Name,
        Created = record.Created,
        Features = Claimed | (record.Level == 5 ? ParityLog : 0),
        Level = record.Level,
        Layout = record.Layout,
        ChunkSectors = record.ChunkSectors,
        LegCount = (uint)record.Legs.Count,
        LegSectors = record.LegSectors,
        DataOffset = record.Legs[slot].DataOffset,
        Number = slot,
        Events = record.Generation,
        IsClean = isClean,
        Roles =
        [
            .. record.Legs.Select((leg, other) =>
                leg.State == LegState.Current ? (ushort)other : other == slot ? Spare : Faulty),
        ],
    };

    /// <summary>Reads one; null when there is none, or it is damaged.</summary>
    public static Superblock? Parse(byte[] block)
    {
        uint Word(int at) => ReadUInt32LittleEndian(block.AsSpan(at));
        ulong Long(int at) => ReadUInt64LittleEndian(block.AsSpan(at));
        if (Word(0) != Magic || Word(4) != 1 || Word(RoleCountAt) > (SizeBytes - RolesAt) / 2
            || Word(ChecksumAt) != Checksum(block) || Long(144) != OffsetBytes / 512)
        {
            return null;
        }

        return new Superblock
        {
            Features = Word(FeaturesAt),
            ArrayUuid = ByteString.CopyFrom(block, 16, 16),
            Name = Encoding.UTF8.GetString(block, 32, NameBytes).TrimEnd('\0'),
            Created = Long(64) & 0xff_ffff_ffff,
            Level = Word(72),
            Layout = Word(76),
            LegSectors = Long(80),
            ChunkSectors = Word(88),
            LegCount = Word(92),
            DataOffset = Long(128),
            Number = (int)Math.Min(Word(160), int.MaxValue),
            LegUuid = ByteString.CopyFrom(block, 168, 16),
            Events = Long(200),
            IsClean = Long(208) == ulong.MaxValue,
            Roles =
            [
                .. Enumerable.Range(0, (int)Word(RoleCountAt))
                    .Select(number => ReadUInt16LittleEndian(block.AsSpan(RolesAt + (2 * number)))),
            ],
        };
    }

    /// <summary>Makes a superblock on a disk one that the kernel takes; all else in it stays.</summary>
    public static void Release(byte[] block)
    {
        WriteUInt32LittleEndian(block.AsSpan(FeaturesAt), ReadUInt32LittleEndian(block.AsSpan(FeaturesAt)) & ~Claimed);
        WriteUInt32LittleEndian(block.AsSpan(ChecksumAt), Checksum(block));
    }

    /// <param name="now">Shown by mdadm as the time of the last update.</param>
    public byte[] ToBytes(DateTimeOffset now)
    {
        var block = new byte[SizeBytes];
        void Word(int at, uint value) => WriteUInt32LittleEndian(block.AsSpan(at), value);
        void Long(int at, ulong value) => WriteUInt64LittleEndian(block.AsSpan(at), value);
        Word(0, Magic);
        Word(4, 1);
        Word(FeaturesAt, Features);
        ArrayUuid.CopyTo(block, 16);
        Encoding.UTF8.GetBytes(Name).Take(NameBytes).ToArray().CopyTo(block, 32);
        Long(64, Created);
        Word(72, Level);
        Word(76, Layout);
        Long(80, LegSectors);
        Word(88, ChunkSectors);
        Word(92, LegCount);
        if ((Features & ParityLog) != 0)
        {
            // Two halves: the log's distance from the superblock, and its size.
            Word(96, (SizeBytes / 512) | ((uint)LogSectors(DataOffset) << 16));
        }

        Long(128, DataOffset);
        Long(136, LegSectors);
        Long(144, OffsetBytes / 512);
        Word(160, (uint)Number);
        LegUuid.CopyTo(block, 168);
        Long(192, (ulong)now.ToUnixTimeSeconds());
        Long(200, Events);
        Long(208, IsClean ? ulong.MaxValue : 0);
        Word(RoleCountAt, RoleCount);
        for (var number = 0; number < RoleCount; number++)
        {
            WriteUInt16LittleEndian(block.AsSpan(RolesAt + (2 * number)), number < Roles.Count ? Roles[number] : Spare);
        }

        Word(ChecksumAt, Checksum(block));
        return block;
    }

    /// <summary>The sum of all other 32-bit words up to the last role, its upper half added to its lower.</summary>
    private static uint Checksum(byte[] block)
    {
        var used = new byte[SizeBytes];
        block.AsSpan(0, RolesAt + (2 * ReadInt32LittleEndian(block.AsSpan(RoleCountAt)))).CopyTo(used);
        used.AsSpan(ChecksumAt, sizeof(uint)).Clear();
        var sum = used.Chunk(sizeof(uint)).Sum(word => (long)ReadUInt32LittleEndian(word));
        return unchecked((uint)sum + (uint)(sum >> 32));
    }
}
