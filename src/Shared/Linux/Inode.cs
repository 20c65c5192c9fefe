using System.Runtime.InteropServices;

namespace Microkernel.Linux;

/// <summary>Owner, type, mode and size of a file, as statx(2) reports them.</summary>
public readonly partial record struct Inode(uint Owner, uint Group, uint TypeAndMode, long Size)
{
    // inode(7) and statx(2). The layout of struct statx is the same on all architectures.
    private const uint TypeBits = 0xF000, BasicFields = 0x7FF, BirthField = 0x800;
    private const int CurrentDirectory = -100, EmptyPath = 0x1000;
    private const int StatxBytes = 256, OwnerOffset = 20, GroupOffset = 24, ModeOffset = 28, SizeOffset = 40;
    private const int BirthOffset = 80, ChangeOffset = 96;

    /// <summary>When it was created; where the file system does not record that, <see cref="Changed"/>.</summary>
    public DateTimeOffset Created { get; init; }

    /// <summary>When its content or attributes last changed.</summary>
    public DateTimeOffset Changed { get; init; }

    /// <summary>Whether it is a socket.</summary>
    public bool IsSocket => (TypeAndMode & TypeBits) == 0xC000;

    /// <summary>Whether it is a regular file.</summary>
    public bool IsFile => (TypeAndMode & TypeBits) == 0x8000;

    /// <summary>Whether it is a directory.</summary>
    public bool IsDirectory => (TypeAndMode & TypeBits) == 0x4000;

    /// <summary>Whether it is a symbolic link.</summary>
    public bool IsLink => (TypeAndMode & TypeBits) == 0xA000;

    /// <summary>Whether it is a block or character device.</summary>
    public bool IsDevice => (TypeAndMode & TypeBits) is 0x6000 or 0x2000;

    /// <summary>Its permissions.</summary>
    public UnixFileMode Mode => (UnixFileMode)(TypeAndMode & ~TypeBits);

    /// <summary>Looks at what a path leads to; null, with errno, when that fails.</summary>
    public static Inode? At(string path) => Read(CurrentDirectory, path, 0);

    /// <summary>Looks at an open file; null, with errno, when that fails.</summary>
    public static Inode? Of(SafeHandle file)
    {
        ArgumentNullException.ThrowIfNull(file);
        return Read((int)file.DangerousGetHandle(), "", EmptyPath);
    }

    private static Inode? Read(int directory, string path, int flags)
    {
        Span<byte> status = stackalloc byte[StatxBytes];
        return Statx(directory, path, flags, BasicFields | BirthField, status) == 0
            ? new Inode(
                MemoryMarshal.Read<uint>(status[OwnerOffset..]), MemoryMarshal.Read<uint>(status[GroupOffset..]),
                MemoryMarshal.Read<ushort>(status[ModeOffset..]), MemoryMarshal.Read<long>(status[SizeOffset..]))
            {
                Created = TimeAt(
                    status, (MemoryMarshal.Read<uint>(status) & BirthField) != 0 ? BirthOffset : ChangeOffset),
                Changed = TimeAt(status, ChangeOffset),
            }
            : null;
    }

    private static DateTimeOffset TimeAt(ReadOnlySpan<byte> status, int offset) => DateTimeOffset
        .FromUnixTimeSeconds(Math.Clamp(MemoryMarshal.Read<long>(status[offset..]), 0, uint.MaxValue))
        .AddTicks(MemoryMarshal.Read<uint>(status[(offset + sizeof(long))..]) / TimeSpan.NanosecondsPerTick);

    [LibraryImport("libc", EntryPoint = "statx", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Statx(int directory, string path, int flags, uint mask, Span<byte> status);
}
