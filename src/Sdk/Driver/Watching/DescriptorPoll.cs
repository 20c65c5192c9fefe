using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Microkernel.Driver;

/// <summary>Waits for descriptors that are no sockets, all on one thread that sleeps in poll(2).</summary>
internal sealed partial class DescriptorPoll
{
    /// <summary>POLLIN and POLLPRI.</summary>
    public const short Readable = 1, Priority = 2;

    private const int CloseOnExec = 0x80000;

    private static readonly Lazy<DescriptorPoll> Instance = new(
        () => new DescriptorPoll(), LazyThreadSafetyMode.PublicationOnly);

    private readonly Lock _lock = new();
    private readonly HashSet<Wait> _waits = [];
    private readonly int _wake = EventDescriptor(0, CloseOnExec);
    private Thread? _thread;

    private DescriptorPoll()
    {
        if (_wake < 0)
        {
            throw new IOException($"eventfd: {Marshal.GetLastPInvokeErrorMessage()}");
        }
    }

    /// <summary>The one of this process.</summary>
    public static DescriptorPoll Shared => Instance.Value;

    /// <summary>Waits until a descriptor has one of the events, or an error.</summary>
    public async Task WaitAsync(SafeFileHandle handle, short events, CancellationToken cancellationToken)
    {
        var wait = new Wait(
            (int)handle.DangerousGetHandle(), events, new(TaskCreationOptions.RunContinuationsAsynchronously));
        lock (_lock)
        {
            _waits.Add(wait);
            if (_thread is null)
            {
                (_thread = new Thread(Run) { Name = "poll", IsBackground = true }).UnsafeStart();
            }
        }
        _ = Increase(_wake, 1);
        try
        {
            await wait.Ended.Task.WaitAsync(cancellationToken);
        }
        catch (OperationCanceledException)
        {
            lock (_lock)
            {
                _waits.Remove(wait);
            }

            _ = Increase(_wake, 1);
            throw;
        }
        finally
        {
            GC.KeepAlive(handle);
        }
    }

    private void Run()
    {
        while (true)
        {
            Wait[] waits;
            lock (_lock)
            {
                waits = [.. _waits];
            }

            PollEntry[] entries =
                [.. waits.Select(wait => new PollEntry(wait.Descriptor, wait.Events)), new(_wake, Readable)];
            // Interrupted by a signal, or the kernel lacks memory for a moment.
            if (SystemCalls.Poll(entries, (nuint)entries.Length, timeoutMs: -1) < 0)
            {
                continue;
            }

            if (entries[^1].Happened != 0)
            {
                _ = Reset(_wake, out _);
            }

            lock (_lock)
            {
                for (var index = 0; index < waits.Length; index++)
                {
                    if (entries[index].Happened != 0 && _waits.Remove(waits[index]))
                    {
                        waits[index].Ended.SetResult();
                    }
                }
            }
        }
    }

    [LibraryImport("libc", EntryPoint = "eventfd", SetLastError = true)]
    private static partial int EventDescriptor(uint value, int flags);

    [LibraryImport("libc", EntryPoint = "eventfd_write")]
    private static partial int Increase(int descriptor, ulong by);

    [LibraryImport("libc", EntryPoint = "eventfd_read")]
    private static partial int Reset(int descriptor, out ulong value);

    private sealed record Wait(int Descriptor, short Events, TaskCompletionSource Ended);
}
