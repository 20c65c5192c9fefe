namespace Microkernel.Driver;

/// <summary>
/// The timeout of an operation. It counts in steps, so a host that stands still, as for a snapshot, costs its agent one
/// step at most.
/// </summary>
internal sealed class OperationDeadline : IAsyncDisposable
{
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(1);

    private readonly CancellationTokenSource _over = new();
    private readonly ITimer _timer;
    private TimeSpan _left;

    public OperationDeadline(TimeSpan timeout, TimeProvider time)
    {
        _left = timeout;
        _timer = time.CreateTimer(_ => Count(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        Count();
    }

    public CancellationToken Token => _over.Token;

    public async ValueTask DisposeAsync()
    {
        // This waits for a step that is being counted.
        await _timer.DisposeAsync();
        _over.Dispose();
    }

    private void Count()
    {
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
