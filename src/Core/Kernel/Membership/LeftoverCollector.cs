using Etcdserverpb;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// On the leader, deletes the rows about what is no longer declared. The tables then follow the size of the objects,
/// however many names come and go.
/// </summary>
internal sealed class LeftoverCollector(LeaderWriter writer, TimeProvider time) : Controller
{
    /// <summary>Forgetting renames aborts the actions that are on their way, so it is done seldom.</summary>
    public const int RenamesMax = 32;

    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    /// <summary>A term may begin with a failover, which needs the store.</summary>
    private readonly TimeSpan _firstPass = time.Uptime() + Interval;

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        if (time.Uptime() < _firstPass)
        {
            return _firstPass - time.Uptime();
        }

        foreach (var batch in Of(snapshot).Chunk(Transaction.BatchMax))
        {
            var deletions = new Transaction(batch.Select(row => row.Deletion))
                .IfUnchanged(Tables.ObjectsGuard, snapshot).If(batch.Select(row => row.IsUnchanged));
            await writer.CommitAsync(deletions, ct);
        }

        var renames = snapshot.RowsOf(Tables.Renames).Keys.Where(name => name != Tables.AnyRename).ToList();
        foreach (var batch in renames.Count > RenamesMax ? renames.Chunk(Transaction.BatchMax) : [])
        {
            await writer.WriteAsync(
                [.. batch.Select(Tables.Renames.Delete), Tables.Renames.Put(Tables.AnyRename, new Empty())], ct);
        }

        return Interval;
    }

    private static IEnumerable<(Compare IsUnchanged, RequestOp Deletion)> Of(ClusterSnapshot snapshot)
    {
        var stored = snapshot.StoredResources;
        return
        [
            .. Rows(Tables.Resources, stored.Keys.Where(at =>
                stored.HasOwnKey(at) && IsOfDeleted(at.Resource) && !Claims.IsMade(stored[at]))),
            .. Rows(Tables.Refreshes, snapshot.Refreshes.Keys.Where(scope =>
                (scope.Resource.Length > 0 && snapshot.DeclarationOf(scope.Resource) is null)
                || (scope.Node.Length > 0 && snapshot.Find(Kind.Node, scope.Node) is null))),
            .. Rows(Tables.DeviceChecks,
                snapshot.DeviceChecks.Keys.Where(device => snapshot.Find(Kind.FenceDevice, device) is null)),
        ];

        bool IsOfDeleted(string instance) => snapshot.Renamed.IsLeftOver(instance)
            || snapshot.DeclarationOf(snapshot.Renamed.NameOf(instance)) is null;

        IEnumerable<(Compare, RequestOp)> Rows<TKey, TRecord>(Table<TKey, TRecord> table, IEnumerable<TKey> keys)
            where TKey : notnull
            where TRecord : class, Google.Protobuf.IMessage<TRecord> =>
            keys.Select(key => (table.NotAfter(key, snapshot.Revision), table.Delete(key)));
    }
}
