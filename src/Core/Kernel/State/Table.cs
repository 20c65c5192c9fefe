using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Store;

namespace Microkernel.Kernel.State;

/// <summary>The keys of the store that hold one kind of record. Declared once, in a static field.</summary>
/// <param name="path">What its keys begin with, below <see cref="Root"/>.</param>
internal abstract class Table(string path)
{
    /// <summary>The prefix of all keys of the core.</summary>
    public const string Root = "/microkernel/";

    private static int _declared;

    public string Prefix { get; } = Root + path;

    /// <summary>Whether snapshots hold its rows. Other tables are read from the store, or only compared.</summary>
    public bool IsInSnapshot { get; init; } = true;

    /// <summary>
    /// For a table whose keys rise with time: how many of the newest rows the leader keeps, as far as they fit into
    /// <see cref="StoreBudget.LogBytes"/>.
    /// </summary>
    public int? RowsMax { get; init; }

    /// <summary>The index of its rows in a snapshot.</summary>
    public int Slot { get; } = Interlocked.Increment(ref _declared) - 1;

    public ByteString Begin => ByteString.CopyFromUtf8(Prefix);

    public ByteString End => KeyPrefix.EndOf(Begin);

    public virtual bool Contains(string storeKey) => storeKey.StartsWith(Prefix, StringComparison.Ordinal);

    /// <summary>Returns the snapshot after one of this table's keys was put, or deleted (null).</summary>
    public abstract ClusterSnapshot Apply(ClusterSnapshot snapshot, string storeKey, ByteString? value, long revision);
}

/// <summary>A table with a row for each key.</summary>
internal sealed class Table<TKey, TRecord>(string path, KeyFormat<TKey> keys, MessageParser<TRecord> parser)
    : Table(path)
    where TKey : notnull
    where TRecord : class, IMessage<TRecord>
{
    /// <summary>Applies a change to a table that the snapshot keeps in a collection of its own.</summary>
    public Func<ClusterSnapshot, TKey, Row<ByteString?>, ClusterSnapshot>? CustomApply { get; init; }

    public string KeyOf(TKey key) => keys.Format(Prefix, key);

    public TRecord Parse(ByteString value) => parser.ParseFrom(value);

    public RequestOp Put(TKey key, TRecord record) => StoreOperations.Put(KeyOf(key), record.ToByteString());

    public RequestOp Delete(TKey key) => StoreOperations.Delete(KeyOf(key));

    /// <summary>Deletes the rows whose keys have two parts, of which the first is given.</summary>
    public RequestOp DeleteAllOf(string first)
    {
        var begin = ByteString.CopyFromUtf8($"{Prefix}{first}/");
        return StoreOperations.DeleteRange(begin, KeyPrefix.EndOf(begin));
    }

    /// <summary>Holds while a row is as a snapshot has it, or is still absent.</summary>
    public Compare Unchanged(TKey key, ClusterSnapshot snapshot) => IsInSnapshot && CustomApply is null
        ? AtRevision(key, snapshot.RowsOf(this).RevisionOf(key))
        : throw new InvalidOperationException($"a snapshot has no revisions of {Prefix}: use {nameof(NotAfter)}");

    /// <inheritdoc cref="StoreOperations.AtRevision"/>
    public Compare AtRevision(TKey key, long revision) => StoreOperations.AtRevision(KeyOf(key), revision);

    /// <inheritdoc cref="StoreOperations.NotAfter"/>
    public Compare NotAfter(TKey key, long revision) => StoreOperations.NotAfter(KeyOf(key), revision);

    public override ClusterSnapshot Apply(ClusterSnapshot snapshot, string storeKey, ByteString? value, long revision)
    {
        if (!keys.TryParse(Prefix, storeKey, out var key))
        {
            return snapshot;
        }

        if (CustomApply is not null)
        {
            return CustomApply(snapshot, key, new(value, revision));
        }

        var rows = snapshot.RowsOf(this);
        return snapshot.With(this, value is null ? rows.Remove(key) : rows.SetItem(key, Parse(value), revision));
    }
}
