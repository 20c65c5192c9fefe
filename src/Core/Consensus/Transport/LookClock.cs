namespace Microkernel.Consensus.Transport;

/// <summary>
/// Says when streams look whether their members have fallen silent: one timer, however many members there are.
/// </summary>
internal sealed class LookClock(TimeSpan silenceTimeout, TimeProvider time)
{
    private const int LooksPerTimeout = 5;

    private readonly Lock _lock = new();
    private Task? _next;

    /// <summary>Time between two looks.</summary>
    public TimeSpan Period => silenceTimeout / LooksPerTimeout;

    /// <summary>Waits for the next look.</summary>
    public Task WaitAsync(CancellationToken cancellationToken)
    {
        lock (_lock)
        {
            _next = _next is { IsCompleted: false } ? _next : Task.Delay(Period, time, CancellationToken.None);
            return _next.WaitAsync(cancellationToken);
        }
    }
}
