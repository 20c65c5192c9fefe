using Simulation.Checks;

namespace Simulation.Cluster.Hosts;

/// <summary>
/// Where the code of one process runs: in the world's only thread, when its turn comes, and for as long as the process
/// lives.
/// </summary>
#pragma warning disable CA1001 // What others registered with its end is looked at as long as the world is there.
internal sealed class SimulatedProcess(ClusterWorld world, string name) : SynchronizationContext
#pragma warning restore CA1001
{
    private const int EventsAtOnceMax = 50_000;
    private readonly Thread _thread = Thread.CurrentThread;
    private readonly CancellationTokenSource _ended = new();
    private long _pausedUntilMs;

    public bool IsAlive => !_ended.IsCancellationRequested;

    public bool IsPaused => PauseLeftMs > 0;

    /// <summary>Cancelled when the process ends, however it does.</summary>
    public CancellationToken Ended => _ended.Token;

    /// <summary>How long its work waits for a processor at most.</summary>
    public int DelayMsMax { get; set; }

    public override SynchronizationContext CreateCopy() => this;

    public override void Send(SendOrPostCallback d, object? state) => Run(d, state);

    public override void Post(SendOrPostCallback d, object? state)
    {
        // The finalizers of timers wake loops that nobody will run again.
        if (!IsAlive || world.HasEnded)
        {
            return;
        }

        CheckThread();
        if (world.Events.AtOnce >= EventsAtOnceMax)
        {
            throw new ViolationException("loops wait", $"{name} goes round without an end:\n{Environment.StackTrace}");
        }

        // Threads of a pool continue in any order.
        var delay = DelayMsMax > 0 ? world.Random.Next(DelayMsMax) : world.Random.Next(16) == 0 ? 1 : 0;
        world.Events.Plan(delay, () => Run(d, state));
    }

    /// <summary>Runs an action as part of the process, now or when it is no longer paused.</summary>
    public void Do(Action action) => Run(_ => action(), null);

    /// <summary>Calls back as timers do: outside of any order of work.</summary>
    public void Tick(Action callback)
    {
        if (!IsAlive)
        {
            return;
        }

        if (PauseLeftMs is > 0 and var left)
        {
            world.Events.Plan(left, () => Tick(callback));
            return;
        }

        callback();
    }

    /// <summary>Stops the process for a while, as SIGSTOP does.</summary>
    public void Pause(int ms) => _pausedUntilMs = Math.Max(_pausedUntilMs, world.NowMs + ms);

    /// <summary>Ends the process; nothing of it runs any more.</summary>
    public void End() => _ended.Cancel();

    /// <summary>All that a process does is done in one thread, or a seed would not replay.</summary>
    public void CheckThread()
    {
        if (Thread.CurrentThread != _thread)
        {
            throw new ViolationException("one thread", $"{name} goes on in another:\n{Environment.StackTrace}");
        }
    }

    private long PauseLeftMs => _pausedUntilMs - world.NowMs;

    private void Run(SendOrPostCallback callback, object? state)
    {
        if (!IsAlive)
        {
            return;
        }

        if (PauseLeftMs is > 0 and var left)
        {
            world.Events.Plan(left, () => Run(callback, state));
            return;
        }

        var before = Current;
        SetSynchronizationContext(this);
        try
        {
            callback(state);
        }
        finally
        {
            SetSynchronizationContext(before);
        }
    }
}
