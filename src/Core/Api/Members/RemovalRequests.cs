using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Api.Admitting;
using Microkernel.Api.Calls;
using Microkernel.Api.StatusReporting;
using Microkernel.Kernel;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Members;

/// <summary>
/// On the leader, records that a node is to be removed, and waits for <see cref="NodeRemovalController"/>. The call
/// lasts until then because a caller on that node cannot read the status afterwards.
/// </summary>
internal sealed class RemovalRequests(
    ClusterTracker tracker, StateWriter writer, NodeRemoval removal, StatusBuilder status, EventRecorder events,
    Admission admission, NodeIdentity self,
    TimeProvider time)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Checks a removal, and returns the writes that request it.</summary>
    public Task<Admitted> AdmitAsync(ClusterSnapshot snapshot, RemoveNodeRequest request, CancellationToken ct)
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

        return admission.AdmitAsync(
            snapshot, [Tables.Removals.Put(node, record)], request.Force, ct, previewDigest: request.PreviewDigest);
    }

    /// <summary>Removes a node only if it runs nothing. The request keeps a start away meanwhile.</summary>
    public Task RemoveIdleAsync(string node, CancellationToken ct)
    {
        var snapshot = tracker.Current;
        NodeRemoval.CheckIdle(snapshot, node);
        return snapshot.Find(Object.SpecOneofCase.Node, node) is null
            ? removal.LeaveAsync(node, [], ct)
            : RemoveAsync(new RemoveNodeRequest { Node = node, Force = true }, ct);
    }

    public async Task<RemoveNodeResponse> RemoveAsync(RemoveNodeRequest request, CancellationToken ct)
    {
        var snapshot = tracker.Current;
        var node = request.Node;
        var admitted = await AdmitAsync(snapshot, request, ct);
        if (node == self.Node)
        {
            await removal.HandOverAsync(node, ct);
        }

        var (earlier, revision) = snapshot.Removals.GetValueOrDefault(node);
        if (earlier is not { Begun: true })
        {
            _ = await writer.CommitAndWaitAsync(
                new Transaction(admitted.Writes).If(Tables.Removals.AtRevision(node, revision)), ct)
                ?? throw CallErrors.Unavailable($"the removal of {node} has just changed: try again");
            events.Record(EventFactory.About(
                "Node", node, "RemovalRequested", Severity.Info, $"{node} is to be taken out of the cluster"));
        }
        await WaitAsync(node, RequestedNames.NodeOf(snapshot, node).Node.Id, ct);
        return new RemoveNodeResponse { Assessment = admitted.Assessment };
    }

    /// <summary>
    /// Ends with the change itself: the connection of the node that passed the call on is soon closed, if it is the one
    /// that goes.
    /// </summary>
    /// <exception cref="RpcException">ABORTED: it does not advance, or was cancelled.</exception>
    private async Task WaitAsync(string node, uint id, CancellationToken ct)
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var ended = tracker.WaitUntilAsync(now => IsGone(now) || !now.Removals.ContainsKey(node), ending.Token);
        while (await Task.WhenAny(ended, Task.Delay(PollInterval, time, CancellationToken.None)) != ended)
        {
            if ((await status.BuildAsync()).Pending.FirstOrDefault(one => one.Kind == PendingKind.Removal
                && one.About.Name == node) is { Obstacle.Length: > 0 } stuck)
            {
                ending.Cancel();
                throw CallErrors.Aborted($"{node} is not taken out yet: {stuck.Obstacle}");
            }
        }
        if (!IsGone(await ended))
        {
            throw CallErrors.Aborted($"the removal of {node} was cancelled");
        }

        bool IsGone(ClusterSnapshot now) => now.Find(Object.SpecOneofCase.Node, node)?.Node.Id != id;
    }
}
