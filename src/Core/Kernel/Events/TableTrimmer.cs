using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Store;

namespace Microkernel.Kernel.Events;

/// <summary>
/// On the leader, deletes the oldest rows of the tables that have a <see cref="Table.RowsMax"/>, when they are too many
/// or too large. The newest row always stays.
/// </summary>
internal sealed class TableTrimmer(IKeyValueStore store, LeaderWriter writer, TimeProvider time)
    : Controller(minInterval: TimeSpan.FromSeconds(1))
{
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    /// <summary>Also the wait at the beginning of a term, when a failover may need the store.</summary>
    private static readonly TimeSpan ShortWait = TimeSpan.FromSeconds(10);

    private long _trimmedAt = time.GetTimestamp();
    private TimeSpan _wait = ShortWait;
    private long _usedBytes = store.Space.UsedBytes;

    /// <summary>The bytes of the rows that were kept, so that each value is read only once.</summary>
    private Dictionary<(ByteString Key, long Revision), int> _sizes = [];

    public override TimeSpan RetryInterval => ShortWait;

    public override void Watch(Triggers on) => on.While(_ => HasSizeChanged());

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var left = _wait - time.GetElapsedTime(_trimmedAt);
        if (left > TimeSpan.Zero && !HasSizeChanged())
        {
            return left;
        }

        var usedBytes = store.Space.UsedBytes;
        var sizes = new Dictionary<(ByteString Key, long Revision), int>();
        foreach (var table in snapshot.DeclaredTables.Where(table => table.RowsMax is not null))
        {
            await TrimAsync(table, sizes, ct);
        }

        _sizes = sizes;
        _usedBytes = usedBytes;
        _trimmedAt = time.GetTimestamp();
        _wait = Interval;
        return Interval;
    }

    /// <summary>Large rows can fill the store within the interval. A compaction can hide that they have come.</summary>
    private bool HasSizeChanged() => Math.Abs(store.Space.UsedBytes - _usedBytes) > StoreBudget.LogBytes(store.Space);

    private async Task TrimAsync(Table table, Dictionary<(ByteString, long), int> sizes, CancellationToken ct)
    {
        var all = new RangeRequest { Key = table.Begin, RangeEnd = table.End, KeysOnly = true, Serializable = true };
        var rows = (await store.RangeAsync(all, ct)).Kvs;
        var room = StoreBudget.LogBytes(store.Space);
        for (var kept = 0; kept < rows.Count; kept++)
        {
            var row = rows[^(kept + 1)];
            var id = (row.Key, row.ModRevision);
            sizes[id] = _sizes.TryGetValue(id, out var known) ? known : await SizeOfAsync(row.Key, ct);
            room -= sizes[id];
            if (kept == table.RowsMax || (kept > 0 && room < 0))
            {
                await writer.WriteAsync([StoreOperations.DeleteRange(table.Begin, rows[^kept].Key)], ct);
                return;
            }
        }
    }

    private async Task<int> SizeOfAsync(ByteString key, CancellationToken ct) =>
        (await store.RangeAsync(new RangeRequest { Key = key, Serializable = true }, ct)).Kvs
        .Sum(row => row.CalculateSize());
}
