using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Runtime;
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
internal sealed class HistoryRecorder(
    DriverRegistry drivers, NodeIdentity self, HistoryMetrics metrics, TimeProvider time,
    KernelContext kernel) : Controller(Gathering), IHistory
{
    /// <summary>Only with a journal are plans recorded, and one of 64 nodes has megabytes.</summary>
    private const int QueueBytesMax = 2 << 20, QueueBytesMaxWithPlans = 12 << 20;

    private const int BatchBytesMax = 512 << 10;

    /// <summary>A burst becomes one transaction, and a journal at rest is not woken for each record.</summary>
    private static readonly TimeSpan Gathering = TimeSpan.FromMilliseconds(100);

    private static readonly TimeSpan AppendTimeout = TimeSpan.FromSeconds(10);

    private readonly Queue<JournalRecord> _queue = new();
    private int _bytes, _bytesMax = QueueBytesMax;
    private long _lastSequence;
    private long _dropped;
    private bool _isUrgent;

    /// <summary>
    /// Whether this node has a journal, even one that does not answer now: without one, costly records are not made.
    /// </summary>
    public bool HasJournal => drivers.Drivers.Any(driver => driver.Has(Capability.Journal));

    public override TimeSpan RetryInterval => TimeSpan.FromSeconds(1);

    /// <summary>Takes a record from any thread. An exception does not reach the caller.</summary>
    public void Record(HistoryRecord record) => kernel.Spawn(kernel.InvokeAsync(() => Enqueue(record)));

    public override void Watch(Triggers on)
    {
        drivers.Changed += Wake;

        // A loss of all power leaves nobody to tell of it: what is left to see is that every core starts.
        var booted = time.GetUtcNow() - TimeSpan.FromMilliseconds(Environment.TickCount64);
        RecordEvent("CoreStarted", Severity.Info,
            $"the core of {self.Node} started, version {self.Version}; its host booted at {booted:yyyy-MM-dd HH:mm:ss}Z");
    }

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        while (_queue.Count > 0 && drivers.Active(Capability.Journal) is { State: DriverState.Active } journal)
        {
            var request = new AppendRequest { Sync = _isUrgent, DriverGeneration = journal.Generation };
            var bytes = 0;
            foreach (var record in _queue.TakeWhile(_ => bytes <= BatchBytesMax))
            {
                bytes += record.CalculateSize();
                request.Records.Add(record);
            }
            await journal.Journal.AppendAsync(
                request, deadline: time.DeadlineAfter(AppendTimeout), cancellationToken: ct);
            Forget(request.Records[^1].Sequence);
            if (bytes <= BatchBytesMax)
            {
                break;
            }
        }
        return null;
    }

    private void Enqueue(HistoryRecord record)
    {
        _bytesMax = record.Plan is null ? _bytesMax : QueueBytesMaxWithPlans;
        _lastSequence = Math.Max(_lastSequence + 1, Sequence.Of(time.GetUtcNow()));
        record.Node = self.Node;
        record.Sequence = _lastSequence;
        var packed = HistoryRecords.Pack(record);
        _queue.Enqueue(packed);
        _bytes += packed.CalculateSize();
        _isUrgent |= record.Event is { Severity: Severity.Critical };
        while (_bytes > _bytesMax)
        {
            _bytes -= _queue.Dequeue().CalculateSize();
            _dropped++;
        }
        Wake();
    }

    private void Forget(long lastKept)
    {
        // Some may have been dropped meanwhile.
        while (_queue.TryPeek(out var first) && first.Sequence <= lastKept)
        {
            _bytes -= _queue.Dequeue().CalculateSize();
        }

        _isUrgent &= _queue.Count > 0;
        var dropped = _dropped;
        if (dropped > 0)
        {
            _dropped = 0;
            metrics.Dropped(dropped);
            RecordEvent("HistoryIncomplete", Severity.Warning,
                $"{dropped} records before this one are missing: the journal of {self.Node} did not take them");
        }
    }

    private void RecordEvent(string code, Severity severity, string message) =>
        Record(new HistoryRecord { Event = EventFactory.About("Node", self.Node, code, severity, message) });
}
