namespace Microkernel.EndToEnd.Load.Watching;

/// <summary>Counts, four times a second, how many resource agents run at once.</summary>
public sealed class AgentWatch : IAsyncDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);
    private readonly CancellationTokenSource _end = new();
    private readonly Task _running;
    private int _peak;

    /// <summary>Starts to count.</summary>
    /// <param name="read">Returns the processes of the hosts.</param>
    public AgentWatch(Func<SiteProcesses> read) => _running = Task.Run(() => RunAsync(read));

    /// <summary>Returns the most since the last call.</summary>
    public int TakePeak() => Interlocked.Exchange(ref _peak, 0);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _end.CancelAsync();
        await _running;
        _end.Dispose();
    }

    private async Task RunAsync(Func<SiteProcesses> read)
    {
        while (!_end.IsCancellationRequested)
        {
            _peak = Math.Max(_peak, read().CountAgents());
            await Task.Delay(Interval, _end.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
