using Grpc.Core;

namespace Microkernel.Kernel.Fencing;

/// <summary>A decision to fence. When it expires, its delays and its running agent end (ADR 0061).</summary>
/// <param name="isWanted">Whether its reason still holds.</param>
/// <param name="time">The clock.</param>
internal class FencingDecision(Func<bool> isWanted, TimeProvider time)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>Stays set: a node that is lost once more gets a new grace period.</summary>
    public bool HasExpired
    {
        get
        {
            field = field || !isWanted();
            return field;
        }
    }

    /// <summary>Whether an agent was ended whose request the device may have accepted.</summary>
    public bool HasLeftARequest { get; set; }

    protected TimeProvider Time => time;

    public Task DelayAsync(TimeSpan delay, CancellationToken ct) => UntilExpiredAsync(
        async end =>
        {
            await Task.Delay(delay, time, end);
            return true;
        },
        ct);

    /// <summary>Runs something, and cancels it when the turn expires; the result is then the default.</summary>
    public async Task<T?> UntilExpiredAsync<T>(Func<CancellationToken, Task<T>> run, CancellationToken ct)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var running = run(end.Token);
        while (!running.IsCompleted && !ct.IsCancellationRequested && !HasExpired)
        {
            // A delay that is cancelled ends on a thread of the pool, which no simulation can repeat.
            await Task.WhenAny(running, Task.Delay(PollInterval, time, CancellationToken.None));
        }

        end.Cancel();
        try
        {
            return await running;
        }
        catch (Exception e) when (e is OperationCanceledException or RpcException && !ct.IsCancellationRequested)
        {
            return default;
        }
    }
}
