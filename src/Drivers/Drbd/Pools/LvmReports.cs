using System.Collections.Concurrent;

namespace Microkernel.Drivers.Drbd.Pools;

/// <summary>
/// Waits a limited time for LVM, which cannot be killed while it waits for a dying disk. A report runs outside of the
/// action that asks for it: an action's unfinished program would make the pool's next monitor and its stop fail.
/// </summary>
/// <remarks>Callers take turns for each pool.</remarks>
internal sealed class LvmReports
{
    private readonly ConcurrentDictionary<string, Task> _last = [];

    /// <exception cref="TimeoutException">The report has not ended in time, or an earlier one still hangs.</exception>
    public async Task<T> ReadAsync<T>(
        string pool, Func<CancellationToken, Task<T>> read, TimeSpan patience, CancellationToken deadline)
    {
        if (_last.GetValueOrDefault(pool) is { IsCompleted: false })
        {
            throw new TimeoutException();
        }

        using var given = new CancellationTokenSource();
        var token = given.Token;
        Task<T> report;
        using (ExecutionContext.SuppressFlow())
        {
            _last[pool] = report = Task.Run(() => read(token), CancellationToken.None);
        }

        try
        {
            return await report.WaitAsync(patience, deadline);
        }
        finally
        {
            await given.CancelAsync();
        }
    }
}
