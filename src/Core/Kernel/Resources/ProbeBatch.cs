namespace Microkernel.Kernel.Resources;

/// <summary>
/// Lets the probes that run on this node together share one write. Every node applies each write, and a new resource is
/// probed on every node.
/// </summary>
internal sealed class ProbeBatch(TimeProvider time)
{
    /// <summary>How long a slow probe holds back the results of the others.</summary>
    public static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(2);

    private TaskCompletionSource _released = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _running;

    /// <summary>Runs a probe, and then waits for the others.</summary>
    public async Task<T> RunAsync<T>(Func<Task<T>> probe)
    {
        _running++;
        try
        {
            return await probe();
        }
        finally
        {
            _running--;
            if (_released.Task.IsCompleted)
            {
                _released = new(TaskCreationOptions.RunContinuationsAsynchronously);
            }

            var batch = _released;
            if (_running == 0)
            {
                batch.TrySetResult();
            }

            using var timer = time.CreateTimer(_ => batch.TrySetResult(), null, WaitMax, Timeout.InfiniteTimeSpan);
            await batch.Task;
        }
    }
}
