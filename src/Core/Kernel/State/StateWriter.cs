using Google.Protobuf;
using Microkernel.Store;

namespace Microkernel.Kernel.State;

/// <summary>Commits transactions to the store. It has no state, so any thread may call it.</summary>
internal sealed class StateWriter(IKeyValueStore store, ClusterTracker tracker)
{
    /// <summary>
    /// Bytes of a request that the store takes for sure; an external etcd may have been told to take more.
    /// </summary>
    public int RequestBytes { get; init; } = Limits.StoreRequestBytes;

    /// <summary>Returns the revision of the commit; null if a condition does not hold.</summary>
    public async Task<long?> CommitAsync(Transaction transaction, CancellationToken ct)
    {
        var response = await store.TxnAsync(transaction.ToRequest(), ct);
        return response.Succeeded ? response.Header.Revision : null;
    }

    /// <summary>Commits, and returns a snapshot that shows the writes; null if a condition does not hold.</summary>
    public async Task<ClusterSnapshot?> CommitAndWaitAsync(Transaction transaction, CancellationToken ct) =>
        await CommitAsync(transaction, ct) is { } revision ? await tracker.WaitForAsync(revision, ct) : null;

    /// <summary>Writes one row without a condition, and returns its revision.</summary>
    public async Task<long> PutAsync<TKey, TRecord>(
        Table<TKey, TRecord> table, TKey key, TRecord record, CancellationToken ct)
        where TKey : notnull
        where TRecord : class, IMessage<TRecord> =>
        (await store.PutAsync(table.Put(key, record).RequestPut, ct)).Header.Revision;

    /// <summary>Returns a snapshot that shows all that was committed before the call.</summary>
    public async Task<ClusterSnapshot> ReadBarrierAsync(CancellationToken ct) =>
        (await CommitAndWaitAsync(new Transaction(), ct))!;
}
