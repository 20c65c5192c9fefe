using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Microkernel.Driver;

/// <summary>The end of processes that are no children of this one (pidfd_open(2), since Linux 5.3).</summary>
public static partial class ProcessEvents
{
    // The same on every architecture; the C library has a function for it only since 2.36.
    private const int CallPidfdOpen = 434;

    // PIDFD_GET_INFO and PIDFD_INFO_EXIT of Linux 6.15; struct pidfd_info has 16 words, and the wait status last.
    private const uint GetInfo = 0xC040FF0B, InfoExit = 8;

    /// <summary>About how long a parent may take to collect a process that has ended.</summary>
    private const int CollectMsMax = 4096;

    /// <summary>Waits until a process is gone; at once if it is already.</summary>
    /// <exception cref="IOException">The kernel does not let this process watch it.</exception>
    public static Task WaitForEndAsync(ProcessKey process, CancellationToken cancellationToken) =>
        WaitForStatusAsync(process, cancellationToken);

    /// <summary>Waits until a process is gone, and returns its status as wait(2) gives it.</summary>
    /// <returns>Null if it is not known: before Linux 6.15, only a zombie shows its status to strangers.</returns>
    /// <exception cref="IOException">The kernel does not let this process watch it.</exception>
    public static async Task<int?> WaitForStatusAsync(ProcessKey process, CancellationToken cancellationToken)
    {
        var descriptor = (int)SystemCall(CallPidfdOpen, process.Id, 0);
        var error = Marshal.GetLastPInvokeErrorMessage();
        using var handle = descriptor < 0 ? null : new SafeFileHandle(descriptor, ownsHandle: true);
        // After the descriptor is there: until then the id may be given to another.
        if (HostProcess.Find(process.Id)?.Key == process)
        {
            await DescriptorPoll.Shared.WaitAsync(
                handle ?? throw new IOException($"pidfd_open: {error}"), DescriptorPoll.Readable, cancellationToken);
        }

        var status = HostProcess.StatusOfZombie(process.Id);
        // Until its parent has collected it, kill(2) finds it, and agents would say that it runs.
        for (var pauseMs = 1; pauseMs < CollectMsMax && IsZombie(process.Id); pauseMs *= 2)
        {
            await Task.Delay(pauseMs, cancellationToken);
        }

        var info = new uint[16];
        info[0] = InfoExit;
        return Control(descriptor, GetInfo, info) == 0 && (info[0] & InfoExit) != 0 ? (int)info[^1] : status;
    }

    private static bool IsZombie(int id) => Directory.Exists($"/proc/{id}") && HostProcess.Find(id) is null;

    [LibraryImport("libc", EntryPoint = "ioctl")]
    private static partial int Control(int descriptor, nuint request, [In, Out] uint[] info);

    [LibraryImport("libc", EntryPoint = "syscall", SetLastError = true)]
    private static partial nint SystemCall(nint number, nint first, nint second);
}
