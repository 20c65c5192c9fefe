using System.Text.Json.Nodes;
using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Driver;
using Mvccpb;

namespace Microkernel.EtcdGateway.Patroni;

/// <summary>Carries out an operator's commands for a database by changing its keys.</summary>
/// <param name="settings">The gateway.</param>
/// <param name="core">Its store.</param>
/// <param name="now">The keys. A change fails if the leader key has changed since.</param>
internal sealed class DatabaseCommands(GatewaySettings settings, CoreLink core, Election now)
{
    public const string Restart = "restart", AcceptLoss = "admin-accept-loss";
    public const string Reset = "admin-reset", Forget = "admin-forget";

    private const int IdLengthMax = 64;

    /// <summary>Which copy leads, and which data the database has.</summary>
    private static readonly string[] OfData =
        ["initialize", "sync", "failsafe", "failover", "status", "history", "marks/", "stops/", PatroniKeys.Copies];

    /// <exception cref="ResourceActionException">It is refused.</exception>
    public async Task RunAsync(ResourceOperation order, CancellationToken ct)
    {
        var command = order.Meta["command"];
        if (now.IsHeld && command != Forget)
        {
            throw new ResourceActionException("it waits for 'mkctl gateway resume'");
        }

        var changes = command switch
        {
            Restart => RequestRestart(order.Node, order.Meta.GetValueOrDefault("id", "")),
            AcceptLoss => Promote(order.Node),
            Reset => WhileStopped(
                [.. OfData.Select(Delete), Put("leader", PatroniKeys.Undecided), Put("reset", "true")]),
            _ => WhileStopped([Delete("")]),
        };
        var leader = now.Leader ?? new KeyValue { Key = ByteString.CopyFromUtf8(settings.LeaderKeyOrDefault) };
        var request = new TxnRequest { Compare = { CoreLink.Unchanged(leader) }, Success = { changes } };
        if (!(await new KV.KVClient(core.Channel).TxnAsync(request, core.OptionsOf(ct))).Succeeded)
        {
            throw new ResourceActionException("the primary has just changed, so nothing was done");
        }
    }

    /// <summary>Returns why a member must not be promoted at the cost of acknowledged writes; or null.</summary>
    public static string? AgainstLoss(PatroniKeys keys, string node) =>
        keys.Leader is { } leader ? $"{leader} is the primary, so no loss has to be accepted"
        : keys.IsPaused ? "Patroni is paused"
        : keys.CompleteCopies.FirstOrDefault(one => one != node && keys.MayServe(one)) is { } better
            ? $"{better} is back and has every acknowledged write"
        : keys.StateOf(node) != "running" ? $"PostgreSQL is not running on {node}, so it cannot be promoted"
        : !keys.MayFailOver(node) ? $"the tags of {node} in Patroni rule out a failover"
        : null;

    /// <summary>Returns why a member cannot take its turn in a restart; or null.</summary>
    public static string? AgainstRestart(PatroniKeys keys, string node) =>
        keys.IsPaused ? "Patroni is paused, so it cannot switch over: end that with 'patronictl resume'"
        : keys.LastRestartOf(node).Length == 0 ? $"Patroni or its keeper is not running on {node}"
        : null;

    private RequestOp[] RequestRestart(string node, string id)
    {
        if (id.Length is 0 or > IdLengthMax || !id.All(char.IsAsciiLetterOrDigit))
        {
            throw new ResourceActionException($"id: got \"{id}\", expected 1 to {IdLengthMax} letters and digits");
        }

        return AgainstRestart(now.Patroni, node) is { } refusal
            ? throw new ResourceActionException(refusal)
            : [Put(PatroniKeys.Restarts + node, id, now.LeaseOf(node))];
    }

    /// <summary>Without the name of a leader, Patroni accepts a candidate that is no synchronous standby.</summary>
    private RequestOp[] Promote(string node) =>
        AgainstLoss(now.Patroni, node) is { } refusal ? throw new ResourceActionException(refusal)
        : now.Patroni.IsUndecided
            ? [Put("sync", new JsonObject { ["leader"] = node }.ToJsonString()), Put("leader", node)]
            : [Put("failover", new JsonObject { ["member"] = node }.ToJsonString(), now.LeaseOf(node))];

    private RequestOp[] WhileStopped(RequestOp[] changes) => now.Leader is { Lease: not 0 } && !now.IsHeld
        ? throw new ResourceActionException($"{now.Patroni.Leader} is still the primary")
        : changes;

    private RequestOp Put(string name, string value, long lease = 0) => new()
    {
        RequestPut = new()
        {
            Key = ByteString.CopyFromUtf8(settings.Folder + name),
            Value = ByteString.CopyFromUtf8(value),
            Lease = lease,
        },
    };

    private RequestOp Delete(string name)
    {
        var key = settings.Folder + name;
        var end = key.EndsWith('/') ? key[..^1] + '0' : "";
        return new()
        {
            RequestDeleteRange = new() { Key = ByteString.CopyFromUtf8(key), RangeEnd = ByteString.CopyFromUtf8(end) },
        };
    }
}
