namespace Microkernel.Kernel.Throttling;

/// <summary>
/// A stopwatch that counts the time between two readings only up to a limit: a process that was itself paused or
/// starved must not take its own pause for the silence of others.
/// </summary>
/// <param name="time">The clock.</param>
/// <param name="interval">How often it is read, at least, while the process runs.</param>
internal sealed class PauseAwareStopwatch(TimeProvider time, TimeSpan interval)
{
    private long _readAt = time.GetTimestamp();
    private TimeSpan _elapsed;

    /// <summary>Begins at zero again.</summary>
    public void Restart()
    {
        _readAt = time.GetTimestamp();
        _elapsed = TimeSpan.Zero;
    }

    /// <summary>Returns the time since the last <see cref="Restart"/>, without pauses.</summary>
    public TimeSpan Read()
    {
        var now = time.GetTimestamp();
        var passed = time.GetElapsedTime(_readAt, now);
        _elapsed += passed < 2 * interval ? passed : interval;
        _readAt = now;
        return _elapsed;
    }
}
