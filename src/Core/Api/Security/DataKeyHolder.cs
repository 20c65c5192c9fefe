using Microkernel.Api.Configuration;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Security.Sealing;

namespace Microkernel.Api.Security;

/// <summary>Keeps this node's data keys on disk and in use. It fetches a key that it has missed.</summary>
internal sealed partial class DataKeyHolder(
    DataKeyRing ring, CoreOptions options, IQuorum quorum, INodeClients nodes, KernelContext kernel, TimeProvider time,
    ILogger<DataKeyHolder> logger) : Controller
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(5);

    private readonly Lock _lock = new();

    public override TimeSpan RetryInterval => TimeSpan.FromSeconds(2);

    public override void Watch(Triggers on) => on.Quorum().Change(now => now.HeartbeatKey);

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        if (ring.CanSeal && snapshot.HeartbeatKey is { } key
            && DataKeyRing.KeyOf(key.Current.SealedSecret.Span) > ring.NewestId
            && quorum is { Leader: { Length: > 0 } leader, IsLeader: false })
        {
            var response = await new Node.V1.TrustService.TrustServiceClient(nodes.To(leader))
                .GetDataKeysAsync(new(), deadline: time.DeadlineAfter(CallTimeout), cancellationToken: ct);
            await kernel.OffloadAsync(
                () => Replace([.. response.Keys.Select(item => new DataKey(item.Id, item.Key.ToByteArray()))]));
            LogFetched(logger, ring.NewestId);
        }
        return null;
    }

    /// <summary>Replaces the keys: on disk first. Older sets than what is held are left alone.</summary>
    /// <exception cref="IOException">The disk refuses.</exception>
    public void Replace(IReadOnlyList<DataKey> keys)
    {
        lock (_lock)
        {
            if (keys.Count == 0 || keys.Max(key => key.Id) < ring.NewestId)
            {
                return;
            }

            DataKeyFile.Write(options.Pki.DataKeys, keys.OrderByDescending(key => key.Id));
            ring.Replace(keys);
        }
    }

    [LoggerMessage(2, LogLevel.Information, "Took data key {Id} from the leader", EventName = "DataKeyFetched")]
    private static partial void LogFetched(ILogger logger, uint id);
}
