using Etcdserverpb;
using Google.Protobuf;

namespace Microkernel.Kernel.State;

/// <summary>A table of one key.</summary>
internal sealed class SingleRow<TRecord>(string path, Func<ByteString, TRecord> parse, Func<TRecord, ByteString> format)
    : Table(path)
    where TRecord : class
{
    public SingleRow(string path, MessageParser parser)
        : this(path, value => (TRecord)parser.ParseFrom(value), record => ((IMessage)record).ToByteString())
    {
    }

    public string Key => Prefix;

    public RequestOp Put(TRecord record) => StoreOperations.Put(Key, format(record));

    public RequestOp Delete() => StoreOperations.Delete(Key);

    /// <summary>Holds while the row is as a snapshot has it, or is still absent.</summary>
    public Compare Unchanged(ClusterSnapshot snapshot) => AtRevision(snapshot.RowOf(this).Revision);

    /// <inheritdoc cref="StoreOperations.AtRevision"/>
    public Compare AtRevision(long revision) => StoreOperations.AtRevision(Key, revision);

    /// <inheritdoc cref="StoreOperations.NotAfter"/>
    public Compare NotAfter(long revision) => StoreOperations.NotAfter(Key, revision);

    public override bool Contains(string storeKey) => storeKey == Key;

    public override ClusterSnapshot Apply(
        ClusterSnapshot snapshot, string storeKey, ByteString? value, long revision) =>
        value is null ? snapshot.With(this, null) : snapshot.With(this, parse(value), revision);
}
