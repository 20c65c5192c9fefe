using Etcdserverpb;
using Grpc.Core;
using Microkernel.Kernel.Threading;
using Microkernel.Store;

namespace Microkernel.Kernel.State;

/// <summary>Holds this node's <see cref="ClusterSnapshot"/>. Any thread may read it and wait for it.</summary>
internal sealed class ClusterTracker(IKeyValueStore store, ClusterSnapshot empty, TimeProvider time)
{
    /// <summary>
    /// A revision that the store has had for so long, while the watch was silent, is of a key that is not followed.
    /// </summary>
    private static readonly TimeSpan OverdueAfter = TimeSpan.FromMilliseconds(500);

    private readonly Lock _lock = new();
    private readonly List<(long Revision, Signal Reached)> _waiters = [];
    private volatile ClusterSnapshot _current = empty;

    /// <summary>The snapshot changed.</summary>
    public event Action? Changed;

    /// <summary>The same, with the snapshots before and after.</summary>
    public event Action<ClusterSnapshot, ClusterSnapshot>? Replaced;

    /// <summary>A caller waits for a revision that the watch will not bring.</summary>
    public event Action? Overdue;

    /// <summary>What this node has of the store.</summary>
    public ClusterSnapshot Current => _current;

    /// <summary>
    /// Revision of the last change that was followed: every node gets that far, unlike to the store's newest.
    /// </summary>
    public long LastChange { get; set; }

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

    /// <summary>As <see cref="WaitForAsync"/>, but a node without a vote does not wait for its turn.</summary>
    public async Task<ClusterSnapshot> CatchUpAsync(long revision, CancellationToken ct)
    {
        if (_current.Revision < revision && ClusterSize.IsLarge(_current))
        {
            await TryReadRevisionAsync(linearizable: true, ct);
        }

        return await WaitForAsync(revision, ct);
    }

    /// <summary>Waits for the first snapshot of which a condition holds.</summary>
    public async Task<ClusterSnapshot> WaitUntilAsync(Func<ClusterSnapshot, bool> holds, CancellationToken ct)
    {
        var changed = new Signal();
        Changed += changed.Set;
        try
        {
            var snapshot = _current;
            while (!holds(snapshot))
            {
                await changed.WaitAsync(Timeout.InfiniteTimeSpan, time, ct);
                snapshot = _current;
            }

            return snapshot;
        }
        finally
        {
            Changed -= changed.Set;
        }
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

            reached = new Signal();
            _waiters.Add((revision, reached));
        }
        var isStored = false;
        while (true)
        {
            var before = _current.Revision;
            await reached.WaitAsync(OverdueAfter, time, ct);
            if (_current.Revision >= revision)
            {
                return _current;
            }

            // To read all again would put a node that is only behind further behind.
            if (isStored && _current.Revision == before)
            {
                Overdue?.Invoke();
            }

            isStored = await TryReadRevisionAsync(linearizable: false, ct) is not { } stored || stored >= revision;
        }
    }

    /// <summary>The store's revision; null where it does not answer soon.</summary>
    private async Task<long?> TryReadRevisionAsync(bool linearizable, CancellationToken ct)
    {
        using var overdue = new CancellationTokenSource(OverdueAfter, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct, overdue.Token);
        try
        {
            var request =
                new RangeRequest { Key = Tables.Leader.Begin, CountOnly = true, Serializable = !linearizable };
            return (await store.RangeAsync(request, limit.Token)).Header.Revision;
        }
        catch (Exception e) when (e is RpcException or OperationCanceledException)
        {
            return null;
        }
    }

    public void Publish(ClusterSnapshot snapshot)
    {
        KernelContext.AssertCurrent();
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
