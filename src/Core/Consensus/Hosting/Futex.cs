using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Microkernel.Consensus.Hosting;

/// <summary>
/// Lets one thread sleep until another wakes it, by futex(2). The runtime's own waits wake a thread while they hold
/// locks that it needs; a real-time thread then runs at once, and sleeps again on each of them.
/// </summary>
internal sealed unsafe partial class Futex
{
    private const int WaitPrivate = 128, WakePrivate = 129;

    private static readonly nint CallNumber = RuntimeInformation.ProcessArchitecture switch
    {
        Architecture.X64 => 202,
        Architecture.Arm64 or Architecture.RiscV64 or Architecture.LoongArch64 => 98,
        Architecture.Ppc64le => 221,
        Architecture.S390x => 238,
        _ => 240,
    };

    // The kernel knows it by its address. 1 from Arm until Wake.
    private readonly int[] _word = GC.AllocateArray<int>(1, pinned: true);

    /// <summary>Says that <see cref="Sleep"/> follows; a wake between the two is not lost.</summary>
    public void Arm() => Volatile.Write(ref _word[0], 1);

    /// <summary>Sleeps until woken, at most so many milliseconds (-1: without end).</summary>
    public void Sleep(int timeoutMs)
    {
        var began = Stopwatch.GetTimestamp();
        var timeSpec = stackalloc nint[2];
        while (Volatile.Read(ref _word[0]) == 1)
        {
            var left = TimeSpan.FromMilliseconds(timeoutMs) - Stopwatch.GetElapsedTime(began);
            if (timeoutMs != Timeout.Infinite && left <= TimeSpan.Zero)
            {
                Volatile.Write(ref _word[0], 0);
                return;
            }

            timeSpec[0] = (nint)(left.Ticks / TimeSpan.TicksPerSecond);
            timeSpec[1] = (nint)(left.Ticks % TimeSpan.TicksPerSecond * TimeSpan.NanosecondsPerTick);
            Call(CallNumber, ref _word[0], WaitPrivate, 1, timeoutMs == Timeout.Infinite ? null : timeSpec);
        }
    }

    /// <summary>Wakes the thread, if it is armed.</summary>
    public void Wake()
    {
        if (Interlocked.Exchange(ref _word[0], 0) == 1)
        {
            Call(CallNumber, ref _word[0], WakePrivate, 1, null);
        }
    }

    [LibraryImport("libc", EntryPoint = "syscall")]
    private static partial void Call(nint number, ref int word, nint operation, nint value, nint* timeout);
}
