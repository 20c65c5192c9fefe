namespace Microkernel.Kernel.Threading;

/// <summary>Keeps operations of several turns apart, first come, first served. It needs a serial context.</summary>
internal sealed class FifoLock
{
    private readonly Queue<TaskCompletionSource> _waiting = new();
    private bool _isTaken;

    /// <summary>Waits for the lock, which is held until the result is disposed.</summary>
    public async Task<IDisposable> EnterAsync(CancellationToken ct = default)
    {
        ct.ThrowIfCancellationRequested();
        if (_isTaken)
        {
            var place = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            _waiting.Enqueue(place);
            await using var registration = ct.Register(() => place.TrySetCanceled(ct));
            await place.Task;
        }

        _isTaken = true;
        return new Holder(this);
    }

    private sealed class Holder(FifoLock held) : IDisposable
    {
        public void Dispose()
        {
            while (held._waiting.TryDequeue(out var next))
            {
                if (next.TrySetResult())
                {
                    return;
                }
            }

            held._isTaken = false;
        }
    }
}
