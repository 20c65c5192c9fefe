using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model.History;
using Microkernel.V1;
using DriverState = Microkernel.V1.DriverState;

namespace Microkernel.Api.History;

/// <summary>
/// Hands what happens to this node's journal, in order. Nothing waits for it: while the journal does not answer,
/// records wait in a bounded queue, and the oldest are dropped and counted.
/// </summary>
internal sealed partial class HistoryRecorder(
    DriverRegistry drivers, NodeIdentity self, HistoryMetrics metrics, TimeProvider time,
    ILogger<HistoryRecorder> logger)
    : ReportingService(time, logger), IHistory
{
    /// <summary>Only with a journal are plans recorded, and one of 64 nodes has megabytes.</summary>
    private const int QueueBytesMax = 2 << 20, QueueBytesMaxWithPlans = 12 << 20;

    private const int BatchBytesMax = 512 << 10;

    /// <summary>A burst becomes one transaction, and a journal at rest is not woken for each record.</summary>
    private static readonly TimeSpan Gathering = TimeSpan.FromMilliseconds(100);

    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan AppendTimeout = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private readonly Queue<JournalRecord> _queue = new();
    private readonly Signal _signal = new();
    private int _bytes, _bytesMax = QueueBytesMax;
    private long _lastSequence;
    private long _dropped;
    private bool _isUrgent;

    /// <summary>
    /// Whether this node has a journal, even one that does not answer now: without one, costly records are not made.
    /// </summary>
    public bool HasJournal => drivers.Drivers.Any(driver => driver.Has(Capability.Journal));

    /// <summary>Takes a record; its node, number and time are filled in.</summary>
    public void Record(HistoryRecord record)
    {
        lock (_lock)
        {
            _bytesMax = record.Plan is null ? _bytesMax : QueueBytesMaxWithPlans;
            record.Node = self.Node;
            record.Sequence = _lastSequence = Math.Max(_lastSequence + 1, Sequence.Of(Time.GetUtcNow()));
            var packed = HistoryRecords.Pack(record);
            _queue.Enqueue(packed);
            _bytes += packed.CalculateSize();
            _isUrgent |= record.Event is { Severity: Severity.Critical };
            while (_bytes > _bytesMax)
            {
                _bytes -= _queue.Dequeue().CalculateSize();
                _dropped++;
            }
        }
        _signal.Set();
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        RecordStart();
        return base.ExecuteAsync(stoppingToken);
    }

    protected override async Task TurnAsync(CancellationToken ct)
    {
        await _signal.WaitAsync(Timeout.InfiniteTimeSpan, Time, ct);
        await Task.Delay(Gathering, Time, ct);
        while (await SendAsync(ct))
        {
        }
    }

    /// <summary>
    /// A loss of all power leaves nobody to tell of it: what is left to see is that every core starts.
    /// </summary>
    private void RecordStart()
    {
        var booted = Time.GetUtcNow() - TimeSpan.FromMilliseconds(Environment.TickCount64);
        Record(new HistoryRecord
        {
            Event = EventFactory.About("Node", self.Node, "CoreStarted", Severity.Info,
                $"the core of {self.Node} started, version {self.Version}; its host booted at {booted:yyyy-MM-dd HH:mm:ss}Z"),
        });
    }

    /// <summary>
    /// Sends the oldest records, and forgets them when they are kept; answers whether there are more.
    /// </summary>
    private async Task<bool> SendAsync(CancellationToken ct)
    {
        if (IsEmpty)
        {
            return false;
        }

        // Most nodes without a journal never get one: nothing is put together for it before it is there.
        if (drivers.Active(Capability.Journal) is not { State: DriverState.Active } journal)
        {
            await Task.Delay(RetryInterval, Time, ct);
            return true;
        }
        var request = Next();
        request.DriverGeneration = journal.Generation;
        try
        {
            await journal.Journal.AppendAsync(
                request, deadline: Time.DeadlineAfter(AppendTimeout), cancellationToken: ct);
        }
        catch (RpcException e) when (!ct.IsCancellationRequested)
        {
            LogWaits(Logger, e.Status.Detail);
            await Task.Delay(RetryInterval, Time, ct);
            return true;
        }
        Forget(request.Records);
        return true;
    }

    private bool IsEmpty
    {
        get
        {
            lock (_lock)
            {
                return _queue.Count == 0;
            }
        }
    }

    private AppendRequest Next()
    {
        lock (_lock)
        {
            var request = new AppendRequest { Sync = _isUrgent };
            var bytes = 0;
            foreach (var record in _queue)
            {
                if (bytes > BatchBytesMax)
                {
                    break;
                }

                bytes += record.CalculateSize();
                request.Records.Add(record);
            }
            return request;
        }
    }

    private void Forget(IReadOnlyList<JournalRecord> kept)
    {
        long dropped;
        lock (_lock)
        {
            // Some may have been dropped meanwhile.
            while (_queue.TryPeek(out var first) && first.Sequence <= kept[^1].Sequence)
            {
                _bytes -= _queue.Dequeue().CalculateSize();
            }

            if (_queue.Count == 0)
            {
                _isUrgent = false;
            }

            (dropped, _dropped) = (_dropped, 0);
        }
        if (dropped == 0)
        {
            return;
        }

        metrics.Dropped(dropped);
        Record(new HistoryRecord
        {
            Event = EventFactory.About("Node", self.Node, "HistoryIncomplete", Severity.Warning,
                $"{dropped} records before this one are missing: the journal of {self.Node} did not take them"),
        });
    }

    [LoggerMessage(2100, LogLevel.Debug, "Records wait for the journal: {Reason}", EventName = "HistoryWaits")]
    private static partial void LogWaits(ILogger logger, string reason);
}
