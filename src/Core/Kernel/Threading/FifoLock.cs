namespace Microkernel.Kernel.Threading;

/// <summary>An asynchronous lock that is granted first come, first served.</summary>
internal sealed class FifoLock
{
    private readonly Lock _lock = new();
    private readonly Queue<TaskCompletionSource> _waiting = new();
    private bool _isTaken;

    /// <summary>Waits for the turn, which lasts until the result is disposed.</summary>
    public async Task<IDisposable> EnterAsync(CancellationToken ct = default)
    {
        await WaitAsync(ct);
        return new Turn(this);
    }

    /// <summary>Waits for the turn; <see cref="Release"/> ends it.</summary>
    /// <exception cref="OperationCanceledException">It is no longer wanted.</exception>
    public async Task WaitAsync(CancellationToken ct = default)
    {
        ct.ThrowIfCancellationRequested();
        TaskCompletionSource place;
        lock (_lock)
        {
            if (!_isTaken)
            {
                _isTaken = true;
                return;
            }
            place = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            _waiting.Enqueue(place);
        }
        await using var registration = ct.Register(() => place.TrySetCanceled(ct));
        await place.Task;
    }

    /// <summary>Lets the next one pass.</summary>
    public void Release()
    {
        lock (_lock)
        {
            while (_waiting.TryDequeue(out var next))
            {
                if (next.TrySetResult())
                {
                    return;
                }
            }

            _isTaken = false;
        }
    }

    private sealed class Turn(FifoLock held) : IDisposable
    {
        public void Dispose() => held.Release();
    }
}
