using Microkernel.Consensus.Protocol;
using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Hosting;

/// <summary>
/// The one thread that owns the state machine. All else posts work to it; after each round it hands out what the state
/// machine wants written, sent and applied.
/// </summary>
internal sealed class RaftLoop
{
    private const long ApplyBacklogBytesMax = 64 * 1024 * 1024;
    private readonly RaftNode _node;
    private readonly RaftLoopParts _parts;
    private readonly TimeProvider _time;
    private readonly TickClock _clock;
    private readonly ThreadPoolWatch _pool;
    private readonly Action<Message> _send;
    private readonly Action? _threadStarted;
    private readonly WorkQueue<object> _queue = new();
    private readonly Thread _thread;
    private long _applyBacklogBytes;

    public RaftLoop(RaftNode node, RaftLoopParts parts, RaftMemberOptions options, TimeProvider time)
    {
        _node = node;
        _parts = parts;
        _time = time;
        _threadStarted = options.ThreadStarted;
        // Each link has a thread of its own, so no message waits on its way here.
        _clock = new TickClock(
            time, options.TickInterval, options.ElectionTicks * options.TickInterval, action => action());
        _pool = new ThreadPoolWatch(options.EffectiveElectionTicksMax, PassThreadPool);
        _send = Send;
        _thread = new Thread(Run) { Name = "raft", IsBackground = true };
    }

    public void Start() => _thread.Start();

    /// <summary>Runs an action on the loop's thread; false when the loop has ended.</summary>
    public bool Post(Action action) => _queue.Add(action);

    /// <summary>Hands the state machine a message. What comes with each entry needs no action made for it.</summary>
    /// <remarks>A mere sign of life matters only to the next tick, and is processed before it.</remarks>
    public void Receive(Message message) =>
        _queue.Add(message, wakes: message.HeartbeatResult is not { ReadSequence: 0 });

    /// <summary>Hands the desk a proposal; false when the loop has ended.</summary>
    public bool Propose(PendingProposal proposal) => _queue.Add(proposal);

    /// <summary>Notes that all writes up to one are durable, and has the messages sent that waited for it.</summary>
    public void Written(ulong sequence, Message[] messages) => _queue.Add(new DurableWrite(sequence, messages));

    /// <summary>Notes that a batch was applied; that wakes the loop only where it may hold entries back.</summary>
    public void Applied(Ready ready)
    {
        var size = SizeOf(ready);
        if (Interlocked.Add(ref _applyBacklogBytes, -size) + size > ApplyBacklogBytesMax)
        {
            Post(() => { });
        }
    }

    /// <summary>Actions that wait.</summary>
    public int QueueLength => _queue.Count;

    /// <summary>Bytes of entries that were handed out and are not yet applied.</summary>
    public long ApplyBacklogBytes => Volatile.Read(ref _applyBacklogBytes);

    /// <summary>Time that was taken off all timeouts, for the process stood still or could not hear.</summary>
    public TimeSpan Paused => _clock.Paused;

    public void Stop(TimeSpan timeout)
    {
        _queue.Close();
        _thread.Join(timeout);
    }

    private void Run()
    {
        try
        {
            _threadStarted?.Invoke();
            var quietTicks = 0;
            while (_queue.TakeAll(_clock.MillisecondsToNext(_time.GetTimestamp(), quietTicks)) is { } waiting)
            {
                // What had arrived by now is processed before this moment is judged.
                var now = _time.GetTimestamp();
                for (var slept = _clock.TakeQuiet(now, quietTicks); slept > 0; slept--)
                {
                    Tick();
                }

                foreach (var work in waiting)
                {
                    Do(work);
                }

                PassTime(now);
                _parts.Requests.Flush(_node);
                HandOut();
                _parts.RoundEnded();
                quietTicks = _parts.Requests.IsIdle ? _node.QuietTicks : 0;
            }
        }
#pragma warning disable CA1031 // Whatever breaks the state machine, the member must stop rather than continue wrong.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            _queue.Close();
            _parts.Failed(exception);
            AcceptRemainingRequests();
        }
    }

    private void Do(object work)
    {
        switch (work)
        {
            case Message message:
                _node.Step(message);
                break;
            case PendingProposal proposal:
                _parts.Requests.Add(proposal);
                break;
            case DurableWrite write:
                Array.ForEach(write.Messages, _send);
                _node.Written(write.Sequence);
                break;
            default:
                ((Action)work)();
                break;
        }
    }

    /// <summary>
    /// Lets requests reach the desk, where they are failed; nothing that the state machine does goes out.
    /// </summary>
    private void AcceptRemainingRequests()
    {
        foreach (var work in _queue.TakeAll() ?? [])
        {
            try
            {
                Do(work);
            }
            catch (RaftInvariantException)
            {
                // It is broken already.
            }
        }
    }

    private void PassTime(long now)
    {
        if (!_clock.IsDue(now))
        {
            return;
        }

        if (_clock.TryTake(now))
        {
            Tick();
        }

        _parts.Requests.Tick(_node);
    }

    private void Tick()
    {
        _node.Tick();
        _pool.Tick();
    }

    private void PassThreadPool(Action action) => ThreadPool.UnsafeQueueUserWorkItem(_ => Post(action), null);

    private void Send(Message message)
    {
        // A snapshot is not asked for again before its end is reported.
        if (!_pool.IsStuck || message.InstallSnapshot is not null)
        {
            _parts.Send(message);
        }
    }

    private void HandOut()
    {
        while (true)
        {
            _node.PauseHandOut = ApplyBacklogBytes > ApplyBacklogBytesMax;
            if (!_node.HasReady)
            {
                return;
            }

            HandOut(_node.TakeReady());
        }
    }

    private void HandOut(Ready ready)
    {
        ready.TakenAt = _time.GetTimestamp();
        foreach (var message in ready.Messages)
        {
            Send(message);
        }

        if (ready.WriteSequence != 0)
        {
            _parts.Writer.Write(ready.WriteSequence, ready.Write, ready.MessagesAfterWrite);
        }

        if (ready.Snapshot is not null || ready.Committed.Length > 0)
        {
            Interlocked.Add(ref _applyBacklogBytes, SizeOf(ready));
            _parts.Applier.Enqueue(ready);
        }

        foreach (var fetch in ready.Fetches)
        {
            _parts.Fetch(fetch);
        }

        _parts.Requests.Answer(_node, ready);
    }

    private static long SizeOf(Ready ready) => RaftLog.SizeOf(ready.Committed);

    private sealed record DurableWrite(ulong Sequence, Message[] Messages);
}

/// <summary>What a <see cref="RaftLoop"/> hands its work to.</summary>
internal sealed record RaftLoopParts
{
    /// <summary>Proposals and reads of this member.</summary>
    public required RequestBatcher Requests { get; init; }

    public required LogWriter Writer { get; init; }

    public required Applier Applier { get; init; }

    /// <summary>Sends a message without blocking.</summary>
    public required Action<Message> Send { get; init; }

    /// <summary>Reads entries from disk without blocking.</summary>
    public required Action<LogFetch> Fetch { get; init; }

    /// <summary>Called at the end of each round, on the loop's thread.</summary>
    public required Action RoundEnded { get; init; }

    /// <summary>Called when the loop failed and ended.</summary>
    public required Action<Exception> Failed { get; init; }
}
