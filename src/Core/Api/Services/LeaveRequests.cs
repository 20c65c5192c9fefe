using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Kernel;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Services;

/// <summary>
/// Records requests for nodes to leave and rejoin. A host that shuts down or boots cannot wait for a quorum: its own
/// request is kept locally, and recorded when there is one.
/// </summary>
internal sealed partial class LeaveRequests(
    ClusterTracker tracker, StateWriter writer, ObjectWriter objects, IQuorum quorum, PendingLeave pendingLeave,
    AuditTrail trail,
    EventRecorder events, NodeIdentity self, TimeProvider time, ILogger<LeaveRequests> logger)
    : RetryingService(time, RetryInterval)
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(200);

    private readonly Signal _signal = new();

    /// <summary>Has some nodes leave, or join, in one transaction.</summary>
    /// <exception cref="RpcException">UNAVAILABLE: there is no quorum, and it cannot wait for one.</exception>
    public async Task SetAsync(IReadOnlyList<Object> nodes, bool leave, bool force, ServerCallContext context)
    {
        var isOwn = nodes is [var only] && only.Name() == self.Node;
        if (isOwn)
        {
            pendingLeave.Leaves = null;
        }

        // A wish ends with the core. A node that is known to have left is refused, so that its host asks again.
        var mayWait = isOwn && (leave || !nodes[0].Node.Leave);
        if (mayWait && !quorum.HasQuorum)
        {
            pendingLeave.Leaves = leave;
            return;
        }
        if (!quorum.HasQuorum && nodes.All(node => node.Node.Leave == leave))
        {
            return;
        }

        try
        {
            var audit = trail.Begin(
                context, nodes is [var one] ? one.Title() : "all nodes", leave ? "leave" : "rejoin");
            if (await WriteAsync(
                [.. nodes.Select(node => node.Name())], leave, force, audit, context.CancellationToken))
            {
                AuditInterceptor.MarkWritten(context);
            }
        }
        catch (RpcException e) when (mayWait && e.StatusCode == StatusCode.Unavailable)
        {
            pendingLeave.Leaves = leave;
        }
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        pendingLeave.Changed += _signal.Set;
        quorum.Changed += _signal.Set;
        return base.ExecuteAsync(stoppingToken);
    }

    protected override async Task TurnAsync(CancellationToken ct)
    {
        if (pendingLeave.Leaves is { } leave && quorum.HasQuorum)
        {
            await WriteAsync([self.Node], leave, force: true, audit: null, ct);
            pendingLeave.Recorded(leave);
        }
        await _signal.WaitAsync(Timeout.InfiniteTimeSpan, Time, ct);
    }

    protected override void Report(Exception failure) => LogUnwritten(logger, failure.Message);

    /// <summary>Answers whether anything was to be changed.</summary>
    private async Task<bool> WriteAsync(
        IReadOnlyList<string> names, bool leave, bool force, AuditRecord? audit, CancellationToken ct)
    {
        // After a boot this node may not have applied its own leaving yet.
        var snapshot = await tracker.WaitForAsync(await writer.TryAsync([], [], ct) ?? 0, ct);
        var changed = snapshot.OfKind(Object.SpecOneofCase.Node)
            .Where(node => names.Contains(node.Name()) && node.Node.Leave != leave).Select(node => node.Clone())
            .ToList();
        if (changed.Count == 0)
        {
            return false;
        }

        changed.ForEach(node => node.Node.Leave = leave);
        await objects.ApplyAsync(new() { Objects = { changed }, Force = force }, audit, ct);
        foreach (var name in changed.Select(node => node.Name()))
        {
            events.Record(EventFactory.About("Node", name, "LeaveChanged", Severity.Info,
                leave ? $"{name} is to leave the cluster" : $"{name} is to join again"));
        }

        return true;
    }

    [LoggerMessage(
        1650, LogLevel.Debug, "Whether this node leaves is not recorded yet: {Reason}", EventName = "LeaveWaits")]
    private static partial void LogUnwritten(ILogger logger, string reason);
}
