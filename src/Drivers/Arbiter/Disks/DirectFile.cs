using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using static Microkernel.Linux.OpenFlags;

namespace Microkernel.Drivers.Arbiter.Disks;

/// <summary>
/// A disk that is read and written past the host's cache, in whole blocks. Each failure is an
/// <see cref="IOException"/>.
/// </summary>
internal sealed unsafe partial class DirectFile : IDisposable
{
    public const int ReadBytesMax = 1 << 20;

    private const int FromEnd = 2, SetLockWaiting = 38;
    private const short WriteLock = 1, NoLock = 2;

    private readonly SafeFileHandle _file;
    private readonly byte* _buffer;

    public DirectFile(string path)
    {
        _file = new SafeFileHandle(
            Check(SystemCalls.Open(path, ReadWrite | DataSync | CloseOnExec | Direct)), ownsHandle: true);
        _buffer = (byte*)NativeMemory.AlignedAlloc(ReadBytesMax, DiskFormat.BlockBytes);
    }

    /// <summary>Bytes of its whole blocks.</summary>
    public long Length => Check(Seek(_file, 0, FromEnd)) / DiskFormat.BlockBytes * DiskFormat.BlockBytes;

    /// <summary>What <see cref="Write"/> writes.</summary>
    public Span<byte> Block => new(_buffer, DiskFormat.BlockBytes);

    /// <summary>Answers blocks that are valid until the next call.</summary>
    public ReadOnlySpan<byte> Read(long offset, int length) => Check(ReadAt(_file, _buffer, length, offset)) == length
        ? new ReadOnlySpan<byte>(_buffer, length)
        : throw new IOException("it is too small: 1 MiB is needed");

    public void Write(long offset)
    {
        if (Check(WriteAt(_file, _buffer, DiskFormat.BlockBytes, offset)) != DiskFormat.BlockBytes)
        {
            throw new IOException("a write was cut short");
        }
    }

    /// <summary>
    /// A process that is killed keeps its lock until its write has ended, so no older write overtakes a newer.
    /// </summary>
    public void Lock() => SetLock(WriteLock);

    public void Unlock() => SetLock(NoLock);

    public void Dispose()
    {
        _file.Dispose();
        NativeMemory.AlignedFree(_buffer);
    }

    /// <summary>
    /// A lock of the open file description, not flock(2): udev passes over a disk that has such a one.
    /// </summary>
    private void SetLock(short type)
    {
        // struct flock, for the whole file.
        var whole = stackalloc short[16];
        whole[0] = type;
        Check(Control(_file, SetLockWaiting, whole));
    }

    private static nint Check(nint result) =>
        result >= 0 ? result : throw new IOException(Marshal.GetLastPInvokeErrorMessage());

    [LibraryImport("libc", EntryPoint = "fcntl", SetLastError = true)]
    private static partial int Control(SafeFileHandle file, int command, short* argument);

    [LibraryImport("libc", EntryPoint = "lseek", SetLastError = true)]
    private static partial nint Seek(SafeFileHandle file, long offset, int whence);

    [LibraryImport("libc", EntryPoint = "pread", SetLastError = true)]
    private static partial nint ReadAt(SafeFileHandle file, byte* buffer, nint length, long offset);

    [LibraryImport("libc", EntryPoint = "pwrite", SetLastError = true)]
    private static partial nint WriteAt(SafeFileHandle file, byte* buffer, nint length, long offset);
}
