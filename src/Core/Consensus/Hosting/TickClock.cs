using Microkernel.Consensus.Protocol;

namespace Microkernel.Consensus.Hosting;

/// <summary>
/// Turns time into ticks. Time in which this process was paused, or its messages lay unread, yields none: a member that
/// was itself starved must not take the others for silent.
/// </summary>
internal sealed class TickClock
{
    private readonly TimeProvider _time;
    private readonly TimeSpan _interval;
    private readonly TimeSpan _heldMax;
    private readonly Action<Action> _sendToOneself;
    private readonly PlantedDefects _defects;
    private long _tickedAt;
    private bool _isWaitingForOneself;

    /// <summary>Creates the clock; the first tick is due after an interval.</summary>
    /// <param name="time">Measures.</param>
    /// <param name="interval">Time between two ticks.</param>
    /// <param name="heldMax">
    /// How long a tick waits at most for the way that messages take: time must pass, however slowly, on a member whose
    /// messages do not move at all.
    /// </param>
    /// <param name="sendToOneself">
    /// Lets an action take the way of received messages, and runs it where the clock is used.
    /// </param>
    /// <param name="defects">For the simulator to find.</param>
    public TickClock(
        TimeProvider time, TimeSpan interval, TimeSpan heldMax, Action<Action> sendToOneself,
        PlantedDefects defects = PlantedDefects.None)
    {
        _time = time;
        _interval = interval;
        _heldMax = heldMax;
        _sendToOneself = sendToOneself;
        _defects = defects;
        _tickedAt = time.GetTimestamp();
    }

    /// <summary>Time that was taken off so far.</summary>
    public TimeSpan Paused { get; private set; }

    /// <summary>How long the caller may sleep until it asks again.</summary>
    /// <param name="now">The time.</param>
    /// <param name="quietTicks">Ticks to sleep through, for <see cref="TakeQuiet"/>.</param>
    public int MillisecondsToNext(long now, int quietTicks = 0)
    {
        var left = ((1 + quietTicks) * _interval) - _time.GetElapsedTime(_tickedAt, now);
        var wait = left > TimeSpan.Zero ? left : IsHeld(-left) ? _interval : TimeSpan.Zero;
        return (int)Math.Ceiling(wait.TotalMilliseconds);
    }

    /// <summary>Takes those ticks that have passed of some that were slept through; they are no pause.</summary>
    public int TakeQuiet(long now, int quietTicks)
    {
        var ticks = (int)Math.Min(quietTicks, _time.GetElapsedTime(_tickedAt, now) / _interval);
        _tickedAt += ticks * (long)(_interval.TotalSeconds * _time.TimestampFrequency);
        return ticks;
    }

    /// <summary>Tells whether an interval is over, though it may not count.</summary>
    public bool IsDue(long now) => _time.GetElapsedTime(_tickedAt, now) >= _interval;

    /// <summary>
    /// Takes one tick, when one is due; never two at a time, so that messages are heard between them.
    /// </summary>
    /// <param name="now">A moment before which all that had arrived is processed.</param>
    public bool TryTake(long now)
    {
        var late = _time.GetElapsedTime(_tickedAt, now) - _interval;
        if (late < TimeSpan.Zero || IsHeld(late))
        {
            return false;
        }

        var wasRunning = late < _interval / 2;
        _defects.Plant(PlantedDefects.CountOwnPauses, ref wasRunning, true);
        if (wasRunning)
        {
            _tickedAt += (long)(_interval.TotalSeconds * _time.TimestampFrequency);
        }
        else
        {
            _tickedAt = now;
            Paused += late;
        }

        if (!_isWaitingForOneself)
        {
            _isWaitingForOneself = true;
            _sendToOneself(() => _isWaitingForOneself = false);
        }

        return true;
    }

    private bool IsHeld(TimeSpan late)
    {
        var isHeld = _isWaitingForOneself && late < _heldMax;
        _defects.Plant(PlantedDefects.CountOwnDeafness | PlantedDefects.CountOwnPauses, ref isHeld, false);
        return isHeld;
    }
}
