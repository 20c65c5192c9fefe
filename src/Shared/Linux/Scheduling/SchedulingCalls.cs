using System.Runtime.InteropServices;

namespace Microkernel.Linux;

/// <summary>Calls of the C library that say when a thread runs.</summary>
internal static partial class SchedulingCalls
{
    /// <summary>SCHED_OTHER of sched(7).</summary>
    public const int Ordinary = 0;

    /// <summary>SCHED_RR: round robin, real time.</summary>
    public const int RoundRobin = 2;

    /// <summary>SCHED_RESET_ON_FORK: what the thread starts is ordinary, its nice level 0 if it was below.</summary>
    public const int ResetOnFork = 0x40000000;

    /// <summary>mlockall(2): now, in future, and only pages that are touched.</summary>
    public const int LockCurrentFutureOnFault = 7;

    /// <summary>PRIO_PROCESS of setpriority(2), which on Linux means one thread.</summary>
    public const int OneThread = 0;

    /// <summary>ESRCH.</summary>
    public const int NoSuchProcess = 3;

    private const string C = "libc";

    [LibraryImport(C, EntryPoint = "gettid")]
    public static partial int ThreadId();

    [LibraryImport(C, EntryPoint = "sched_setscheduler", SetLastError = true)]
    public static partial int SetScheduler(int thread, int policy, in int priority);

    [LibraryImport(C, EntryPoint = "sched_getscheduler", SetLastError = true)]
    public static partial int GetScheduler(int thread);

    [LibraryImport(C, EntryPoint = "sched_getparam", SetLastError = true)]
    public static partial int GetPriority(int thread, out int priority);

    [LibraryImport(C, EntryPoint = "setpriority", SetLastError = true)]
    public static partial int SetNice(int which, int who, int nice);

    [LibraryImport(C, EntryPoint = "mlockall", SetLastError = true)]
    public static partial int LockMemory(int flags);
}
