using Etcdserverpb;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Attributes;

/// <summary>
/// Writes the node attributes that this node's drivers report to the store: those that come with an operation's result
/// before the leader learns of that result, the others as soon as the store accepts them.
/// </summary>
internal sealed partial class AttributeWriter(
    DriverRegistry drivers, ClusterTracker tracker, StateWriter writer, NodeIdentity self, EventRecorder events,
    ILogger<AttributeWriter> logger) : Controller
{
    private readonly Dictionary<AttributeOfNode, AttributeUpdate> _unwritten = [];
    private readonly Dictionary<AttributeOfNode, AttributeUpdate> _standing = [];
    private readonly LateWrites _late = new();
    private readonly AttributeUpdateDeduplicator _changes = new();
    private readonly FifoLock _writing = new();
    private bool _wasOffline;

    /// <summary>The number of a driver's last change that the store has with all before it; 0 if unknown.</summary>
    public ulong StoredOf(string driver) => _changes.StoredOf(driver);

    /// <summary>Takes a driver's changes of the attributes that it may set.</summary>
    public void Take(string driver, IEnumerable<AttributeChange> changes) => Take(driver, changes, isStreamed: false);

    /// <summary>The same for changes from a driver's stream, which does not repeat a value that still holds.</summary>
    public void TakeStreamed(string driver, IList<AttributeChange> changes)
    {
        Take(driver, changes, isStreamed: true);
        _changes.StreamedTo(driver, changes.Max(change => change.Number));
    }

    /// <summary>Writes what was reported and is not in the store.</summary>
    /// <exception cref="RpcException">The store does not take it now; it will be tried again.</exception>
    public async Task FlushAsync(CancellationToken ct)
    {
        using var turn = await _writing.EnterAsync(ct);
        _late.TakeReplaced(tracker.Current).ForEach(replaced => _unwritten.TryAdd(replaced.At, replaced.Update));
        RepeatOnReturn();
        DropWhatHasNoRoom();
        var updates = _unwritten.ToList();
        var streamed = _changes.Streamed;
        var before = tracker.Current;
        var writes = updates.Select(pair => (pair.Key, pair.Value, Op: WriteOf(before, pair.Key, pair.Value)))
            .Where(write => write.Op is not null).ToList();
        try
        {
            if (writes.Count > 0)
            {
                // The next flush compares with the snapshot, so that has to show these writes.
                await writer.CommitAndWaitAsync(new Transaction().Add(writes.Select(write => write.Op!)), ct);
            }
        }
        catch
        {
            writes.ForEach(write => _late.Doubt(write.Key, write.Value));
            throw;
        }

        writes.Select(write => ProblemEvents.Of(before, write.Key, write.Value.Change.Value)).OfType<V1.Event>()
            .ToList().ForEach(events.Record);
        updates.ForEach(pair => _late.Settle(pair.Key, pair.Value));
        foreach (var written in updates.Where(pair => _unwritten[pair.Key] == pair.Value))
        {
            _unwritten.Remove(written.Key);
        }

        _changes.StoredTo(streamed);
    }

    public override void Watch(Triggers on)
    {
        on.While(_late.HaveArrived).Change(IsOffline);
        drivers.StateReceived += OnStateReceived;
    }

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        await FlushAsync(ct);
        // One may have arrived while the flush waited.
        return _late.HaveArrived(tracker.Current) ? TimeSpan.Zero : null;
    }

    private void Take(string driver, IEnumerable<AttributeChange> changes, bool isStreamed)
    {
        var snapshot = tracker.Current;
        foreach (var change in changes)
        {
            foreach (var at in NodeAttributes.SetBy(snapshot, change, self.Node)
                .Where(at => _changes.IsNew(driver, at, change.Number)))
            {
                var owner = AttributeOwner.Of(snapshot, at, _unwritten.GetValueOrDefault(at)?.Driver, drivers);
                if (owner is not null && owner != driver)
                {
                    LogNotItsOwn(logger, driver, at.Name, at.Node, owner);
                    continue;
                }

                _unwritten[at] = new AttributeUpdate(driver, change);
                _standing.Remove(at);
                if (isStreamed && at.Node == self.Node && change is { Number: 0, Lasting: false, Value.Length: > 0 })
                {
                    _standing[at] = _unwritten[at];
                }
            }

            Wake();
        }
    }

    private bool IsOffline(ClusterSnapshot snapshot) =>
        snapshot.Members.GetValueOrDefault(self.Node)?.State == MemberState.Offline;

    /// <summary>The leader deletes the attributes of a node that is offline, even if its drivers run on.</summary>
    private void RepeatOnReturn()
    {
        var isOffline = IsOffline(tracker.Current);
        if (_wasOffline && !isOffline)
        {
            _standing.ToList().ForEach(standing => _unwritten.TryAdd(standing.Key, standing.Value));
        }

        _wasOffline = isOffline;
    }

    /// <summary>The results of all operations wait for a flush, so it must not fail for one agent's sake.</summary>
    private void DropWhatHasNoRoom()
    {
        var room = new AttributeRoom(tracker.Current);
        var dropped = _unwritten.Where(one => !room.TryTake(one.Key, one.Value.Driver, one.Value.Change.Value))
            .ToList();
        // The old value is no longer true.
        dropped.ForEach(one =>
            _unwritten[one.Key] = one.Value with { Change = new(one.Value.Change) { Value = "" } });
        if (dropped is [var (at, update), ..])
        {
            LogNoRoom(logger, dropped.Count, at.Name, at.Node, update.Driver);
        }
    }

    /// <summary>What a restarted driver leaves out of its snapshot is not gone: only an empty value deletes.</summary>
    private void OnStateReceived(DriverConnection driver, WatchStateResponse message)
    {
        var changes = message.Attribute is { } one ? [one] : message.Snapshot?.Attributes;
        if (changes is { Count: > 0 })
        {
            TakeStreamed(driver.Name, changes);
        }
    }

    private RequestOp? WriteOf(ClusterSnapshot snapshot, AttributeOfNode at, AttributeUpdate update)
    {
        var known = snapshot.Attributes.GetValueOrDefault(at);
        if (update.Change.Value.Length == 0)
        {
            return known is null ? null : Tables.Attributes.Delete(at);
        }

        var record = new AttributeRecord
        {
            Value = update.Change.Value,
            Dampening = update.Change.Dampening,
            Lasting = update.Change.Lasting,
            Driver = update.Driver,
            BootId = at.Node == self.Node ? self.BootId : snapshot.Reports.GetValueOrDefault(at.Node)?.BootId ?? "",
        };
        return record.Equals(known) ? null : Tables.Attributes.Put(at, record);
    }

    [LoggerMessage(1331, LogLevel.Warning,
        "Driver {Driver} may not set the attribute {Name} of {Node}: it belongs to driver {Owner}",
        EventName = "AttributeNotItsOwn")]
    private static partial void LogNotItsOwn(ILogger logger, string driver, string name, string node, string owner);

    [LoggerMessage(1332, LogLevel.Error,
        "{Count} attributes are not stored, such as {Name} of {Node}, because driver {Driver} has reached the limit "
        + "for attributes: find the agent that sets so many or such long ones",
        EventName = "AttributesTooLarge")]
    private static partial void LogNoRoom(ILogger logger, int count, string name, string node, string driver);
}
