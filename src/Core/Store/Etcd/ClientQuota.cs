using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Core.Interceptors;
using Microkernel.Store.Replication;

namespace Microkernel.Store.Etcd;

/// <summary>
/// Refuses what clients of etcd's API would add beyond the quota, before it enters the log. Unlike the NOSPACE alarm,
/// that leaves the store's owner able to write. It applies where <see cref="StoreOptions.ReservedPrefixes"/> are set.
/// </summary>
internal sealed class ClientQuota(ReplicatedKeyValueStore store, LeaderRequirement next) : Interceptor
{
    private long _bytesUnderWay;

    public override async Task<TResponse> UnaryServerHandler<TRequest, TResponse>(
        TRequest request, ServerCallContext context, UnaryServerMethod<TRequest, TResponse> continuation)
    {
        if (store.Options.ReservedPrefixes.Count == 0 || !KeysAddedBy(request).Any())
        {
            return await next.UnaryServerHandler(request, context, continuation);
        }

        long bytes = ((IMessage)request).CalculateSize();
        long limit = store.Options.QuotaBytes * (KeysAddedBy(request).All(IsReserved) ? 2 : 1);
        try
        {
            return Interlocked.Add(ref _bytesUnderWay, bytes) + StoredBytes() > limit
                ? throw new StoreException(StoreError.NoSpace)
                : await next.UnaryServerHandler(request, context, continuation);
        }
        finally
        {
            Interlocked.Add(ref _bytesUnderWay, -bytes);
        }
    }

    /// <summary>A lease counts as a key without a name.</summary>
    private static IEnumerable<ByteString> KeysAddedBy(object? request) => request switch
    {
        PutRequest put => [put.Key],
        LeaseGrantRequest => [ByteString.Empty],
        TxnRequest txn =>
            txn.Success.Concat(txn.Failure).SelectMany(one => KeysAddedBy(one.RequestPut ?? (object)one.RequestTxn)),
        _ => [],
    };

    private bool IsReserved(ByteString key) =>
        store.Options.ReservedPrefixes.Any(prefix => key.ToStringUtf8().StartsWith(prefix, StringComparison.Ordinal));

    private long StoredBytes()
    {
        lock (store.Replica.Gate)
        {
            return store.Replica.Contents.Keys.SizeBytes;
        }
    }
}
