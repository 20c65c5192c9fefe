using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Microkernel.Driver;
using Mvccpb;

namespace Microkernel.EtcdGateway;

/// <summary>The sidecar's own calls of this node's core. They throw <see cref="RpcException"/>.</summary>
internal sealed class CoreLink(DriverSetup setup)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private readonly Lazy<ChannelBase> _channel = new(() => DriverSocketChannel.Open(setup.Session.CoreSocket));

    public ChannelBase Channel => _channel.Value;

    public CallOptions OptionsOf(CancellationToken ct) =>
        new(deadline: (setup.Time.GetUtcNow() + Patience).UtcDateTime, cancellationToken: ct);

    /// <summary>Reads keys from this node's copy of the store, at one revision. A final slash means a folder.</summary>
    public async Task<(ResponseHeader Header, List<KeyValue> Keys)> ReadAsync(
        IEnumerable<string> keys, CancellationToken ct)
    {
        var reads = keys.Select(key => new RequestOp
        {
            RequestRange = new()
            {
                Key = ByteString.CopyFromUtf8(key),
                RangeEnd = ByteString.CopyFromUtf8(key.EndsWith('/') ? key[..^1] + '0' : ""),
                Serializable = true,
            },
        });
        var answer = await new KV.KVClient(Channel).TxnAsync(new() { Success = { reads } }, OptionsOf(ct));
        return (answer.Header, [.. answer.Responses.SelectMany(one => one.ResponseRange.Kvs)]);
    }

    /// <summary>Makes a change unless a key has changed; returns its revision, or 0.</summary>
    public async Task<long> ChangeAsync(KeyValue unchanged, RequestOp change, CancellationToken ct)
    {
        var request = new TxnRequest { Compare = { Unchanged(unchanged) }, Success = { change } };
        var answer = await new KV.KVClient(Channel).TxnAsync(request, OptionsOf(ct));
        return answer.Succeeded ? answer.Header.Revision : 0;
    }

    public static Compare Unchanged(KeyValue pair) =>
        new() { Key = pair.Key, Target = Compare.Types.CompareTarget.Mod, ModRevision = pair.ModRevision };
}
