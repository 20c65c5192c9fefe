using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Core.Threading;
using Microkernel.Store;

namespace Microkernel.Core.State;

/// <summary>Follows the store and keeps the <see cref="ClusterSnapshot"/> of this node current.</summary>
internal sealed partial class ClusterTracker(IKeyValueStore store, TimeProvider time, ILogger<ClusterTracker> logger)
    : RetryingService(time, RetryInterval)
{
    private static readonly ByteString RootKey = ByteString.CopyFromUtf8(StateKeys.Root);
    private static readonly ByteString RootEnd = KeyPrefix.EndOf(RootKey);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>A revision that has not come by then may be of a key that is not followed: all is read again.</summary>
    private static readonly TimeSpan OverdueAfter = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly List<(long Revision, Signal Reached)> _waiters = [];
    private volatile ClusterSnapshot _current = ClusterSnapshot.Empty;
    private CancellationTokenSource _overdue = new();
    private long _lastChange;

    /// <summary>The snapshot changed.</summary>
    public event Action? Changed;

    /// <summary>What this node has of the store.</summary>
    public ClusterSnapshot Current => _current;

    /// <summary>
    /// Revision of the last change that was followed: every node gets that far, unlike to the store's newest.
    /// </summary>
    public long LastChange => Volatile.Read(ref _lastChange);

    /// <summary>Waits until this node has a revision.</summary>
    public async Task<ClusterSnapshot> WaitForAsync(long revision, CancellationToken ct)
    {
        Signal reached;
        lock (_lock)
        {
            if (_current.Revision >= revision)
            {
                return _current;
            }

            _waiters.Add((revision, reached = new Signal()));
        }
        while (true)
        {
            await reached.WaitAsync(OverdueAfter, Time, ct);
            if (_current.Revision >= revision)
            {
                return _current;
            }

            ReadAnew();
        }
    }

    protected override void Report(Exception failure) => LogRestart(logger, failure.Message);

    /// <summary>Reads all and follows the changes until the watch ends.</summary>
    protected override async Task TurnAsync(CancellationToken ct)
    {
        var all = await store.RangeAsync(
            new RangeRequest { Key = RootKey, RangeEnd = RootEnd, Serializable = true }, ct);
        var snapshot = ClusterSnapshot.Empty;
        foreach (var pair in all.Kvs)
        {
            snapshot = snapshot.With(pair.Key.ToStringUtf8(), pair.Value, pair.ModRevision);
        }

        Publish(snapshot with { Revision = all.Header.Revision, ContentRevision = all.Header.Revision });

        var watch = new WatchCreateRequest
        {
            Key = RootKey,
            RangeEnd = RootEnd,
            StartRevision = all.Header.Revision + 1,
            ProgressNotify = true,
        };
        using var watching = CancellationTokenSource.CreateLinkedTokenSource(ct, (_overdue = new()).Token);
        await foreach (var response in store.WatchAsync(watch, watching.Token))
        {
            if (response.Canceled)
            {
                throw new InvalidOperationException(response.CancelReason);
            }

            // It names the store's newest revision, whose changes are yet to come.
            if (response.Created)
            {
                continue;
            }

            snapshot = _current;
            foreach (var change in response.Events)
            {
                snapshot = snapshot.With(
                    change.Kv.Key.ToStringUtf8(),
                    change.Type == Mvccpb.Event.Types.EventType.Put ? change.Kv.Value : null,
                    change.Kv.ModRevision);
            }

            if (response.Events.Count > 0)
            {
                Volatile.Write(ref _lastChange, response.Events[^1].Kv.ModRevision);
            }

            var revision = Math.Max(snapshot.Revision, response.Header.Revision);
            Publish(snapshot with
            {
                Revision = revision,
                ContentRevision = ReferenceEquals(snapshot, _current) ? snapshot.ContentRevision : LastChange,
            });
        }
        throw new InvalidOperationException("the watch ended");
    }

    private void ReadAnew() => _overdue.Cancel();

    private void Publish(ClusterSnapshot snapshot)
    {
        lock (_lock)
        {
            _current = snapshot;
            foreach (var (revision, reached) in _waiters)
            {
                if (revision <= snapshot.Revision)
                {
                    reached.Set();
                }
            }

            _waiters.RemoveAll(waiter => waiter.Revision <= snapshot.Revision);
        }
        Changed?.Invoke();
    }
}
