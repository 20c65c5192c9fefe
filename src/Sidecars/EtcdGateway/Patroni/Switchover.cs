using System.Text.Json.Nodes;
using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Mvccpb;

namespace Microkernel.EtcdGateway.Patroni;

/// <summary>Asks Patroni for another primary as patronictl does, by its key "failover". Patroni decides.</summary>
internal sealed class Switchover(GatewaySettings settings, CoreLink core, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private readonly ByteString _key = ByteString.CopyFromUtf8(settings.Folder + "failover");
    private KeyValue? _former;
    private long _requested;

    /// <summary>If set, there is nothing to do unless this member leads at first.</summary>
    public string? From { get; init; }

    /// <summary>Waits until the candidate leads, or Patroni has elected another member.</summary>
    /// <param name="candidate">The member that is to lead.</param>
    /// <param name="mayAsk">Whether a leader is there to be asked; if not, Patroni's failover is awaited.</param>
    /// <param name="patience">After this, the request is withdrawn.</param>
    /// <param name="ct">Ends the wait.</param>
    /// <returns>Why neither has happened; or null.</returns>
    public async Task<string?> RunAsync(
        string candidate, Predicate<string> mayAsk, TimeSpan patience, CancellationToken ct)
    {
        for (var began = time.GetTimestamp(); time.GetElapsedTime(began) < patience;)
        {
            try
            {
                var now = await Election.ReadAsync(settings, core, ct);
                _former ??= now.Leader ?? new KeyValue();
                var isDecided = now.Leader is not null && now.Leader.ModRevision != _former.ModRevision;
                var isMoot = now.IsHeld || !now.Patroni.Exist
                    || (From is not null && _former.Value.ToStringUtf8() != From);
                if (isMoot || now.Patroni.Leader == candidate || isDecided)
                {
                    return null;
                }

                if (now.Patroni.Leader is { } leader && mayAsk(leader)
                    && await AskAsync(now, candidate, ct) is { } refusal)
                {
                    return refusal;
                }
            }
            catch (RpcException) when (!ct.IsCancellationRequested)
            {
                // The store pauses while its leader changes.
            }

            await Task.Delay(Interval, time, ct);
        }

        await WithdrawAsync(ct);
        return $"Patroni has not made {candidate} the primary within {patience.TotalSeconds:0} s";
    }

    private async Task<string?> AskAsync(Election now, string candidate, CancellationToken ct)
    {
        var leader = now.Patroni.Leader;
        if (_requested > 0)
        {
            return now.Revision >= _requested && now.Patroni.Candidate != candidate
                ? $"Patroni on {leader} has refused to switch over to {candidate}; its log says why"
                : null;
        }

        // With the leader's name, Patroni insists on a synchronous standby. With its lease, the request ends with it.
        var wish = new JsonObject { ["leader"] = leader, ["member"] = candidate }.ToJsonString();
        var put = new PutRequest { Key = _key, Value = ByteString.CopyFromUtf8(wish), Lease = now.Leader!.Lease };
        _requested = await core.ChangeAsync(now.Leader, new() { RequestPut = put }, ct);
        return null;
    }

    private async Task WithdrawAsync(CancellationToken ct)
    {
        try
        {
            var own = new KeyValue { Key = _key, ModRevision = _requested };
            await core.ChangeAsync(own, new() { RequestDeleteRange = new() { Key = _key } }, ct);
        }
        catch (RpcException)
        {
            // If Patroni still carries it out, the role follows.
        }
    }
}
