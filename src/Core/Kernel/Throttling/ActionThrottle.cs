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
internal sealed class ActionThrottle(Func<int> limit, TimeProvider time)
{
    /// <summary>
    /// An action that runs for longer waits for something, as a database that recovers, and leaves its place to others.
    /// </summary>
    public static readonly TimeSpan ComputesMax = TimeSpan.FromSeconds(5);

    /// <summary>Actions that run, those that wait for something included, for each one that may compute.</summary>
    private const int RunningFactor = 8;

    /// <summary>While both wait, one of so many actions that begin is a monitor.</summary>
    private const int MonitorShare = 4;

    private readonly Lock _lock = new();
    private readonly Queue<Place> _urgent = new();
    private readonly PriorityQueue<Place, long> _actions = new();
    private readonly Queue<Place> _monitors = new();
    private int _turns;
    private int _computing;
    private int _running;
    private int _waiting;

    /// <summary>How many may compute now.</summary>
    public int Limit => limit();

    /// <summary>Actions that have begun and not ended.</summary>
    public int Running
    {
        get
        {
            lock (_lock)
            {
                return _running;
            }
        }
    }

    /// <summary>Actions that wait for their turn.</summary>
    public int Waiting
    {
        get
        {
            lock (_lock)
            {
                return _waiting;
            }
        }
    }

    /// <summary>Waits for a turn; the action ends by disposing.</summary>
    /// <exception cref="OperationCanceledException">It is no longer wanted.</exception>
    public async Task<IDisposable> EnterAsync(ActionUrgency urgency, CancellationToken ct)
    {
        var place = new Place(this);
        lock (_lock)
        {
            _waiting++;
            if (urgency == ActionUrgency.AtOnce)
            {
                _urgent.Enqueue(place);
            }
            else if (urgency == ActionUrgency.Recurring)
            {
                _monitors.Enqueue(place);
            }
            else
            {
                _actions.Enqueue(
                    place, time.GetTimestamp() + (long)(Patience(urgency).TotalSeconds * time.TimestampFrequency));
            }

            Admit();
        }
        try
        {
            await place.Turn.Task.WaitHereAsync(ct);
            return place;
        }
        catch (OperationCanceledException)
        {
            place.Dispose();
            throw;
        }
    }

    /// <summary>How much later than others of the same moment it may begin.</summary>
    private static TimeSpan Patience(ActionUrgency urgency) =>
        TimeSpan.FromSeconds(urgency == ActionUrgency.Soon ? 1 : 10);

    private void Admit()
    {
        var most = Math.Max(1, limit());
        // A stop does not wait for slow starts to end: it may free what they wait for.
        while (_computing < 2 * most && _urgent.TryDequeue(out var place))
        {
            Begin(place);
        }

        while (_computing < most && _running < RunningFactor * most && TryTake(out var place))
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
        if (place.HasLeft)
        {
            return;
        }

        _waiting--;
        _running++;
        _computing++;
        place.Begin(time);
    }

    private void Yield(Place place)
    {
        lock (_lock)
        {
            if (!place.TryYield())
            {
                return;
            }

            _computing--;
            Admit();
        }
    }

    private void Leave(Place place)
    {
        lock (_lock)
        {
            if (place.HasLeft)
            {
                return;
            }

            place.HasLeft = true;
            if (place.TryYield())
            {
                _computing--;
            }

            if (place.HasBegun)
            {
                _running--;
            }
            else
            {
                _waiting--;
            }

            Admit();
        }
    }

    private sealed class Place(ActionThrottle throttle) : IDisposable
    {
        private ITimer? _timer;
        private bool _computes;

        public TaskCompletionSource Turn { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public bool HasBegun { get; private set; }

        public bool HasLeft { get; set; }

        public void Begin(TimeProvider time)
        {
            (HasBegun, _computes) = (true, true);
            _timer = time.CreateTimer(
                static state => ((Place)state!).Yield(), this, ComputesMax, Timeout.InfiniteTimeSpan);
            Turn.SetResult();
        }

        /// <summary>Ends its claim on a processor; false when it has none.</summary>
        public bool TryYield()
        {
            var computed = _computes;
            _computes = false;
            _timer?.Dispose();
            return computed;
        }

        public void Dispose() => throttle.Leave(this);

        private void Yield() => throttle.Yield(this);
    }
}
