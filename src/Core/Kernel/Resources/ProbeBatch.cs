namespace Microkernel.Kernel.Resources;

/// <summary>
/// Lets the probes that run on this node together share one write. Every node applies each write, and a new resource is
/// probed on every node.
/// </summary>
/// <param name="waitMax">How long a slow probe holds back the results of the others.</param>
internal sealed class ProbeBatch(TimeSpan waitMax, TimeProvider time)
{
    private TaskCompletionSource _released = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _running;

    /// <summary>How many probes ended in time for the last write.</summary>
    public int Size { get; private set; }

    /// <summary>Runs a probe, and then waits for the others, unless its result is urgent.</summary>
    public async Task<T> RunAsync<T>(Func<Task<T>> probe, Func<bool> isUrgent)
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
                Size = 0;
            }

            Size++;
            var batch = _released;
            if (_running == 0 || isUrgent())
            {
                batch.TrySetResult();
            }

            using var timer = time.CreateTimer(_ => batch.TrySetResult(), null, waitMax, Timeout.InfiniteTimeSpan);
            await batch.Task;
        }
    }
}
