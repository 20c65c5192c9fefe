using Etcdserverpb;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Store;

namespace Microkernel.Kernel.Events;

/// <summary>On the leader, deletes the oldest rows of the tables that have a <see cref="Table.RowsMax"/>.</summary>
internal sealed class TableTrimmer(IKeyValueStore store, LeaderWriter writer) : Controller
{
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    private bool _hasWaited;

    /// <summary>Also the wait at the beginning of a term, when a failover may need the store.</summary>
    public override TimeSpan RetryInterval => TimeSpan.FromSeconds(10);

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        if (!_hasWaited)
        {
            _hasWaited = true;
            return RetryInterval;
        }

        foreach (var table in snapshot.DeclaredTables.Where(table => table.RowsMax is not null))
        {
            var all =
                new RangeRequest { Key = table.Begin, RangeEnd = table.End, KeysOnly = true, Serializable = true };
            var rows = (await store.RangeAsync(all, ct)).Kvs;
            if (rows.Count > table.RowsMax)
            {
                var oldestKept = rows[rows.Count - table.RowsMax.Value].Key;
                await writer.WriteAsync([StoreOperations.DeleteRange(table.Begin, oldestKept)], ct);
            }
        }

        return Interval;
    }
}
