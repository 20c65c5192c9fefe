using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Api.Calls;
using Microkernel.Api.Objects;
using Microkernel.Api.Security;
using Microkernel.Kernel;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;
using Shutdown = Microkernel.Node.V1.Shutdown;

namespace Microkernel.Api.Operations;

/// <summary>
/// Records requests for nodes to leave and rejoin. A host that shuts down or boots cannot wait for a quorum: its own
/// request is kept locally, and recorded when there is one.
/// </summary>
internal sealed class LeaveRequests(
    StateWriter writer, ObjectWriter objects, IQuorum quorum, PendingLeave pendingLeave, AuditTrail trail,
    ClusterTracker tracker, EventRecorder events, NodeIdentity self, KernelContext kernel, GracefulLeave departure,
    TimeProvider time, TwoNodeTakeover? takeover = null) : Controller
{
    private static readonly TimeSpan ReportTimeout = TimeSpan.FromSeconds(2);

    /// <summary>Has some nodes leave, or join, in one transaction.</summary>
    /// <exception cref="RpcException">UNAVAILABLE: there is no quorum, and it cannot wait for one.</exception>
    public async Task<ApplyResponse?> SetAsync(
        IReadOnlyList<Object> nodes, bool leave, bool force, string previewDigest, ServerCallContext context)
    {
        var isOwn = nodes is [var only] && only.Name() == self.Node;
        if (isOwn)
        {
            await KeepAsync(null);
        }

        // A kept request ends with the core. A node that is known to have left is refused, so its host asks again.
        var isDraining = tracker.Current.HasReportOf(self) && !tracker.Current.Reports[self.Node].Left;
        // A preview cannot vouch for what happens at some later time.
        var mayWait = isOwn && previewDigest.Length == 0 && (leave || !nodes[0].Node.Leave || isDraining);
        if (mayWait && !quorum.HasQuorum)
        {
            await KeepAsync(leave);
            return null;
        }
        if (!quorum.HasQuorum && nodes.All(node => node.Node.Leave == leave))
        {
            return null;
        }

        try
        {
            var audit = trail.Begin(
                context, nodes is [var one] ? one.Title() : "all nodes", leave ? "leave" : "rejoin");
            var written = await WriteAsync(
                [.. nodes.Select(node => node.Name())], leave, force, previewDigest, audit, context.CancellationToken);
            if (written is not null)
            {
                AuditInterceptor.MarkWritten(context);
            }

            return written;
        }
        catch (RpcException e) when (mayWait && e.StatusCode == StatusCode.Unavailable)
        {
            await KeepAsync(leave);
            return null;
        }
        catch (RpcException e) when (!leave && takeover is not null && e.StatusCode == StatusCode.Unavailable)
        {
            await kernel.InvokeAsync(takeover.RequireVote);
            throw;
        }
    }

    /// <summary>Returns a node as its leave or its return declares it.</summary>
    public static Object Switched(ClusterSnapshot snapshot, Object node, bool leave)
    {
        var endsStandby = !leave && StoredJobs.HasLeftInStandby(snapshot, node);
        return new Object(node) { Node = { Leave = leave, Standby = node.Node.Standby && !endsStandby } };
    }

    /// <summary>Tells the other nodes how this host is about to go, if there is a quorum.</summary>
    public async Task AnnounceAsync(Shutdown shutdown, CancellationToken ct)
    {
        await kernel.InvokeAsync(() => departure.Announce(shutdown));
        using var timeout = new CancellationTokenSource(ReportTimeout, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
        await tracker.WaitUntilAsync(
            now => !quorum.HasQuorum || now.Reports.GetValueOrDefault(self.Node)?.Shutdown == shutdown, limit.Token)
            .Ended();
    }

    public override void Watch(Triggers on)
    {
        on.Quorum();
        pendingLeave.Changed += Wake;
    }

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        if (pendingLeave.Leaves is { } leave && quorum.HasQuorum)
        {
            await kernel.OffloadAsync(() => WriteAsync([self.Node], leave, force: true, "", audit: null, ct));
            pendingLeave.Recorded(leave);
        }
        return null;
    }

    private async Task KeepAsync(bool? leave) => await kernel.InvokeAsync(() => pendingLeave.Leaves = leave);

    /// <summary>Returns null if nothing was to be changed.</summary>
    private async Task<ApplyResponse?> WriteAsync(
        IReadOnlyList<string> names, bool leave, bool force, string previewDigest, AuditRecord? audit,
        CancellationToken ct)
    {
        // After a boot this node may not have applied its own leaving yet.
        var snapshot = await writer.ReadBarrierAsync(ct);
        if (!leave && names is [var only] && FencingHold.RestsOnLeave(snapshot, only))
        {
            throw CallErrors.Unavailable($"{only} has not returned from its shutdown yet");
        }

        List<Object> changed =
        [
            .. from node in snapshot.OfKind(Object.SpecOneofCase.Node)
               where names.Contains(node.Name())
               let next = Switched(snapshot, node, leave)
               where !next.Equals(node)
               select next,
        ];
        if (changed.Count == 0)
        {
            return null;
        }

        var written = await objects.ApplyAsync(
            new() { Objects = { changed }, Force = force, PreviewDigest = previewDigest }, audit, ct);
        foreach (var name in changed.Select(node => node.Name()))
        {
            events.Record(EventFactory.About("Node", name, "LeaveChanged", Severity.Info,
                leave ? $"{name} is to leave the cluster" : $"{name} is to join again"));
        }

        return written;
    }
}
