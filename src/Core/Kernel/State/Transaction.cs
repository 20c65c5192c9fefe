using Etcdserverpb;
using Google.Protobuf;

namespace Microkernel.Kernel.State;

/// <summary>Writes that are made together if all conditions hold. <see cref="StateWriter"/> commits them.</summary>
internal sealed class Transaction(params IEnumerable<RequestOp> writes)
{
    /// <summary>The most items of a queue in one transaction, so that other writes do not wait long.</summary>
    public const int BatchMax = 64;

    public List<Compare> Conditions { get; } = [];

    public List<RequestOp> Writes { get; } = [.. writes];

    public Transaction If(params IEnumerable<Compare> conditions)
    {
        Conditions.AddRange(conditions);
        return this;
    }

    /// <summary>Requires that a row is still as a snapshot has it, or is still absent.</summary>
    public Transaction IfUnchanged<TKey, TRecord>(Table<TKey, TRecord> table, TKey key, ClusterSnapshot snapshot)
        where TKey : notnull
        where TRecord : class, IMessage<TRecord> => If(table.Unchanged(key, snapshot));

    public Transaction IfUnchanged<TRecord>(SingleRow<TRecord> row, ClusterSnapshot snapshot)
        where TRecord : class => If(row.Unchanged(snapshot));

    public Transaction Add(params IEnumerable<RequestOp> more)
    {
        Writes.AddRange(more);
        return this;
    }

    public Transaction Put<TKey, TRecord>(Table<TKey, TRecord> table, TKey key, TRecord record)
        where TKey : notnull
        where TRecord : class, IMessage<TRecord> => Add(table.Put(key, record));

    public Transaction Put<TRecord>(SingleRow<TRecord> row, TRecord record)
        where TRecord : class => Add(row.Put(record));

    public Transaction Delete<TKey, TRecord>(Table<TKey, TRecord> table, TKey key)
        where TKey : notnull
        where TRecord : class, IMessage<TRecord> => Add(table.Delete(key));

    public Transaction Delete<TRecord>(SingleRow<TRecord> row)
        where TRecord : class => Add(row.Delete());

    public TxnRequest ToRequest()
    {
        var request = new TxnRequest { Compare = { Conditions }, Success = { Writes } };
        if (Writes.Count == 0)
        {
            // Without any operation, a member of etcd answers from its own state, even if it has no quorum.
            var read = new RangeRequest { Key = Tables.Leader.Begin, CountOnly = true };
            request.Success.Add(new RequestOp { RequestRange = read });
        }

        return request;
    }
}
