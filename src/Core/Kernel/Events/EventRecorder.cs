using System.Globalization;
using System.Threading.Channels;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.V1;

namespace Microkernel.Kernel.Events;

/// <summary>
/// Queues events without blocking, and writes them to the store in order. While the store is unavailable they wait
/// here; beyond a limit the oldest are dropped and counted.
/// </summary>
internal sealed partial class EventRecorder : BackgroundService
{
    private const int QueueMax = 1000;

    /// <summary>Events in one transaction; fewer than an etcd takes.</summary>
    private const int BatchMax = 64;

    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(500);

    private readonly StateWriter _writer;
    private readonly IHistory _history;
    private readonly NodeIdentity _self;
    private readonly TimeProvider _time;
    private readonly ILogger<EventRecorder> _logger;
    private readonly Channel<Event> _queue;
    private long _lastKey;
    private long _dropped;

    public EventRecorder(
        StateWriter writer, IHistory history, NodeIdentity self, TimeProvider time,
        ILogger<EventRecorder> logger)
    {
        (_writer, _history, _self, _time, _logger) = (writer, history, self, time, logger);
        _queue = Channel.CreateBounded<Event>(
            new BoundedChannelOptions(QueueMax) { FullMode = BoundedChannelFullMode.DropOldest, SingleReader = true },
            _ => Interlocked.Increment(ref _dropped));
    }

    /// <summary>This node has recorded an event, which nobody may change.</summary>
    public event Action<Event>? Recorded;

    /// <summary>Events that found no place since the start.</summary>
    public long Dropped => Interlocked.Read(ref _dropped);

    /// <summary>Takes an event; its time and node are filled in.</summary>
    public void Record(Event happened)
    {
        happened.Time = _time.GetUtcNow().ToTimestamp();
        happened.Node = _self.Node;
        // It may repeat what an agent, a device or another program said.
        happened.Message = PrintableText.Of(happened.Message);
        var level = LevelOf(happened.Severity);
        if (_logger.IsEnabled(level))
        {
            LogEvent(_logger, level, happened.Code, happened.Message);
        }

        _history.Record(new HistoryRecord { Event = happened });
        _queue.Writer.TryWrite(happened);
        Recorded?.Invoke(happened);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            var batch = new List<Event>(BatchMax);
            while (await _queue.Reader.WaitToReadAsync(stoppingToken))
            {
                while (batch.Count < BatchMax && _queue.Reader.TryRead(out var happened))
                {
                    batch.Add(happened);
                }

                await WriteAsync(batch, stoppingToken);
                batch.Clear();
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // What was not written is in the log.
        }
    }

    private async Task WriteAsync(List<Event> batch, CancellationToken ct)
    {
        var changes = batch.ConvertAll(happened => StateWriter.Put(NextKey(happened), happened));
        while (!ct.IsCancellationRequested)
        {
            try
            {
                await _writer.TryAsync([], changes, ct);
                return;
            }
            catch (Exception e) when (!ct.IsCancellationRequested)
            {
                LogUnwritten(_logger, batch.Count, e.Message);
                await Task.Delay(RetryInterval, _time, ct).Ended();
            }
        }
    }

    /// <summary>
    /// Keys rise with time, and with each event of this core even when the clock stands or goes back.
    /// </summary>
    private string NextKey(Event happened)
    {
        _lastKey = Math.Max(_lastKey + 1, happened.Time.ToDateTimeOffset().ToUnixTimeMilliseconds() * 1000);
        return StateKeys.Events + _lastKey.ToString("D18", CultureInfo.InvariantCulture) + "/" + _self.Node;
    }

    private static LogLevel LevelOf(Severity severity) => severity switch
    {
        Severity.Critical => LogLevel.Error,
        Severity.Warning => LogLevel.Warning,
        _ => LogLevel.Information,
    };
}
