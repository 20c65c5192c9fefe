using System.Diagnostics.CodeAnalysis;
using Microkernel.Kernel.Threading;

namespace Microkernel.Kernel.Throttling;

/// <summary>
/// Throttles agent actions to what the host can bear: a thousand at once would starve the services that they manage.
/// Urgent actions pass first; the others by how long they can wait and have waited. Monitors recur for ever, so they
/// get only a share of the host while other actions wait.
/// </summary>
/// <param name="limit">How many may compute at one time; asked each time that one could begin.</param>
/// <param name="time">Measures how long each has waited and runs.</param>
/// <param name="context">It enters the kernel by itself, so any thread may wait for a turn and end one.</param>
internal sealed class ActionThrottle(Func<int> limit, TimeProvider time, KernelContext context)
{
    /// <summary>
    /// An action that runs for longer waits for something, as a database that recovers, and leaves its place to others.
    /// </summary>
    public static readonly TimeSpan ComputesMax = TimeSpan.FromSeconds(5);

    /// <summary>Actions that run, those that wait for something included, for each one that may compute.</summary>
    private const int RunningFactor = 8;

    /// <summary>While both wait, one of so many actions that begin is a monitor.</summary>
    private const int MonitorShare = 4;

    private readonly Queue<Place> _urgent = new();
    private readonly PriorityQueue<Place, TimeSpan> _actions = new();
    private readonly Queue<Place> _monitors = new();
    private readonly Dictionary<Place, ITimer> _running = [];
    private readonly HashSet<Place> _computing = [];
    private int _turns;

    /// <summary>How many may compute now.</summary>
    public int Limit => limit();

    /// <summary>Tells whether processes wait for a processor nearly all the time.</summary>
    public Func<bool> IsHostSaturated { get; init; } = static () => false;

    /// <summary>Actions that have begun and not ended.</summary>
    public int Running => _running.Count;

    /// <summary>Actions that wait for their turn.</summary>
    public int Waiting => _actions.UnorderedItems.Select(item => item.Element).Concat(_urgent).Concat(_monitors)
        .Count(place => !place.Turn.Task.IsCanceled);

    /// <summary>Waits for a turn; the action ends by disposing.</summary>
    /// <param name="urgency">How long it can wait.</param>
    /// <param name="ct">It is no longer wanted.</param>
    /// <param name="givesWay">It is wanted only if it need not wait.</param>
    /// <exception cref="OperationCanceledException">It has no turn.</exception>
    public Task<IDisposable> EnterAsync(
        ActionUrgency urgency, CancellationToken ct, CancellationToken givesWay = default) =>
        context.InvokeAsync(() => WaitAsync(urgency, ct, givesWay));

    private async Task<IDisposable> WaitAsync(ActionUrgency urgency, CancellationToken ct, CancellationToken givesWay)
    {
        var place = new Place(ended => context.Spawn(context.InvokeAsync(() => Leave(ended))));
        if (urgency is ActionUrgency.AtOnce or ActionUrgency.Recurring)
        {
            (urgency == ActionUrgency.AtOnce ? _urgent : _monitors).Enqueue(place);
        }
        else
        {
            // A start overtakes the probes that have waited less than the difference.
            _actions.Enqueue(place, time.Uptime() + TimeSpan.FromSeconds(urgency == ActionUrgency.Soon ? 1 : 10));
        }

        using var registration = ct.Register(() => place.Turn.TrySetCanceled(ct));
        Admit();
        using var hurry = givesWay.Register(() => place.Turn.TrySetCanceled(givesWay));
        return await place.Turn.Task;
    }

    private void Admit()
    {
        var most = Math.Max(1, limit());
        // A stop does not wait for slow starts to end: it may free what they wait for.
        while (_computing.Count < 2 * most && _urgent.TryDequeue(out var place))
        {
            Begin(place);
        }

        while (_computing.Count < most && _running.Count < RunningFactor * most && TryTake(out var place))
        {
            Begin(place);
        }
    }

    private bool TryTake([NotNullWhen(true)] out Place? place)
    {
        var isMonitorsTurn = _monitors.Count > 0 && (_actions.Count == 0 || ++_turns % MonitorShare == 0);
        return isMonitorsTurn ? _monitors.TryDequeue(out place) : _actions.TryDequeue(out place, out _);
    }

    private void Begin(Place place)
    {
        if (place.Turn.TrySetResult(place))
        {
            _computing.Add(place);
            _running[place] = time.CreateTimer(
                _ => context.Post(() => Yield(place)), null, ComputesMax, Timeout.InfiniteTimeSpan);
        }
    }

    private void Yield(Place place)
    {
        _computing.Remove(place);
        Admit();
    }

    private void Leave(Place place)
    {
        _running.Remove(place, out var timer);
        timer?.Dispose();
        Yield(place);
    }

    private sealed class Place(Action<Place> leave) : IDisposable
    {
        public TaskCompletionSource<IDisposable> Turn { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);

        public void Dispose() => leave(this);
    }
}
