using System.Runtime.InteropServices;
using Google.Protobuf;

namespace Microkernel.Drivers.Dlm.Kernel;

/// <summary>What a process asks of a POSIX lock.</summary>
internal enum LockOperation : byte
{
    /// <summary>No request: all bytes are zero.</summary>
    None,
    Lock,
    Unlock,

    /// <summary>F_GETLK.</summary>
    Test,

    /// <summary>A signal interrupted the wait for a lock; since Linux 6.6.</summary>
    Cancel,
}

/// <summary>struct dlm_plock_info of linux/dlm_plock.h. An answer is the request with a result.</summary>
[StructLayout(LayoutKind.Sequential)]
internal readonly record struct LockRequest(
    uint Major, uint Minor, uint Patch, LockOperation Operation, bool Exclusive, bool Waits, byte Flags, uint Pid,
    uint Node, int Result, uint Lockspace, ulong Inode, ulong Start, ulong End, ulong Owner)
{
    public const int Size = 64;

    /// <summary>Results: of a test that found a lock, and those of errno.h.</summary>
    public const int Found = 1, NoEntry = -2, Interrupted = -4, TryAgain = -11, Invalid = -22;

    /// <summary>Whether the file was closed or its process ended; the kernel expects no answer then.</summary>
    public bool IsClose => (Flags & 1) != 0;

    public static LockRequest Read(ReadOnlySpan<byte> bytes) => MemoryMarshal.Read<LockRequest>(bytes);

    public ByteString ToBytes() => ByteString.CopyFrom(MemoryMarshal.AsBytes([this]));
}
