using Etcdserverpb;
using Google.Protobuf.Collections;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Attributes;

/// <summary>
/// Writes the node attributes that this node's drivers report to the store: those that come with an operation's result
/// before the leader learns of that result, the others as soon as the store accepts them.
/// </summary>
internal sealed partial class AttributeWriter : RetryingService
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(200);

    private readonly DriverRegistry _drivers;
    private readonly ClusterTracker _tracker;
    private readonly StateWriter _writer;
    private readonly NodeIdentity _self;
    private readonly TimeProvider _time;
    private readonly ILogger<AttributeWriter> _logger;
    private readonly Lock _lock = new();
    private readonly Dictionary<AttributeOfNode, ToldAttribute> _told = [];
    private readonly AttributeUpdateDeduplicator _changes = new();
    private readonly FifoLock _flush = new();
    private readonly Signal _signal = new();

    public AttributeWriter(
        DriverRegistry drivers, ClusterTracker tracker, StateWriter writer, NodeIdentity self, TimeProvider time,
        ILogger<AttributeWriter> logger)
        : base(time, RetryInterval)
    {
        (_drivers, _tracker, _writer, _self, _time, _logger) = (drivers, tracker, writer, self, time, logger);
        drivers.StateReceived += (driver, message) => TakeStreamed(driver.Name, ChangesIn(message));
    }

    /// <summary>
    /// Number of the last change that a driver told and that the store has, with all before it; 0 when nothing is
    /// known.
    /// </summary>
    public ulong StoredOf(string driver)
    {
        lock (_lock)
        {
            return _changes.StoredOf(driver);
        }
    }

    /// <summary>
    /// Takes in what a driver told, as far as it is its own to tell; <see cref="FlushAsync"/> makes it known.
    /// </summary>
    public void Take(string driver, IReadOnlyCollection<AttributeChange> changes)
    {
        if (changes.Count == 0)
        {
            return;
        }

        lock (_lock)
        {
            foreach (var change in changes)
            {
                foreach (var at in NodeAttributes.SetBy(_tracker.Current, change, _self.Node))
                {
                    if (!_changes.IsNew(driver, at, change.Number))
                    {
                        continue;
                    }

                    if (AttributeOwner.Of(
                        _tracker.Current, at, _told.GetValueOrDefault(at)?.Driver, _drivers) is { } owner &&
                        owner != driver)
                    {
                        LogNotItsOwn(_logger, driver, at.Name, at.Node, owner);
                    }
                    else
                    {
                        _told[at] = new ToldAttribute(driver, change);
                    }
                }
            }
        }
        _signal.Set();
    }

    /// <summary>Writes what was told and is not in the store.</summary>
    /// <exception cref="RpcException">The store does not take it now; it will be tried again.</exception>
    public async Task FlushAsync(CancellationToken ct)
    {
        await _flush.WaitAsync(ct);
        try
        {
            KeyValuePair<AttributeOfNode, ToldAttribute>[] told;
            Dictionary<string, ulong> streamed;
            lock (_lock)
            {
                (told, streamed) = ([.. _told], _changes.Streamed);
            }

            var snapshot = _tracker.Current;
            var changes = told.Select(pair => ChangeOf(snapshot, pair.Key, pair.Value)).OfType<RequestOp>().ToList();
            // Seen here before the next comparison, or that would be with what was before.
            if (changes.Count > 0 && await _writer.TryAsync([], changes, ct) is { } revision)
            {
                await _tracker.WaitForAsync(revision, ct);
            }

            lock (_lock)
            {
                foreach (var (at, change) in told)
                {
                    if (_told.GetValueOrDefault(at) == change)
                    {
                        _told.Remove(at);
                    }
                }

                _changes.StoredTo(streamed);
            }
        }
        finally
        {
            _flush.Release();
        }
    }

    protected override async Task TurnAsync(CancellationToken ct)
    {
        await _signal.WaitAsync(Timeout.InfiniteTimeSpan, _time, ct);
        await FlushAsync(ct);
    }

    protected override void Report(Exception failure)
    {
        LogUnwritten(_logger, _told.Count, failure.Message);
        _signal.Set();
    }

    private void TakeStreamed(string driver, RepeatedField<AttributeChange> changes)
    {
        if (changes.Count == 0)
        {
            return;
        }

        Take(driver, changes);
        lock (_lock)
        {
            _changes.StreamedTo(driver, changes.Max(change => change.Number));
        }

        _signal.Set();
    }

    private static RepeatedField<AttributeChange> ChangesIn(WatchStateResponse message) => message.EventCase switch
    {
        WatchStateResponse.EventOneofCase.Attribute => [message.Attribute],
        // What a driver that started again does not tell is not gone: only an empty value deletes.
        WatchStateResponse.EventOneofCase.Snapshot => message.Snapshot.Attributes,
        _ => [],
    };

    private RequestOp? ChangeOf(ClusterSnapshot snapshot, AttributeOfNode at, ToldAttribute told)
    {
        var change = told.Change;
        var known = snapshot.Attributes.GetValueOrDefault(at);
        if (change.Value.Length == 0)
        {
            return known is null ? null : StateWriter.Delete(StateKeys.Attribute(at.Node, at.Name));
        }

        var record = new AttributeRecord
        {
            Value = change.Value,
            Dampening = change.Dampening,
            Lasting = change.Lasting,
            Driver = told.Driver,
            BootId = at.Node == _self.Node ? _self.BootId : snapshot.Reports.GetValueOrDefault(at.Node)?.BootId ?? "",
        };
        return record.Equals(known) ? null : StateWriter.Put(StateKeys.Attribute(at.Node, at.Name), record);
    }

    private sealed record ToldAttribute(string Driver, AttributeChange Change);
}
