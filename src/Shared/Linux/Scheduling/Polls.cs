namespace Microkernel.Linux;

/// <summary>Lets the polls of a host fall on the same moments, so that they share a wake-up.</summary>
public static class Polls
{
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(500);

    /// <summary>Timers follow a coarse clock, and may fire this much before their time.</summary>
    private static readonly TimeSpan Early = TimeSpan.FromMilliseconds(10);

    /// <summary>
    /// Shortens an interval of whole or half seconds so that it ends on a whole or half second of the monotonic clock.
    /// Any other wait is a deadline, and stays as it is.
    /// </summary>
    public static TimeSpan Align(TimeSpan interval, TimeProvider time)
    {
        ArgumentNullException.ThrowIfNull(time);
        if (interval < Step || interval.Ticks % Step.Ticks != 0)
        {
            return interval;
        }

        var grid = interval.Milliseconds == 0 ? 2 * Step : Step;
        return interval + Early - TimeSpan.FromTicks((time.GetElapsedTime(0) + Early).Ticks % grid.Ticks);
    }
}
