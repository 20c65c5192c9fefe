using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Microkernel.Driver;
using Mvccpb;

namespace Microkernel.EtcdGateway;

/// <summary>
/// Holds a prefix back after the store has gone back in time (ADR 0044), until an administrator names the leader.
/// Patroni promotes the member that it finds in the leader key, however old that member's data is.
/// </summary>
/// <remarks>A mark outside of the prefix names the history to which its keys belong.</remarks>
internal sealed class PrefixHistory(GatewaySettings settings, ChannelBase core)
{
    private static readonly ByteString History = ByteString.CopyFromUtf8("/microkernel/history");

    /// <summary>Patroni's keys that have no lease, and say who may be promoted.</summary>
    private static readonly string[] ElectionKeys = ["sync", "failsafe", "failover"];

    private readonly KeyScope _scope = new(settings.Prefix);
    private readonly KV.KVClient _store = new(core);
    private readonly ByteString _mark = ByteString.CopyFromUtf8($"/drivers/etcd/history{settings.Prefix}");

    /// <exception cref="RpcException">The store does not answer.</exception>
    public async Task<bool> IsHeldAsync(CallOptions options)
    {
        var history = await ReadAsync(History, options);
        var mark = await ReadAsync(_mark, options);
        if (mark.ModRevision > 0)
        {
            return mark.Value != history.Value;
        }

        // The prefix is new, or was served by a version that left no mark.
        var keys = await ListAsync(options);
        if (keys.Count > 0 && keys.All(pair => pair.ModRevision < history.ModRevision))
        {
            return true;
        }

        await MarkAsync(history, mark, [], options);
        return false;
    }

    /// <summary>Deletes what the keys said about the present, and has the prefix served again.</summary>
    /// <param name="leader">The member with the newest data; empty for clients that elect none.</param>
    /// <param name="options">Limits the calls.</param>
    /// <exception cref="ResourceActionException">It is refused.</exception>
    public async Task ResumeAsync(string leader, CallOptions options)
    {
        var keys = await ListAsync(options);
        var history = await ReadAsync(History, options);
        var mark = await ReadAsync(_mark, options);
        var leaderKey = ByteString.CopyFromUtf8(settings.LeaderKeyOrDefault);
        var awaitsLeader = keys.Any(pair => pair.Key == leaderKey && pair.ModRevision == mark.ModRevision);
        if (!awaitsLeader && !await IsHeldAsync(options))
        {
            throw new ResourceActionException($"{settings.Prefix} is already being served, and was left as it is");
        }

        var isPatroni = keys.Any(pair => pair.Key == BesideLeader("initialize"));
        if (leader.Length == 0 && (isPatroni || settings.LeaderKey is not null))
        {
            throw new ResourceActionException("name the member that has the newest data with --leader");
        }

        var outdated = keys.Where(pair => pair.Lease != 0).Select(pair => pair.Key)
            .Union(isPatroni ? ElectionKeys.Select(BesideLeader) : []);
        var changes = outdated.ToDictionary(key => key, Delete);
        if (leader.Length > 0)
        {
            // Without a lease the key waits for that member, so that no other one wins a race for it.
            changes[leaderKey] = Put(leaderKey, ByteString.CopyFromUtf8(leader));
        }

        if (!await MarkAsync(history, mark, changes.Values, options, keys.Where(pair => pair.Key == leaderKey)))
        {
            throw new ResourceActionException($"{settings.Prefix} was changed meanwhile; try again");
        }
    }

    private static RequestOp Put(ByteString key, ByteString value) =>
        new() { RequestPut = new() { Key = key, Value = value } };

    private static RequestOp Delete(ByteString key) => new() { RequestDeleteRange = new() { Key = key } };

    private ByteString BesideLeader(string name) => ByteString.CopyFromUtf8(settings.Folder + name);

    private async Task<bool> MarkAsync(
        KeyValue history, KeyValue mark, IEnumerable<RequestOp> changes, CallOptions options,
        params IEnumerable<KeyValue> unchanged)
    {
        var request = new TxnRequest
        {
            Compare = { unchanged.Prepend(mark).Select(CoreLink.Unchanged) },
            Success = { changes, Put(_mark, history.Value) },
        };
        return (await _store.TxnAsync(request, options)).Succeeded;
    }

    /// <summary>A key that does not exist has the revision 0.</summary>
    private async Task<KeyValue> ReadAsync(ByteString key, CallOptions options) =>
        (await _store.RangeAsync(new() { Key = key, Serializable = true }, options)).Kvs.FirstOrDefault()
            ?? new KeyValue { Key = key };

    private async Task<IReadOnlyList<KeyValue>> ListAsync(CallOptions options) =>
        (await _store.RangeAsync(new() { Key = _scope.First, RangeEnd = _scope.End, KeysOnly = true }, options)).Kvs;
}
