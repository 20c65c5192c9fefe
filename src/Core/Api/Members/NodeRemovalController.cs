using Grpc.Core;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Node.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Members;

/// <summary>
/// On the leader, removes the nodes that are marked for removal as soon as they run nothing. Each step starts from the
/// store, so the next leader continues.
/// </summary>
internal sealed class NodeRemovalController(
    LeaderWriter writer, LeaderToken term, NodeRemoval removal, KernelContext kernel, TimeProvider time) : Controller
{
    /// <summary>A removal that was refused is tried again after this; each try writes twice.</summary>
    private static readonly TimeSpan RefusedInterval = TimeSpan.FromSeconds(5);

    /// <summary>The objects that are deleted with a node.</summary>
    public static IReadOnlyList<Object> DependentsOf(ClusterSnapshot snapshot, string node, RemovalRecord record) =>
        record.WithReferences ? NodeReferences.Of(node, [.. snapshot.Objects.Values]).Dependents : [];

    public override void Watch(Triggers on) => on.While(now => !now.Removals.IsEmpty);

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        foreach (var (node, (record, _)) in snapshot.Removals)
        {
            // The node has left by itself, or its name has been given to another.
            if (snapshot.Find(Object.SpecOneofCase.Node, node)?.Node.Id != record.NodeId)
            {
                await writer.CommitAndWaitAsync(IfUnchanged(snapshot, node).Delete(Tables.Removals, node), ct);
            }
            else if (!Claims.On(snapshot, node).Any())
            {
                await RemoveAsync(snapshot, node, record, ct);
            }
        }
        return null;
    }

    /// <summary>Somebody may cancel or repeat the request at any time.</summary>
    private static Transaction IfUnchanged(ClusterSnapshot snapshot, string node) =>
        new Transaction().IfUnchanged(Tables.Removals, node, snapshot);

    private async Task RemoveAsync(ClusterSnapshot snapshot, string node, RemovalRecord record, CancellationToken ct)
    {
        // The write also proves that this node still leads, before Raft's members are changed.
        var beginning = IfUnchanged(snapshot, node).Put(Tables.Removals, node, new(record) { Begun = true });
        if (await writer.CommitAndWaitAsync(beginning, ct) is not { } begun)
        {
            return;
        }
        try
        {
            await kernel.OffloadAsync(() => removal.LeaveAsync(node, DependentsOf(begun, node, record), ct, term));
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.FailedPrecondition)
        {
            var refused = new RemovalRecord(record) { Begun = false, Obstacle = e.Status.Detail };
            await writer.CommitAsync(IfUnchanged(begun, node).Put(Tables.Removals, node, refused), ct);
            await Task.Delay(RefusedInterval, time, ct);
        }
    }
}
