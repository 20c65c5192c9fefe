using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;

namespace Microkernel.Driver;

/// <summary>One key of a driver in the cluster's store. An empty text stands for a key that is not there.</summary>
/// <param name="session">Knows this node's core.</param>
/// <param name="name">The driver's name, a slash, and the rest of the key.</param>
public sealed class StoredText(IDriverSession session, string name)
{
    private readonly ByteString _key = ByteString.CopyFromUtf8($"/drivers/{name}");

    public Task<string> ReadAsync(CancellationToken deadline) => ChangeAsync(text => text, deadline);

    public Task WriteAsync(string text, CancellationToken deadline) => ChangeAsync(_ => text, deadline);

    /// <summary>Changes it atomically, and returns the result. It waits while there is no quorum.</summary>
    public async Task<string> ChangeAsync(Func<string, string> change, CancellationToken deadline)
    {
        using var channel = DriverSocketChannel.Open(session.CoreSocket);
        var store = new KV.KVClient(channel);
        while (true)
        {
            try
            {
                var stored = (await store.RangeAsync(new() { Key = _key }, cancellationToken: deadline)).Kvs
                    .FirstOrDefault() ?? new();
                var text = change(stored.Value.ToStringUtf8());
                if (text == stored.Value.ToStringUtf8()
                    || (await store.TxnAsync(Replace(stored.ModRevision, text), cancellationToken: deadline)).Succeeded)
                {
                    return text;
                }
            }
            catch (RpcException e) when (e.StatusCode == StatusCode.Unavailable)
            {
                await Task.Delay(TimeSpan.FromSeconds(1), deadline);
            }
        }
    }

    private TxnRequest Replace(long revision, string text) => new()
    {
        Compare = { new Compare { Key = _key, Target = Compare.Types.CompareTarget.Mod, ModRevision = revision } },
        Success =
        {
            text.Length == 0
                ? new RequestOp { RequestDeleteRange = new() { Key = _key } }
                : new RequestOp { RequestPut = new() { Key = _key, Value = ByteString.CopyFromUtf8(text) } },
        },
    };
}
