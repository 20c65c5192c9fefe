using System.Runtime.CompilerServices;
using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Api.Calls;
using Microkernel.Kernel.State;
using Microkernel.Model.History;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>Serves the status of the cluster.</summary>
internal sealed class ClusterServiceImpl(
    StatusBuilder status, StatusFeed feed, ClusterTracker tracker, TimeProvider time)
    : ClusterService.ClusterServiceBase
{
    /// <summary>A leader that leaves hands over within this time, during which no node has a quorum.</summary>
    private static readonly TimeSpan Handover = TimeSpan.FromSeconds(1);

    /// <summary>One copy of a status serves all watchers.</summary>
    private static readonly ConditionalWeakTable<GetStatusResponse, GetStatusResponse> Withheld = [];

    public override async Task<GetStatusResponse> GetStatus(GetStatusRequest request, ServerCallContext context)
    {
        var now = await status.BuildAsync();
        while (now.QuorumLost is { } lost && (now.Time - lost).ToTimeSpan().Duration() < Handover
            && tracker.Current.OfKind(V1.Object.SpecOneofCase.Node).Any(node => node.Node.Leave))
        {
            await Task.Delay(Handover / 10, time, context.CancellationToken);
            now = await status.BuildAsync();
        }

        return ShownTo(context, now);
    }

    public override async Task WatchStatus(
        WatchStatusRequest request, IServerStreamWriter<WatchStatusResponse> responseStream, ServerCallContext context)
    {
        var changes = new StatusChanges();
        try
        {
            await foreach (var now in feed.FollowAsync(context.CancellationToken))
            {
                var view = StatusView.Of(ShownTo(context, now));
                await responseStream.SendAsync(changes.Next(view), context.CancellationToken);
            }
        }
        catch (OperationCanceledException) when (context.CancellationToken.IsCancellationRequested)
        {
            // The caller ended the stream.
        }
    }

    private static GetStatusResponse ShownTo(ServerCallContext context, GetStatusResponse now) =>
        Caller.Of(context).ReadsAll ? now : Withheld.GetValue(now, shared => AgentOutputs.Withhold(shared));
}
