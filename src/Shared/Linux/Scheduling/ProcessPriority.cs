using System.Collections.Concurrent;
using System.ComponentModel;
using System.Globalization;
using System.Runtime.InteropServices;
using Microsoft.Extensions.Logging;

namespace Microkernel.Linux;

/// <summary>
/// Puts this process before others, as far as the system allows it: a busy host must not look dead. What it starts by
/// <see cref="Tool"/> or <see cref="DetachedProcess"/> runs like any other program.
/// </summary>
public sealed partial class ProcessPriority : IDisposable
{
    private readonly PriorityOptions _options;
    private readonly ILogger _logger;
    private readonly RealTimeThreads _threads;
    private readonly ConcurrentDictionary<string, bool> _reported = new();

    /// <summary>Creates it; nothing is raised yet.</summary>
    /// <param name="options">What is wanted.</param>
    /// <param name="logger">Told once of each thing that was refused.</param>
    public ProcessPriority(PriorityOptions options, ILogger<ProcessPriority> logger)
    {
        ArgumentNullException.ThrowIfNull(options);
        _options = options;
        _logger = logger;
        _threads = new RealTimeThreads(options.RealTimePriority, TimeProvider.System, OnBusy);
    }

    /// <summary>Locks memory and raises all threads there are; those they start inherit it.</summary>
    public void RaiseProcess()
    {
        if (_options.LockMemory)
        {
            Report("mlockall", ErrorOf(SchedulingCalls.LockMemory(SchedulingCalls.LockCurrentFutureOnFault)),
                "pages of this process may be swapped out (needs CAP_IPC_LOCK)");
        }

        if (_options.Nice == 0)
        {
            return;
        }

        Report("setpriority", RaiseThreads(), "its threads run like any other's (needs CAP_SYS_NICE)");
        if (SessionWeight.Set(_options.Nice) is { } refusal)
        {
            LogRefusedOnce("/proc/self/autogroup", refusal,
                "other sessions get as much processor time as this one (needs CAP_SYS_NICE)");
        }
    }

    /// <summary>Makes the calling thread real time, for as long as it leaves the processor to others.</summary>
    public void RaiseThread()
    {
        if (_options.RealTimePriority > 0)
        {
            Report("sched_setscheduler", ErrorOf(_threads.AddCurrent()),
                "on a saturated host its messages may be late (needs CAP_SYS_NICE, and a CPU group that allows real time)");
        }
    }

    /// <summary>Ends the watch over real-time threads.</summary>
    public void Dispose() => _threads.Dispose();

    /// <summary>
    /// The errno of a call that has just returned, or 0; the next call into the system overwrites it.
    /// </summary>
    private static int ErrorOf(int result) => result == 0 ? 0 : Marshal.GetLastPInvokeError();

    private int RaiseThreads()
    {
        foreach (var task in Directory.EnumerateDirectories("/proc/self/task"))
        {
            var thread = int.Parse(Path.GetFileName(task), CultureInfo.InvariantCulture);
            // A thread may have ended meanwhile.
            if (ErrorOf(SchedulingCalls.SetNice(SchedulingCalls.OneThread, thread, _options.Nice))
                is not (0 or SchedulingCalls.NoSuchProcess) and var error)
            {
                return error;
            }
        }
        return 0;
    }

    private void Report(string call, int error, string consequence)
    {
        if (error == 0)
        {
            LogAllowed(_logger, call);
        }
        else
        {
            LogRefusedOnce(call, new Win32Exception(error).Message, consequence);
        }
    }

    private void LogRefusedOnce(string call, string error, string consequence)
    {
        if (_reported.TryAdd(call, true))
        {
            LogRefused(_logger, call, error, consequence);
        }
    }

    private void OnBusy(int thread, bool isBusy)
    {
        if (isBusy && _reported.TryAdd("busy", true))
        {
            LogBusy(_logger, thread);
        }
    }

    [LoggerMessage(31, LogLevel.Debug, "{Call} succeeded.", EventName = "PriorityAllowed")]
    private static partial void LogAllowed(ILogger logger, string call);

    [LoggerMessage(32, LogLevel.Warning, "{Call} was refused: {Error}. So {Consequence}.",
        EventName = "PriorityRefused")]
    private static partial void LogRefused(ILogger logger, string call, string error, string consequence);

    [LoggerMessage(33, LogLevel.Warning,
        "Thread {Thread} had so much to do that it is not real time until it calms down; this is logged once.",
        EventName = "RealTimeThreadBusy")]
    private static partial void LogBusy(ILogger logger, int thread);
}
