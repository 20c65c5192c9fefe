using System.Collections.Concurrent;
using Microkernel.Kernel.Threading;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// A lock for each resource of this node: one action or monitor at a time. Only its holder may change the record.
/// </summary>
internal sealed class ResourceLocks
{
    private readonly ConcurrentDictionary<string, FifoLock> _locks = new();

    /// <summary>Waits for the resource's turn, and does the work.</summary>
    public async Task<T> RunAsync<T>(string resource, Func<Task<T>> work, CancellationToken ct)
    {
        var fifoLock = _locks.GetOrAdd(resource, _ => new FifoLock());
        await fifoLock.WaitAsync(ct);
        try
        {
            return await work();
        }
        finally
        {
            fifoLock.Release();
        }
    }

    /// <summary>The same for work that has no result.</summary>
    public Task RunAsync(string resource, Func<Task> work, CancellationToken ct) => RunAsync(
        resource,
        async () =>
        {
            await work();
            return true;
        },
        ct);
}
