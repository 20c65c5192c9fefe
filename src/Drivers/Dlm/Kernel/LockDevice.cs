using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Microkernel.Drivers.Dlm.Kernel;

/// <summary>/dev/dlm_plock of this host.</summary>
internal sealed class LockDevice : ILockDevice, IDisposable
{
    private const string Path = "/dev/dlm_plock";
    private const short Readable = 1;
    private const int EndCheckMs = 1000;

    private readonly SafeFileHandle _device = File.OpenHandle(
        Path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);
    private readonly AutoResetEvent _drained = new(initialState: false);
    private volatile bool _ended;

    /// <summary>Opens it.</summary>
    /// <param name="arrived">Called from another thread when a request comes after a read that found none.</param>
    public LockDevice(Action arrived) =>
        new Thread(() => Watch(arrived)) { IsBackground = true, Name = "POSIX locks" }.Start();

    public bool TryRead(Span<byte> request)
    {
        // It never blocks.
        if (SystemCalls.Read(_device, request, (nuint)request.Length) == request.Length)
        {
            return true;
        }

        _drained.Set();
        return false;
    }

    public void Write(ReadOnlySpan<byte> answer)
    {
        if (SystemCalls.Write(_device, answer, (nuint)answer.Length) < 0)
        {
            throw new IOException($"{Path}: {Marshal.GetLastPInvokeErrorMessage()}");
        }
    }

    public void Dispose() => _ended = true;

    private void Watch(Action arrived)
    {
        Span<PollEntry> entry = [new(_device.DangerousGetHandle().ToInt32(), Readable)];
        while (!_ended)
        {
            if (SystemCalls.Poll(entry, 1, EndCheckMs) <= 0)
            {
                continue;
            }

            arrived();
            _drained.WaitOne(EndCheckMs);
        }
        _device.Dispose();
        _drained.Dispose();
    }
}
