using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Driver;

namespace Microkernel.EtcdGateway.Patroni;

/// <summary>Brings what the cluster declares to this node's member of a database, which sees only its keys.</summary>
internal sealed class MemberChores(string resource, string node, CoreLink core, TimeProvider time)
{
    private static readonly TimeSpan SettingsInterval = TimeSpan.FromSeconds(2);

    private long? _settingsRead;

    /// <summary>Whether the cluster may act on the member; null until a monitor has said so.</summary>
    public bool? IsManaged { get; set; }

    public ResourceProblem? Problem { get; private set; }

    /// <exception cref="Grpc.Core.RpcException">The core does not answer.</exception>
    public async Task DoAsync(Election now, CancellationToken ct)
    {
        var mark = now.KeyOf(PatroniKeys.Maintenance + node);
        if (IsManaged is { } isManaged && isManaged != mark.Value.IsEmpty)
        {
            var put = new PutRequest { Key = mark.Key, Value = ByteString.CopyFromUtf8(isManaged ? "" : "true") };
            await core.ChangeAsync(mark, new() { RequestPut = put }, ct);
        }

        if (now.Patroni.Leader != node || !now.Patroni.Has(node))
        {
            Problem = null;
        }
        else if (_settingsRead is not { } last || time.GetElapsedTime(last) >= SettingsInterval)
        {
            _settingsRead = time.GetTimestamp();
            Problem = await new DeclaredSettings(resource, core).ReconcileAsync(now, ct);
        }
    }
}
