using System.Runtime.InteropServices;

namespace Microkernel.Linux;

/// <summary>
/// Functions of the C library that several programs call, as section 2 of the manual has them. Each leaves its errno
/// for <see cref="Marshal.GetLastPInvokeError"/>.
/// </summary>
public static partial class SystemCalls
{
    private const string C = "libc";

    /// <summary>open(2).</summary>
    [LibraryImport(C, EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    public static partial int Open(string path, int flags);

    /// <summary>realpath(3), with 0 for <paramref name="resolved"/>; the marshaller frees the result.</summary>
    [LibraryImport(C, EntryPoint = "realpath", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    public static partial string? RealPath(string path, nint resolved);

    /// <summary>read(2).</summary>
    [LibraryImport(C, EntryPoint = "read", SetLastError = true)]
    public static partial nint Read(SafeHandle file, Span<byte> buffer, nuint count);

    /// <summary>write(2).</summary>
    [LibraryImport(C, EntryPoint = "write", SetLastError = true)]
    public static partial nint Write(SafeHandle file, ReadOnlySpan<byte> buffer, nuint count);

    /// <summary>poll(2).</summary>
    [LibraryImport(C, EntryPoint = "poll", SetLastError = true)]
    public static partial int Poll(Span<PollEntry> entries, nuint count, int timeoutMs);

    /// <summary>dup2(2).</summary>
    [LibraryImport(C, EntryPoint = "dup2", SetLastError = true)]
    public static partial int Duplicate(SafeHandle file, int target);

    /// <summary>kill(2).</summary>
    [LibraryImport(C, EntryPoint = "kill", SetLastError = true)]
    public static partial int Kill(int processId, int signal);

    /// <summary>getsid(2).</summary>
    [LibraryImport(C, EntryPoint = "getsid")]
    public static partial int SessionOf(int processId);

    /// <summary>geteuid(2).</summary>
    [LibraryImport(C, EntryPoint = "geteuid", SetLastError = true)]
    public static partial uint EffectiveUserId();

    /// <summary>clock_gettime(2).</summary>
    [LibraryImport(C, EntryPoint = "clock_gettime", SetLastError = true)]
    public static partial int GetTime(int clock, out TimeSpec time);
}

/// <summary>struct pollfd.</summary>
[StructLayout(LayoutKind.Sequential)]
public readonly record struct PollEntry(int Descriptor, short Events, short Happened = 0);

/// <summary>struct timespec.</summary>
[StructLayout(LayoutKind.Sequential)]
public readonly record struct TimeSpec(nint Seconds, nint Nanoseconds);
