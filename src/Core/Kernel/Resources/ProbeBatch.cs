namespace Microkernel.Kernel.Resources;

/// <summary>
/// Lets the probes that run on this node together share one write. Every node applies each write, and a new resource is
/// probed on every node.
/// </summary>
internal sealed class ProbeBatch(TimeProvider time)
{
    /// <summary>How long a slow probe holds back the results of the others.</summary>
    public static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private TaskCompletionSource _allEnded = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _running;

    /// <summary>Runs a probe, and then waits for the others.</summary>
    public async Task<T> RunAsync<T>(Func<Task<T>> probe)
    {
        lock (_lock)
        {
            _running++;
        }

        try
        {
            return await probe();
        }
        finally
        {
            await EndAsync();
        }
    }

    private async Task EndAsync()
    {
        Task allEnded;
        lock (_lock)
        {
            if (--_running == 0)
            {
                Release();
                return;
            }

            allEnded = _allEnded.Task;
        }

        using var timer = time.CreateTimer(_ => Release(), null, WaitMax, Timeout.InfiniteTimeSpan);
        await allEnded;
    }

    private void Release()
    {
        lock (_lock)
        {
            _allEnded.SetResult();
            _allEnded = new(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }
}
