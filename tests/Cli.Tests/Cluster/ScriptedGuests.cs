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
}
