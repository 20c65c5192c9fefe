using System.Security.Cryptography;
using System.Text;
using Etcdserverpb;
using Google.Protobuf;

namespace Microkernel.EtcdGateway;

/// <summary>Decides whether a request stays within a prefix, and within the leases of that prefix. Pure.</summary>
/// <param name="prefix">Ends with a slash.</param>
internal sealed class KeyScope(string prefix)
{
    /// <summary>The upper half of the ids of its leases, which is the same on every node.</summary>
    private readonly long _leases =
        (BitConverter.ToInt32(SHA256.HashData(Encoding.UTF8.GetBytes(prefix))) & int.MaxValue) | 1;

    public ByteString First { get; } = ByteString.CopyFromUtf8(prefix);

    /// <summary>The first key after the prefix: '0' follows '/'.</summary>
    public ByteString End { get; } = ByteString.CopyFromUtf8(prefix[..^1] + '0');

    public long LeaseId(uint number) => (_leases << 32) | number;

    public bool Allows(IMessage request) => PartsOf(request).All(part => part switch
    {
        RangeRequest range => Contains(range.Key, range.RangeEnd),
        DeleteRangeRequest delete => Contains(delete.Key, delete.RangeEnd),
        Compare compare => Contains(compare.Key, compare.RangeEnd),
        WatchRequest { CreateRequest: { } watch } => Contains(watch.Key, watch.RangeEnd),
        PutRequest put => Contains(put.Key, ByteString.Empty) && (put.Lease == 0 || Owns(put.Lease)),
        LeaseGrantRequest grant => grant.ID == 0,
        LeaseKeepAliveRequest renewal => Owns(renewal.ID),
        LeaseRevokeRequest revocation => Owns(revocation.ID),
        _ => false,
    });

    /// <summary>The request itself, or all comparisons and operations of a transaction.</summary>
    public static IEnumerable<IMessage?> PartsOf(IMessage? request) => request switch
    {
        TxnRequest txn => txn.Success.Concat(txn.Failure).SelectMany(PartsOf).Concat(txn.Compare),
        RequestOp one =>
            PartsOf(one.RequestRange ?? one.RequestPut ?? one.RequestDeleteRange ?? (IMessage)one.RequestTxn),
        _ => [request],
    };

    private bool Owns(long lease) => lease >> 32 == _leases;

    private bool Contains(ByteString key, ByteString end) =>
        key.Span.StartsWith(First.Span) && (end.IsEmpty || end == End || end.Span.StartsWith(First.Span));
}
