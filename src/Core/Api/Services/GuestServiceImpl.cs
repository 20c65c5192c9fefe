using Grpc.Core;
using Microkernel.Api.Calls;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Drivers;
using Microkernel.V1;

namespace Microkernel.Api.Services;

/// <summary>Passes each call to the libvirt driver of the node that it names.</summary>
internal sealed class GuestServiceImpl(NodeForwarder forwarder, DriverRegistry drivers, NodeIdentity self)
    : GuestService.GuestServiceBase
{
    public override async Task<DescribeGuestHostResponse> DescribeGuestHost(
        DescribeGuestHostRequest request, ServerCallContext context) =>
        await On(request.Node).DescribeGuestHostAsync(request, cancellationToken: context.CancellationToken);

    public override async Task<ListGuestBackupsResponse> ListGuestBackups(
        ListGuestBackupsRequest request, ServerCallContext context) =>
        await On(request.Node).ListGuestBackupsAsync(request, cancellationToken: context.CancellationToken);

    public override async Task<OpenScreenResponse> OpenScreen(OpenScreenRequest request, ServerCallContext context) =>
        await On(request.Node).OpenScreenAsync(request, cancellationToken: context.CancellationToken);

    public override async Task<WriteScreenResponse> WriteScreen(
        WriteScreenRequest request, ServerCallContext context) =>
        await On(request.Node).WriteScreenAsync(request, cancellationToken: context.CancellationToken);

    public override async Task ReadScreen(
        ReadScreenRequest request, IServerStreamWriter<ReadScreenResponse> responseStream, ServerCallContext context)
    {
        using var call = On(request.Node).ReadScreen(request, cancellationToken: context.CancellationToken);
        while (await call.ResponseStream.MoveNext(context.CancellationToken))
        {
            await responseStream.SendAsync(call.ResponseStream.Current, context.CancellationToken);
        }
    }

    private GuestService.GuestServiceClient On(string node) =>
        new(forwarder.Other(node) ?? drivers.Active(Capability.Guests)?.Invoker ?? throw new RpcException(Absence));

    private Status Absence =>
        drivers.Drivers.Any(driver => driver.Handshake?.Capabilities.Contains(Capability.Guests) == true)
            ? new(StatusCode.Unavailable, $"the libvirt driver on {self.Node} does not answer")
            : new(StatusCode.Unimplemented, $"{self.Node} needs microkernel-driver-libvirt 0.3.0 or later");
}
