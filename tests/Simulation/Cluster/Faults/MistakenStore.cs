using System.Runtime.CompilerServices;
using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Api;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.Store;

namespace Simulation.Cluster.Faults;

/// <summary>The store as a core with a planted mistake reads and writes it.</summary>
internal sealed class MistakenStore(IKeyValueStore store, PlantedMistake mistake, Random random) : IKeyValueStore
{
    private readonly string? _forgotten = mistake switch
    {
        PlantedMistake.OrderForgotten => "/objects/Order/",
        PlantedMistake.ColocationForgotten => "/objects/Colocation/",
        PlantedMistake.GroupForgotten => "/objects/Group/",
        PlantedMistake.DeletionForgotten => Tables.Deletions.Prefix,
        PlantedMistake.RefreshForgotten => Tables.Refreshes.Prefix,
        PlantedMistake.MembersExpire => ApiTables.Trust.Prefix,
        _ => null,
    };

    public StoreSpace Space => store.Space;

    public async ValueTask<RangeResponse> RangeAsync(
        RangeRequest request, CancellationToken cancellationToken = default)
    {
        var response = await store.RangeAsync(request, cancellationToken);
        foreach (var pair in response.Kvs.Where(pair => IsForgotten(pair.Key)).ToList())
        {
            response.Kvs.Remove(pair);
        }

        return response;
    }

    public async IAsyncEnumerable<WatchResponse> WatchAsync(
        WatchCreateRequest request, [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        await foreach (var response in store.WatchAsync(request, cancellationToken))
        {
            var seen = response.Clone();
            foreach (var change in response.Events.Where(change => IsForgotten(change.Kv.Key)
                || IsMissed(change.Kv.Key)))
            {
                seen.Events.Remove(change);
            }

            yield return seen;
        }
    }

    public Task<TxnResponse> TxnAsync(TxnRequest request, CancellationToken cancellationToken = default)
    {
        foreach (var put in request.Success.Select(operation => operation.RequestPut).OfType<PutRequest>())
        {
            var key = put.Key.ToStringUtf8();
            if (key.StartsWith(Tables.Members.Prefix, StringComparison.Ordinal))
            {
                put.Value = Misjudge(MemberRecord.Parser.ParseFrom(put.Value)).ToByteString();
            }
            else if (key.StartsWith(Tables.Resources.Prefix, StringComparison.Ordinal))
            {
                put.Value = LeaveOut(ResourceRecord.Parser.ParseFrom(put.Value)).ToByteString();
            }
        }

        // The first declaration has many.
        if (mistake == PlantedMistake.ChangeDropped && request.Success is [{ RequestPut: { } change }, _]
            && change.Key.ToStringUtf8().Contains("/objects/Resource/", StringComparison.Ordinal)
            && random.Next(4) == 0)
        {
            request.Success.RemoveAt(0);
        }

        return store.TxnAsync(request, cancellationToken);
    }

    public Task<PutResponse> PutAsync(PutRequest request, CancellationToken cancellationToken = default)
    {
        if (mistake == PlantedMistake.RenewalsExpire
            && request.Key.ToStringUtf8().StartsWith(ApiTables.Trust.Prefix, StringComparison.Ordinal))
        {
            request.Value = new TrustRecord(TrustRecord.Parser.ParseFrom(request.Value)) { NotBefore = null }
                .ToByteString();
        }

        return store.PutAsync(request, cancellationToken);
    }

    public Task<DeleteRangeResponse> DeleteRangeAsync(
        DeleteRangeRequest request, CancellationToken cancellationToken = default) =>
        store.DeleteRangeAsync(request, cancellationToken);

    public Task<CompactionResponse> CompactAsync(
        CompactionRequest request, CancellationToken cancellationToken = default) =>
        store.CompactAsync(request, cancellationToken);

    public Task<LeaseGrantResponse> LeaseGrantAsync(
        LeaseGrantRequest request, CancellationToken cancellationToken = default) =>
        store.LeaseGrantAsync(request, cancellationToken);

    public Task<LeaseRevokeResponse> LeaseRevokeAsync(
        LeaseRevokeRequest request, CancellationToken cancellationToken = default) =>
        store.LeaseRevokeAsync(request, cancellationToken);

    public Task<LeaseKeepAliveResponse> LeaseKeepAliveAsync(
        LeaseKeepAliveRequest request, CancellationToken cancellationToken = default) =>
        store.LeaseKeepAliveAsync(request, cancellationToken);

    public Task<LeaseTimeToLiveResponse> LeaseTimeToLiveAsync(
        LeaseTimeToLiveRequest request, CancellationToken cancellationToken = default) =>
        store.LeaseTimeToLiveAsync(request, cancellationToken);

    public Task<LeaseLeasesResponse> LeaseLeasesAsync(
        LeaseLeasesRequest request, CancellationToken cancellationToken = default) =>
        store.LeaseLeasesAsync(request, cancellationToken);

    private MemberRecord Misjudge(MemberRecord record)
    {
        if (record.State == MemberState.Unclean && mistake == PlantedMistake.SilenceIsDeath)
        {
            (record.State, record.Proof) =
                (MemberState.Offline, new FenceProof { Device = "silence", Time = record.Since });
        }
        else if (record.State == MemberState.Unclean && mistake == PlantedMistake.HeardIsWell
            && record.Reason.Contains("core", StringComparison.Ordinal))
        {
            record.State = MemberState.Online;
        }

        return record;
    }

    private ResourceRecord LeaveOut(ResourceRecord record)
    {
        switch (mistake)
        {
            case PlantedMistake.StopNotRecorded when record.Pending is PendingOrder.Stop or PendingOrder.Demote:
                (record.Pending, record.Unfinished) = (PendingOrder.Unspecified, null);
                break;
            case PlantedMistake.UnfinishedForgotten:
                record.Unfinished = null;
                break;
            case PlantedMistake.DefinitionForgotten:
                record.Agent = "";
                break;
            case PlantedMistake.DeletionForgotten:
                record.DependsOn.Clear();
                break;
        }

        return record;
    }

    private bool IsForgotten(ByteString key) =>
        _forgotten is not null && key.ToStringUtf8().Contains(_forgotten, StringComparison.Ordinal);

    private bool IsMissed(ByteString key) => mistake == PlantedMistake.ChangesMissed && random.Next(4) == 0
        && key.ToStringUtf8().Contains("/resources/", StringComparison.Ordinal);
}
