using System.Runtime.CompilerServices;
using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Api.Calls;
using Microkernel.Model.History;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>Serves the status of the cluster.</summary>
internal sealed class ClusterServiceImpl(StatusBuilder status, StatusFeed feed) : ClusterService.ClusterServiceBase
{
    /// <summary>One copy of a status serves all watchers.</summary>
    private static readonly ConditionalWeakTable<GetStatusResponse, GetStatusResponse> Withheld = [];

    public override async Task<GetStatusResponse> GetStatus(GetStatusRequest request, ServerCallContext context) =>
        ShownTo(context, await status.BuildAsync());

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
