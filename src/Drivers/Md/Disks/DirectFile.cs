using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using static Microkernel.Linux.OpenFlags;

namespace Microkernel.Drivers.Md.Disks;

/// <summary>
/// Reads and writes whole pages of a disk, past this host's cache: other hosts write to it too. A write is on the disk
/// when it returns. Failures are an <see cref="IOException"/>.
/// </summary>
internal static class DirectFile
{
    private const int PageBytes = 4096;

    public static byte[] Read(string path, long offset, int length)
    {
        using var file = OpenDirect(path, flags: 0);
        var pages = Aligned(length);
        return RandomAccess.Read(file, pages, offset) == length
            ? pages.ToArray()
            : throw new IOException($"{path} has less than {offset + length} bytes");
    }

    public static void Write(string path, long offset, byte[] bytes)
    {
        using var file = OpenDirect(path, ReadWrite | DataSync);
        var pages = Aligned(bytes.Length);
        bytes.CopyTo(pages);
        RandomAccess.Write(file, pages, offset);
    }

    private static SafeFileHandle OpenDirect(string path, int flags)
    {
        // Not every file system takes O_DIRECT, and an image of a leg in a file does not need it.
        var direct = path.StartsWith("/dev/", StringComparison.Ordinal) ? Direct : 0;
        var descriptor = SystemCalls.Open(path, flags | direct | CloseOnExec);
        return descriptor >= 0
            ? new SafeFileHandle(descriptor, ownsHandle: true)
            : throw new IOException($"{path}: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    private static Span<byte> Aligned(int length)
    {
        var room = GC.AllocateArray<byte>(length + PageBytes, pinned: true);
        var address = (long)Marshal.UnsafeAddrOfPinnedArrayElement(room, 0);
        return room.AsSpan((int)(-address & (PageBytes - 1)), length);
    }
}
