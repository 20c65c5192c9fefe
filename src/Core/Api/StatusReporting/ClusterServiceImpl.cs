using Grpc.Core;
using Microkernel.Api.Calls;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>Serves the status of the cluster.</summary>
internal sealed class ClusterServiceImpl(StatusBuilder status, StatusFeed feed) : ClusterService.ClusterServiceBase
{
    public override Task<GetStatusResponse> GetStatus(GetStatusRequest request, ServerCallContext context) =>
        status.BuildAsync();

    public override async Task WatchStatus(
        WatchStatusRequest request, IServerStreamWriter<WatchStatusResponse> responseStream, ServerCallContext context)
    {
        var changes = new StatusChanges();
        try
        {
            await foreach (var now in feed.FollowAsync(context.CancellationToken))
            {
                await responseStream.SendAsync(changes.Next(StatusView.Of(now)), context.CancellationToken);
            }
        }
        catch (OperationCanceledException) when (context.CancellationToken.IsCancellationRequested)
        {
            // The caller ended the stream.
        }
    }
}
