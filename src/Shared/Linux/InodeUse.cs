using System.Runtime.InteropServices;

namespace Microkernel.Linux;

/// <summary>The inodes of a file system. One without a fixed number of them reports none.</summary>
public readonly partial record struct InodeUse(ulong Count, ulong Free)
{
    // struct statvfs of 64-bit systems, in words.
    private const int Words = 16, Total = 5, Available = 7;

    /// <summary>Whether no file can be created, however much space is free.</summary>
    public bool IsExhausted => Count > 0 && Free == 0;

    /// <summary>Asks statvfs(3), which waits for the server of a remote file system; none if that fails.</summary>
    public static InodeUse At(string path)
    {
        Span<ulong> status = stackalloc ulong[Words];
        return StatVfs(path, status) == 0 ? new(status[Total], status[Available]) : default;
    }

    [LibraryImport("libc", EntryPoint = "statvfs", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int StatVfs(string path, Span<ulong> status);
}
