using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Microkernel.Scheduling;

namespace Microkernel.Kernel.Threading;

/// <summary>
/// Runs the kernel's code one turn at a time. A turn lasts from one <c>await</c> to the next, so state that only the
/// kernel touches needs no lock. A turn must not block: all other controllers wait for it.
/// </summary>
/// <param name="pool">Lends the threads: the thread pool, or a simulated process.</param>
/// <param name="errors">Receives the exceptions that nobody else would see.</param>
/// <param name="time">Measures the turns.</param>
internal sealed class KernelContext(SynchronizationContext pool, InternalErrors errors, TimeProvider time)
    : SynchronizationContext
{
    /// <summary>After so many turns, the pool's other work gets the thread.</summary>
    private const int TurnsInRowMax = 64;

    private static readonly TimeSpan LongestTurnWindow = TimeSpan.FromMinutes(1);

    private readonly ConcurrentQueue<(SendOrPostCallback Callback, object? State)> _turns = new();
    private int _unfinished;
    private long _longestTurnAt;

    public bool IsCurrent => Current == this;

    /// <summary>The longest recent turn. It stands for a minute, unless a longer one follows.</summary>
    public TimeSpan LongestTurn { get; private set; }

    public static void AssertCurrent() =>
        Invariant.Holds(Current is KernelContext, "the kernel's state is changed only on its context");

    public override SynchronizationContext CreateCopy() => this;

    public override void Post(SendOrPostCallback d, object? state)
    {
        _turns.Enqueue((d, state));
        if (Interlocked.Increment(ref _unfinished) == 1)
        {
            Schedule();
        }
    }

    /// <summary>Runs an action in a later turn. Timers and other threads' events enter the kernel this way.</summary>
    public void Post(Action action) => Post(static state => ((Action)state!)(), action);

    /// <summary>Enters the kernel from any thread. Inside the kernel, the work begins at once.</summary>
    public async Task<T> InvokeAsync<T>(Func<Task<T>> work)
    {
        await new Switch(this, IsCompleted: IsCurrent);
        return await work();
    }

    public async Task InvokeAsync(Func<Task> work)
    {
        await new Switch(this, IsCompleted: IsCurrent);
        await work();
    }

    public Task<T> InvokeAsync<T>(Func<T> work) => InvokeAsync(() => Task.FromResult(work()));

    public async Task InvokeAsync(Action work)
    {
        await new Switch(this, IsCompleted: IsCurrent);
        work();
    }

    /// <summary>Computes or blocks outside the kernel. The work must not touch the kernel's mutable state.</summary>
    public async Task<T> OffloadAsync<T>(Func<Task<T>> work)
    {
        await new Switch(pool, IsCompleted: !IsCurrent);
        return await work();
    }

    public async Task OffloadAsync(Func<Task> work)
    {
        await new Switch(pool, IsCompleted: !IsCurrent);
        await work();
    }

    public Task<T> OffloadAsync<T>(Func<T> work) => OffloadAsync(() => Task.FromResult(work()));

    public async Task OffloadAsync(Action work)
    {
        await new Switch(pool, IsCompleted: !IsCurrent);
        work();
    }

    /// <summary>Takes over a task that nobody waits for. Its exception is reported; a cancellation is not.</summary>
    public void Spawn(Task child, [CallerFilePath] string file = "") => child.ContinueWith(
        failed => errors.Report(Path.GetFileNameWithoutExtension(file), failed.Exception!.InnerException!),
        CancellationToken.None,
        TaskContinuationOptions.OnlyOnFaulted | TaskContinuationOptions.ExecuteSynchronously,
        TaskScheduler.Default);

    private void Schedule() => pool.Post(static self => ((KernelContext)self!).RunTurns(), this);

    private void RunTurns()
    {
        for (var count = 0; count < TurnsInRowMax; count++)
        {
            // A turn is queued before it is counted, so there is one.
            _turns.TryDequeue(out var turn);
            RunTurn(turn.Callback, turn.State);
            if (Interlocked.Decrement(ref _unfinished) == 0)
            {
                return;
            }
        }

        Schedule();
    }

    private void RunTurn(SendOrPostCallback callback, object? state)
    {
        var outer = Current;
        var began = time.GetTimestamp();
        SetSynchronizationContext(this);
        try
        {
            callback(state);
        }
        catch (Exception e)
        {
            errors.Report(nameof(KernelContext), e);
        }

        SetSynchronizationContext(outer);
        var took = time.GetElapsedTime(began);
        if (took > LongestTurn || time.GetElapsedTime(_longestTurnAt, began) > LongestTurnWindow)
        {
            LongestTurn = took;
            _longestTurnAt = began;
        }
    }

    /// <summary>Awaiting it continues the method in another context.</summary>
    private readonly record struct Switch(SynchronizationContext Target, bool IsCompleted) : INotifyCompletion
    {
        public Switch GetAwaiter() => this;

        public void OnCompleted(Action continuation) => Target.Post(static next => ((Action)next!)(), continuation);

#pragma warning disable CA1822 // An awaiter needs it as an instance method.
        public void GetResult()
#pragma warning restore CA1822
        {
        }
    }
}
