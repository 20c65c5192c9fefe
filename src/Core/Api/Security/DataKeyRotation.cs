using Etcdserverpb;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Kernel;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Heartbeat;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.Security.Sealing;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Security;

/// <summary>
/// On the leader, rotates the data key: every node has the new one on its disk before anything is encrypted with it.
/// The old one stays until the next rotation, for values that are being encrypted at that moment.
/// </summary>
internal sealed class DataKeyRotation(
    ClusterTracker tracker, StateWriter writer, SecretVault vault, CertificateAuthorityStore authority,
    DataKeyRing ring,
    DataKeyHolder holder, MemberDirectory members, INodeClients nodes, NodeIdentity self)
{
    private const int KeptKeys = 2;
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(5);

    public async Task<RotateDataKeyResponse> RotateAsync(CancellationToken ct)
    {
        if (!ring.CanSeal)
        {
            throw CallErrors.Precondition($"{self.Node} has no data key: nothing is encrypted in this cluster");
        }

        var keys = ring.Keys.Prepend(Microkernel.Security.Sealing.DataKey.Create(ring.NewestId + 1))
            .Take(KeptKeys).ToList();
        // First everybody is asked, so that a node that is away stops it before anything has changed.
        foreach (var member in Others())
        {
            await AskAsync(member.Name, ring.Keys, ct);
        }

        foreach (var member in Others())
        {
            await AskAsync(member.Name, keys, ct);
        }

        holder.Replace(keys);
        return new RotateDataKeyResponse { Id = ring.NewestId, Resealed = await ResealAsync(ct) };
    }

    /// <summary>Seals with the newest key what is sealed with another one; answers how much.</summary>
    public async Task<uint> ResealAsync(CancellationToken ct)
    {
        const int TriesMax = 10;
        var all = 0u;
        for (var attempt = 0; attempt < TriesMax; attempt++)
        {
            var snapshot = tracker.Current;
            // As many as one request to the store has room for; the rest has its turn next.
            var changes = Batching.Of(Changes(snapshot), int.MaxValue, change => change).FirstOrDefault() ?? [];
            if (changes.Count == 0)
            {
                return all;
            }

            var count = (uint)changes.Count;
            changes.Add(Tables.ObjectsGuard.Put(new Empty()));
            var revision = await writer.CommitAsync(
                new Transaction(changes)
                    .IfUnchanged(Tables.ObjectsGuard, snapshot)
                    .IfUnchanged(ApiTables.Authority, snapshot),
                ct);
            if (revision is { } done)
            {
                await tracker.WaitForAsync(done, ct);
                all = all + count;
                attempt = -1;
                continue;
            }
            await Task.Delay(TimeSpan.FromMilliseconds(50), ct);
        }
        throw CallErrors.Aborted("objects are changed all the time: try again");
    }

    private IEnumerable<Kernel.Configuration.ClusterMember> Others() =>
        members.All.Where(member => member.Name != self.Node);

    private async Task AskAsync(
        string node, IReadOnlyList<Microkernel.Security.Sealing.DataKey> keys, CancellationToken ct)
    {
        try
        {
            await new TrustService.TrustServiceClient(nodes.To(node)).PutDataKeysAsync(
                new PutDataKeysRequest { Keys = { TrustServiceImpl.Messages(keys) } },
                deadline: DateTime.UtcNow + CallTimeout, cancellationToken: ct);
        }
        catch (RpcException e)
        {
            throw CallErrors.Precondition($"{node} does not take the key: {e.Reason()}");
        }
    }

    private IEnumerable<RequestOp> Changes(ClusterSnapshot snapshot)
    {
        foreach (var secret in snapshot.OfKind(Object.SpecOneofCase.Secret))
        {
            var resealed = secret.Clone();
            resealed.Metadata.Revision = 0;
            if (vault.Reseal(secret.Metadata.Name, resealed.Secret))
            {
                yield return Tables.Objects.Put(ObjectCodec.Key(resealed), resealed);
            }
        }
        if (snapshot.HeartbeatKey is { } key &&
            HeartbeatKeyRotation.InOrder(key)
                .Any(material => DataKeyRing.KeyOf(material.SealedSecret.Span) != ring.NewestId))
        {
            yield return Tables.HeartbeatKey.Put(vault.Reseal(key));
        }

        if (snapshot.Authority is { } record &&
            record.Authorities.Any(stored => DataKeyRing.KeyOf(stored.SealedKey.Span) != ring.NewestId))
        {
            yield return ApiTables.Authority.Put(
                new AuthorityRecord { Authorities = { record.Authorities.Select(authority.Reseal) } });
        }
    }
}
