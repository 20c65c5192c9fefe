namespace Microkernel.EndToEnd.Chaos.Faults;

/// <summary>Something that continues until it is disposed of.</summary>
internal sealed class Activity : IAsyncDisposable
{
    private readonly CancellationTokenSource _end = new();
    private readonly Task _running;

    public Activity(Func<CancellationToken, Task> run) => _running = run(_end.Token);

    public async ValueTask DisposeAsync()
    {
        await _end.CancelAsync();
        await _running;
        _end.Dispose();
    }
}
