using static Microkernel.Linux.SchedulingCalls;

namespace Microkernel.Linux;

/// <summary>
/// Threads at real-time priority, each only as long as it leaves the processor to others: one that runs wild, or has
/// more to do than it should, would take it from the services that the host is there for.
/// </summary>
internal sealed class RealTimeThreads : IDisposable
{
    private static readonly TimeSpan Period = TimeSpan.FromSeconds(1);

    // Of one processor.
    private const double ShareMax = 0.5;

    private readonly int _priority;
    private readonly TimeProvider _time;
    private readonly Action<int, bool> _onChanged;
    private readonly Lock _lock = new();
    private readonly List<Watched> _threads = [];
    private readonly ITimer _timer;
    private long _lookedAt;

    /// <summary>Creates an empty set.</summary>
    /// <param name="priority">SCHED_RR priority.</param>
    /// <param name="time">Says when to look.</param>
    /// <param name="onChanged">Told a thread's id and whether it is too busy to be real time.</param>
    public RealTimeThreads(int priority, TimeProvider time, Action<int, bool> onChanged)
    {
        _priority = priority;
        _time = time;
        _onChanged = onChanged;
        // The runtime starts its timer thread with the first timer that is set. Started by a real-time thread it would
        // be real time too, and so would the pool's threads that it starts, with nobody watching them.
        _timer = time.CreateTimer(_ => Look(), null, Period, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Makes the calling thread real time and watches it until it ends; -1 and errno when refused.</summary>
    public int AddCurrent()
    {
        var thread = ThreadId();
        if (SetScheduler(thread, RoundRobin, _priority) != 0)
        {
            return -1;
        }

        lock (_lock)
        {
            _threads.RemoveAll(watched => watched.Id == thread);
            _threads.Add(new Watched(thread) { UsedAtLastLook = UsedBy(thread) ?? TimeSpan.Zero });
            if (_threads.Count > 1)
            {
                return 0;
            }

            _lookedAt = _time.GetTimestamp();
            _timer.Change(Period, Period);
        }
        return 0;
    }

    /// <inheritdoc/>
    public void Dispose() => _timer.Dispose();

    private void Look()
    {
        lock (_lock)
        {
            // On a busy host the look itself is late.
            var now = _time.GetTimestamp();
            var allowed = _time.GetElapsedTime(_lookedAt, now) * ShareMax;
            _lookedAt = now;
            _threads.RemoveAll(thread => !Look(thread, allowed));
            var next = Polls.Align(Period, _time);
            _timer.Change(next < Period / 2 ? next + Period : next, Period);
        }
    }

    /// <summary>Raises or lowers a thread by what it used since the last look; false when it has ended.</summary>
    private bool Look(Watched thread, TimeSpan allowed)
    {
        if (UsedBy(thread.Id) is not { } used)
        {
            return false;
        }

        var isBusy = used - thread.UsedAtLastLook > allowed;
        thread.UsedAtLastLook = used;
        if (isBusy != thread.IsBusy)
        {
            thread.IsBusy = isBusy;
            _ = SetScheduler(thread.Id, isBusy ? Ordinary : RoundRobin, isBusy ? 0 : _priority);
            _onChanged(thread.Id, isBusy);
        }
        return true;
    }

    /// <summary>Processor time of a thread; null when it has ended.</summary>
    private static TimeSpan? UsedBy(int thread)
    {
        // The kernel's number for one thread's clock, as pthread_getcpuclockid(3) makes it.
        var clock = (~thread << 3) | 6;
        return SystemCalls.GetTime(clock, out var time) == 0
            ? new TimeSpan((time.Seconds * TimeSpan.TicksPerSecond) + (time.Nanoseconds / 100))
            : null;
    }

    private sealed class Watched(int id)
    {
        public int Id => id;

        public TimeSpan UsedAtLastLook { get; set; }

        public bool IsBusy { get; set; }
    }
}
