namespace Microkernel.Driver;

/// <summary>
/// The timeout of an operation. It counts in steps, so a host that stands still, as for a snapshot, costs its agent one
/// step at most. A step that the agent spends waiting for a processor does not count, because load is not failure.
/// </summary>
internal sealed class OperationDeadline : IAsyncDisposable
{
    /// <summary>Even on an overloaded host, an operation ends after this many times its timeout.</summary>
    private const int StretchMax = 10;

    /// <summary>A single look can fall between two of a script's programs, so only this many in a row count.</summary>
    private const int LooksToCalm = 4;

    private static readonly TimeSpan Step = TimeSpan.FromSeconds(1);

    private readonly CancellationTokenSource _over = new();
    private readonly TimeSpan _timeout;
    private readonly Func<bool> _isStarved;
    private readonly TimeProvider _time;
    private readonly long _began;
    private readonly ITimer _timer;
    private TimeSpan _left;
    private TimeSpan _spared;
    private int _looksToCalm;

    public OperationDeadline(TimeSpan timeout, Func<bool> isStarved, TimeProvider time)
    {
        (_timeout, _left, _isStarved) = (timeout, timeout, isStarved);
        (_time, _began) = (time, time.GetTimestamp());
        _timer = time.CreateTimer(_ => Count(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        Count();
    }

    public CancellationToken Token => _over.Token;

    /// <summary>Whether steps have been spared or have come late, and the operation still has time.</summary>
    public bool IsStretched => !_over.IsCancellationRequested
        && (_spared > TimeSpan.Zero || _time.GetElapsedTime(_began) > _timeout + (2 * Step));

    public async ValueTask DisposeAsync()
    {
        // This waits for a step that is being counted.
        await _timer.DisposeAsync();
        _over.Dispose();
    }

    private void Count()
    {
        // Operations of the usual length are never looked at.
        var isLate = _left <= _timeout / 2;
        var maySpare = _spared + Step <= _timeout * (StretchMax - 1);
        _looksToCalm = isLate && maySpare && _isStarved() ? LooksToCalm : _looksToCalm - 1;
        if (maySpare && _looksToCalm > 0)
        {
            _spared += Step;
            _timer.Change(Step, Timeout.InfiniteTimeSpan);
            return;
        }

        if (_left <= TimeSpan.Zero)
        {
            _over.Cancel();
            return;
        }

        var step = _left < Step ? _left : Step;
        _left -= step;
        _timer.Change(step, Timeout.InfiniteTimeSpan);
    }
}
