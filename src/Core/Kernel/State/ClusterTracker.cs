using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Microkernel.Kernel.Threading;
using Microkernel.Store;

namespace Microkernel.Kernel.State;

/// <summary>Follows the store and keeps the <see cref="ClusterSnapshot"/> of this node current.</summary>
internal sealed partial class ClusterTracker(
    IKeyValueStore store, StoreHistory history, TimeProvider time, ILogger<ClusterTracker> logger)
    : RetryingService(time, RetryInterval)
{
    private static readonly ByteString RootKey = ByteString.CopyFromUtf8(StateKeys.Root);
    private static readonly ByteString RootEnd = KeyPrefix.EndOf(RootKey);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// A revision that the store has had for so long, while the watch was silent, is of a key that is not followed.
    /// </summary>
    private static readonly TimeSpan OverdueAfter = TimeSpan.FromMilliseconds(500);

    private readonly Lock _lock = new();
    private readonly List<(long Revision, Signal Reached)> _waiters = [];
    private volatile ClusterSnapshot _current = ClusterSnapshot.Empty;
    private CancellationTokenSource _overdue = new();
    private long _lastChange;

    /// <summary>The snapshot changed.</summary>
    public event Action? Changed;

    private event Action<ClusterSnapshot, ClusterSnapshot>? Replaced;

    /// <summary>What this node has of the store.</summary>
    public ClusterSnapshot Current => _current;

    /// <summary>
    /// Revision of the last change that was followed: every node gets that far, unlike to the store's newest.
    /// </summary>
    public long LastChange => Volatile.Read(ref _lastChange);

    /// <summary>
    /// Calls back when a part of the snapshot changes. Most writes of a large cluster concern neither this node nor
    /// that part.
    /// </summary>
    /// <param name="part">Selects it; a collection that has not changed is the same object.</param>
    /// <param name="changed">Must not wait.</param>
    public void Follow<T>(Func<ClusterSnapshot, T> part, Action changed) => Replaced += (before, after) =>
    {
        if (!EqualityComparer<T>.Default.Equals(part(before), part(after)))
        {
            changed();
        }
    };

    /// <summary>Calls back for each change of the snapshot before or after which a condition holds.</summary>
    public void FollowWhile(Func<ClusterSnapshot, bool> holds, Action changed) => Replaced += (before, after) =>
    {
        if (holds(after) || holds(before))
        {
            changed();
        }
    };

    /// <summary>As <see cref="WaitForAsync"/>, but a node without a vote does not wait for its turn.</summary>
    public async Task<ClusterSnapshot> CatchUpAsync(long revision, CancellationToken ct)
    {
        if (_current.Revision < revision && ClusterSize.IsLarge(_current))
        {
            await TryReadRevisionAsync(linearizable: true, ct);
        }

        return await WaitForAsync(revision, ct);
    }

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
        for (var isStored = false; ; isStored = !(await TryReadRevisionAsync(linearizable: false, ct) < revision))
        {
            var before = _current.Revision;
            await reached.WaitAsync(OverdueAfter, Time, ct);
            if (_current.Revision >= revision)
            {
                return _current;
            }

            // To read all again would put a node that is only behind further behind.
            if (isStored && _current.Revision == before)
            {
                _overdue.Cancel();
            }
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
            snapshot = snapshot.With(pair.Key.ToStringUtf8(), history.ValueOf(pair), pair.ModRevision);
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

    /// <summary>The store's revision; null where it does not answer soon.</summary>
    private async Task<long?> TryReadRevisionAsync(bool linearizable, CancellationToken ct)
    {
        using var overdue = new CancellationTokenSource(OverdueAfter, Time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct, overdue.Token);
        try
        {
            var request = new RangeRequest { Key = RootKey, CountOnly = true, Serializable = !linearizable };
            return (await store.RangeAsync(request, limit.Token)).Header.Revision;
        }
        catch (Exception e) when (e is RpcException or OperationCanceledException)
        {
            return null;
        }
    }

    private void Publish(ClusterSnapshot snapshot)
    {
        var before = _current;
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
        Replaced?.Invoke(before, snapshot);
    }
}
