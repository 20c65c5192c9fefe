namespace Microkernel.Kernel.Drivers;

/// <summary>Knows when a driver was last used, and holds its calls back while it is idle.</summary>
internal sealed class IdleGate(TimeProvider time)
{
    private long _usedAt = time.GetTimestamp();
    private TaskCompletionSource? _opened;
    private TaskCompletionSource _wanted = new();

    /// <summary>While it is closed: completes at the first use.</summary>
    public Task Wanted => _wanted.Task;

    /// <summary>Records a use; the task completes when the driver can be called, or has failed to start.</summary>
    public Task UseAsync()
    {
        _usedAt = time.GetTimestamp();
        _wanted.TrySetResult();
        return _opened?.Task ?? Task.CompletedTask;
    }

    /// <summary>Closes, unless the driver was used within some time.</summary>
    public bool TryClose(TimeSpan unused)
    {
        if (time.GetElapsedTime(_usedAt) < unused)
        {
            return false;
        }

        _wanted = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _opened = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        return true;
    }

    /// <summary>Lets the calls go that have waited.</summary>
    public void Open()
    {
        _usedAt = time.GetTimestamp();
        _opened?.SetResult();
        _opened = null;
    }
}
