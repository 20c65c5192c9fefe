using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Microkernel.Driver;
using Microkernel.Md.V1;

namespace Microkernel.Drivers.Md;

/// <summary>Reads and writes the record of one array in the cluster's store, through this node's core.</summary>
/// <remarks>
/// A read is linearizable, and a write takes effect only if nobody has written since that read. Both throw
/// <see cref="IOException"/>; a write that has thrown may still take effect. Not thread-safe.
/// </remarks>
internal sealed class RecordStore(IDriverSession session, string resource)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    private readonly ByteString _key = ByteString.CopyFromUtf8($"/drivers/md/{resource}");
    private long _revision;

    /// <summary>Returns the store's history: empty at first, and another one after each restore or recovery.</summary>
    public static string HistoryOf(ResourceOperation operation) => operation.Meta.GetValueOrDefault("history", "");

    /// <summary>Returns the record; null when there is none.</summary>
    public async Task<ArrayRecord?> ReadAsync(CancellationToken cancellationToken)
    {
        var answer = await CallAsync(
            (store, options) => store.RangeAsync(new RangeRequest { Key = _key }, options), cancellationToken);
        _revision = answer.Kvs is [var found] ? found.ModRevision : 0;
        return answer.Kvs is [var stored] ? ArrayRecord.Parser.ParseFrom(stored.Value) : null;
    }

    public async Task WriteAsync(ArrayRecord record, CancellationToken cancellationToken)
    {
        var unchanged = new Compare { Key = _key, Target = Compare.Types.CompareTarget.Mod, ModRevision = _revision };
        var request = new TxnRequest
        {
            Compare = { unchanged },
            Success = { new RequestOp { RequestPut = new PutRequest { Key = _key, Value = record.ToByteString() } } },
        };
        var answer = await CallAsync((store, options) => store.TxnAsync(request, options), cancellationToken);
        _revision = answer.Succeeded
            ? answer.Header.Revision
            : throw new IOException("the array's record was changed meanwhile");
    }

    private async Task<T> CallAsync<T>(
        Func<KV.KVClient, CallOptions, AsyncUnaryCall<T>> call, CancellationToken cancellationToken)
    {
        // Calls are rare, and a new channel has no pause to wait out after the core has restarted.
        using var channel = DriverSocketChannel.Open(session.CoreSocket);
        try
        {
            return await call(
                new KV.KVClient(channel),
                new CallOptions(deadline: DateTime.UtcNow + Timeout, cancellationToken: cancellationToken));
        }
        catch (RpcException e)
        {
            cancellationToken.ThrowIfCancellationRequested();
            throw new IOException($"the cluster's store does not answer ({e.StatusCode}: {e.Status.Detail})", e);
        }
    }
}
