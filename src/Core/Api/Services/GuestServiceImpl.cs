using Google.Protobuf;
using Grpc.Core;
using Microkernel.Api.Calls;
using Microkernel.Api.StatusReporting;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Reports;
using Microkernel.V1;

namespace Microkernel.Api.Services;

/// <summary>Lists the guests, and passes each other call to the libvirt driver of the node that it names.</summary>
internal sealed class GuestServiceImpl(GuestDrivers drivers, StatusBuilder status, ClusterTracker tracker)
    : GuestService.GuestServiceBase
{
    public override async Task<ListGuestsResponse> ListGuests(ListGuestsRequest request, ServerCallContext context)
    {
        var seen = await status.BuildAsync();
        return new() { Guests = { GuestList.Of(tracker.Current.Planned, seen, StoredJobs.Of(tracker.Current)) } };
    }

    public override async Task<PowerOffGuestResponse> PowerOffGuest(
        PowerOffGuestRequest request, ServerCallContext context) =>
        await drivers.On(request.Node).PowerOffGuestAsync(request, cancellationToken: context.CancellationToken);

    public override async Task<ResetGuestResponse> ResetGuest(ResetGuestRequest request, ServerCallContext context) =>
        await drivers.On(request.Node).ResetGuestAsync(request, cancellationToken: context.CancellationToken);

    public override async Task<DescribeGuestHostResponse> DescribeGuestHost(
        DescribeGuestHostRequest request, ServerCallContext context) =>
        await drivers.On(request.Node).DescribeGuestHostAsync(request, cancellationToken: context.CancellationToken);

    /// <summary>Any host's driver knows which host has to make it.</summary>
    public override async Task<StartGuestBackupResponse> StartGuestBackup(
        StartGuestBackupRequest request, ServerCallContext context) =>
        await drivers.Nearest(tracker.Current)
            .StartGuestBackupAsync(request, cancellationToken: context.CancellationToken);

    public override async Task<ListGuestBackupsResponse> ListGuestBackups(
        ListGuestBackupsRequest request, ServerCallContext context) =>
        await drivers.On(request.Node).ListGuestBackupsAsync(request, cancellationToken: context.CancellationToken);

    public override async Task<OpenScreenResponse> OpenScreen(OpenScreenRequest request, ServerCallContext context) =>
        await drivers.On(request.Node).OpenScreenAsync(request, cancellationToken: context.CancellationToken);

    public override async Task<WriteScreenResponse> WriteScreen(
        WriteScreenRequest request, ServerCallContext context) =>
        await drivers.On(request.Node).WriteScreenAsync(request, cancellationToken: context.CancellationToken);

    public override Task ReadScreen(
        ReadScreenRequest request, IServerStreamWriter<ReadScreenResponse> responseStream, ServerCallContext context) =>
        RelayAsync(
            drivers.On(request.Node).ReadScreen(request, cancellationToken: context.CancellationToken), responseStream,
            context.CancellationToken);

    public override Task FetchGuestFile(
        FetchGuestFileRequest request, IServerStreamWriter<FetchGuestFileResponse> responseStream,
        ServerCallContext context)
    {
        var driver = request.Node.Length > 0 ? drivers.On(request.Node) : drivers.Nearest(tracker.Current);
        return RelayAsync(
            driver.FetchGuestFile(request, cancellationToken: context.CancellationToken), responseStream,
            context.CancellationToken);
    }

    private static async Task RelayAsync<T>(
        AsyncServerStreamingCall<T> call, IServerStreamWriter<T> answers, CancellationToken cancellation)
        where T : class, IMessage
    {
        using (call)
        {
            while (await call.ResponseStream.MoveNext(cancellation))
            {
                await answers.SendAsync(call.ResponseStream.Current, cancellation);
            }
        }
    }
}
