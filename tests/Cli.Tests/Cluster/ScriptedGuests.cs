using Google.Protobuf;
using Grpc.Core;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Cluster;

internal sealed class ScriptedGuests(ScriptedCluster cluster) : GuestService.GuestServiceBase
{
    public override Task<ListGuestsResponse> ListGuests(ListGuestsRequest request, ServerCallContext context) =>
        cluster.ReplyAsync<ListGuestsResponse>(request);

    public override Task<StartGuestBackupResponse> StartGuestBackup(
        StartGuestBackupRequest request, ServerCallContext context) =>
        cluster.ReplyAsync<StartGuestBackupResponse>(request);

    /// <summary>The file has the request's words. It fails after that for the path "/broken".</summary>
    public override async Task FetchGuestFile(
        FetchGuestFileRequest request, IServerStreamWriter<FetchGuestFileResponse> responseStream,
        ServerCallContext context)
    {
        await responseStream.WriteAsync(new() { Data = ByteString.CopyFromUtf8($"{request.Backup} {request.Path}") });
        if (request.Path == "/broken")
        {
            throw new RpcException(new(StatusCode.FailedPrecondition, "it cannot be read"));
        }
    }
}
