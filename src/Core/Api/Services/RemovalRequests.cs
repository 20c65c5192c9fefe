using Etcdserverpb;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Api.Admitting;
using Microkernel.Api.Security;
using Microkernel.Api.StatusReporting;
using Microkernel.Kernel;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Services;

/// <summary>
/// On the leader, records that a node is to be removed, and waits for <see cref="NodeRemovalController"/>. The call
/// lasts until then because a caller on that node cannot read the status afterwards.
/// </summary>
internal sealed class RemovalRequests(
    ClusterTracker tracker, StateWriter writer, NodeRemoval removal, StatusBuilder status, EventRecorder events,
    Admission admission, NodeIdentity self,
    TimeProvider time)
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Checks a removal, and returns the writes that request it.</summary>
    public Task<List<RequestOp>> AdmitAsync(ClusterSnapshot snapshot, RemoveNodeRequest request, CancellationToken ct)
    {
        var node = request.Node;
        var record = new RemovalRecord
        {
            NodeId = RequestedNames.NodeOf(snapshot, node).Node.Id,
            WithReferences = request.WithReferences,
            Time = time.GetUtcNow().ToTimestamp(),
        };
        removal.CheckCanLeave(snapshot, node, NodeRemovalController.DependentsOf(snapshot, node, record));
        if (Claims.On(snapshot, node).Except(Claims.UnknownOn(snapshot, node))
            .FirstOrDefault(instance => !snapshot.IsManagedOn(instance, node)) is { } untouched)
        {
            throw CallErrors.Precondition(
                $"{untouched} is unmanaged or in maintenance on {node}, so the cluster does not stop it");
        }

        return admission.AdmitAsync(snapshot, [StateWriter.Put(StateKeys.Removal(node), record)], request.Force, ct);
    }

    public async Task<RemoveNodeResponse> RemoveAsync(RemoveNodeRequest request, CancellationToken ct)
    {
        var snapshot = tracker.Current;
        var node = request.Node;
        var writes = await AdmitAsync(snapshot, request, ct);
        if (node == self.Node)
        {
            await removal.HandOverAsync(node, ct);
        }

        var (earlier, revision) = snapshot.Removals.GetValueOrDefault(node);
        if (earlier is not { Begun: true })
        {
            var written = await writer.TryAsync(
                [StateWriter.AtRevision(StateKeys.Removal(node), revision)],
                writes, ct)
                ?? throw CallErrors.Unavailable($"the removal of {node} has just changed: try again");
            await tracker.WaitForAsync(written, ct);
            events.Record(EventFactory.About(
                "Node", node, "RemovalRequested", Severity.Info, $"{node} is to be taken out of the cluster"));
        }
        await WaitAsync(node, RequestedNames.NodeOf(snapshot, node).Node.Id, ct);
        return new RemoveNodeResponse();
    }

    /// <summary>
    /// Ends with the change itself: the connection of the node that passed the call on is soon closed, if it is the one
    /// that goes.
    /// </summary>
    /// <exception cref="RpcException">ABORTED: it does not advance, or was cancelled.</exception>
    private async Task WaitAsync(string node, uint id, CancellationToken ct)
    {
        var changed = new Signal();
        tracker.Changed += changed.Set;
        try
        {
            for (var looked = time.GetTimestamp(); ; await changed.WaitAsync(LookInterval, time, ct))
            {
                var snapshot = tracker.Current;
                if (snapshot.Find(Object.SpecOneofCase.Node, node)?.Node.Id != id)
                {
                    return;
                }

                if (!snapshot.Removals.ContainsKey(node))
                {
                    throw CallErrors.Aborted($"the removal of {node} was cancelled");
                }

                if (time.GetElapsedTime(looked) < LookInterval)
                {
                    continue;
                }

                if (status.Build().Pending.FirstOrDefault(one => one.Kind == PendingKind.Removal
                    && one.About.Name == node) is { Obstacle.Length: > 0 } stuck)
                {
                    throw CallErrors.Aborted($"{node} is not taken out yet: {stuck.Obstacle}");
                }

                looked = time.GetTimestamp();
            }
        }
        finally
        {
            tracker.Changed -= changed.Set;
        }
    }
}
