using Microkernel.Kernel.State;

namespace Microkernel.Kernel.Runtime;

/// <summary>
/// Brings one thing in line with the cluster's state. <see cref="ControllerRuntime"/> calls it on the kernel's context:
/// at the start, after each wake-up, and again after an exception, but never twice at once.
/// </summary>
/// <param name="minInterval">The least time between two passes; wake-ups in between count as one.</param>
internal abstract class Controller(TimeSpan minInterval = default)
{
    public Signal WakeUp { get; } = new(minInterval);

    /// <summary>The wait after a failed pass. It doubles while the exceptions are unexpected ones.</summary>
    public virtual TimeSpan RetryInterval => TimeSpan.FromMilliseconds(200);

    /// <summary>Requests another pass. Any thread may call it.</summary>
    public void Wake() => WakeUp.Set();

    /// <summary>Declares what wakes it. Called once, before the first pass of any controller of its scope.</summary>
    public virtual void Watch(Triggers on)
    {
    }

    /// <summary>Makes one pass. Returns the longest wait before the next; null to wait for a wake-up.</summary>
    /// <param name="snapshot">The store at the beginning of the pass.</param>
    /// <param name="ct">The same in each pass. It ends with the core, or for a leader's controller the term.</param>
    public abstract Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct);
}
