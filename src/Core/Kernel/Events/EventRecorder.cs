using System.Globalization;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.V1;

namespace Microkernel.Kernel.Events;

/// <summary>
/// Queues events without blocking, and writes them to the store in order. While the store is unavailable they wait
/// here; beyond a limit the oldest are dropped and counted.
/// </summary>
internal sealed partial class EventRecorder(
    StateWriter writer, IHistory history, NodeIdentity self, KernelContext context, TimeProvider time,
    ILogger<EventRecorder> logger) : Controller
{
    private const int QueueMax = 1000;

    /// <summary>After so many writes without a quiet second, events wait for one another and share a write.</summary>
    private const int BurstWrites = 20;

    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan BurstPause = TimeSpan.FromMilliseconds(500);

    private readonly Queue<Event> _queue = new();

    /// <summary>Stays until it is committed, so that a retry writes the same keys.</summary>
    private Transaction _batch = new();

    private long _lastKey;
    private (int Writes, TimeSpan Last) _burst;

    /// <summary>This node has recorded an event, which nobody may change. Raised on the kernel's context.</summary>
    public event Action<Event>? Recorded;

    /// <summary>Events that found no place since the start.</summary>
    public long Dropped { get; private set; }

    public override TimeSpan RetryInterval => TimeSpan.FromMilliseconds(500);

    /// <summary>Takes an event from any thread; its time and node are filled in.</summary>
    public void Record(Event happened)
    {
        happened.Time = time.GetUtcNow().ToTimestamp();
        happened.Node = self.Node;
        // It may repeat what an agent, a device or another program said.
        happened.Message = PrintableText.Of(happened.Message);
        var level = LevelOf(happened.Severity);
        if (logger.IsEnabled(level))
        {
            LogEvent(logger, level, happened.Code, happened.Message);
        }

        history.Record(new HistoryRecord { Event = happened });
        context.Post(() => Enqueue(happened));
    }

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var pause = _burst.Last + BurstPause - time.Uptime();
        var isUrgent = _queue.Count >= Transaction.BatchMax || _queue.Any(one => one.Severity >= Severity.Warning);
        if (_burst.Writes >= BurstWrites && pause > TimeSpan.Zero && !isUrgent)
        {
            return Waits.Longest(pause, TimeSpan.FromMilliseconds(1));
        }

        while (_batch.Writes.Count < Transaction.BatchMax && _queue.TryDequeue(out var happened))
        {
            _batch.Put(Tables.Events, NextKey(happened), happened);
        }

        if (_batch.Writes.Count > 0)
        {
            await writer.CommitAsync(_batch, ct);
            _batch = new Transaction();
            _burst = (time.Uptime() - _burst.Last < Quiet ? _burst.Writes + 1 : 1, time.Uptime());
        }

        return _queue.Count > 0 ? TimeSpan.Zero : null;
    }

    private void Enqueue(Event happened)
    {
        if (_queue.Count == QueueMax)
        {
            _queue.Dequeue();
            Dropped++;
        }

        _queue.Enqueue(happened);
        Wake();
        Recorded?.Invoke(happened);
    }

    /// <summary>
    /// Keys rise with time, and with each event of this core even when the clock stands or goes back.
    /// </summary>
    private string NextKey(Event happened)
    {
        _lastKey = Math.Max(_lastKey + 1, happened.Time.ToDateTimeOffset().ToUnixTimeMilliseconds() * 1000);
        return _lastKey.ToString("D18", CultureInfo.InvariantCulture) + "/" + self.Node;
    }

    private static LogLevel LevelOf(Severity severity) => severity switch
    {
        Severity.Critical => LogLevel.Error,
        Severity.Warning => LogLevel.Warning,
        _ => LogLevel.Information,
    };

    [LoggerMessage(EventId = 1400, Message = "{Code}: {Message}", EventName = "Event")]
    private static partial void LogEvent(ILogger logger, LogLevel level, string code, string message);
}
