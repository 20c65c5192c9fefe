using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Microkernel.Drivers.Dlm.Kernel;

/// <summary>
/// Answers whoever asks for a POSIX lock (fcntl(2)) on a shared file system that there are none: without an answer the process would
/// hang, and no signal would end it. With the mount option <c>localflocks</c> the kernel does not ask.
/// </summary>
internal sealed partial class PosixLocks : IDisposable
{
    private const string Device = "/dev/dlm_plock";

    /// <summary>struct dlm_plock_info of linux/dlm_plock.h, and where its fields are.</summary>
    private const int RequestBytes = 64, OperationAt = 12, FlagsAt = 15, ResultAt = 24;

    private const byte LockOperation = 1, CloseFlag = 1;
    private const int NoLocks = 37;
    private const short Readable = 1;
    private const int WaitMilliseconds = 500;

    private readonly SafeFileHandle _device = File.OpenHandle(Device, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);
    private readonly Thread _thread;
    private volatile bool _ended;

    public PosixLocks()
    {
        _thread = new Thread(Serve) { IsBackground = true, Name = "POSIX locks" };
        _thread.Start();
    }

    public void Dispose()
    {
        _ended = true;
        _thread.Join();
        _device.Dispose();
    }

    /// <summary>The answer to a request; null where nobody waits for one.</summary>
    internal static byte[]? Answer(ReadOnlySpan<byte> request)
    {
        if ((request[FlagsAt] & CloseFlag) != 0) return null;
        var answer = request.ToArray();
        BinaryPrimitives.WriteInt32LittleEndian(answer.AsSpan(ResultAt), request[OperationAt] == LockOperation ? -NoLocks : 0);
        return answer;
    }

    private void Serve()
    {
        var request = new byte[RequestBytes];
        while (!_ended)
        {
            var waited = new PollEntry { File = _device.DangerousGetHandle().ToInt32(), Events = Readable };
            if (Poll(ref waited, 1, WaitMilliseconds) <= 0) continue;
            if (Read(_device, request, RequestBytes) == RequestBytes && Answer(request) is { } answer) Write(_device, answer, RequestBytes);
        }
    }

    [StructLayout(LayoutKind.Sequential)]
    private struct PollEntry
    {
        public int File;
        public short Events;
        public short Seen;
    }

    [LibraryImport("libc", EntryPoint = "poll")]
    private static partial int Poll(ref PollEntry entries, nuint count, int timeout);

    [LibraryImport("libc", EntryPoint = "read")]
    private static partial nint Read(SafeFileHandle file, [Out] byte[] buffer, nuint count);

    [LibraryImport("libc", EntryPoint = "write")]
    private static partial nint Write(SafeFileHandle file, byte[] buffer, nuint count);
}
