using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Drivers;
using Microkernel.V1;

namespace Microkernel.Api.Calls;

/// <summary>Reaches the libvirt driver of any node.</summary>
internal sealed class GuestDrivers(NodeForwarder forwarder, DriverRegistry drivers, NodeIdentity self)
{
    public GuestService.GuestServiceClient On(string node) =>
        new(forwarder.Other(node) ?? drivers.Active(Capability.Guests)?.Invoker ?? throw new RpcException(Absence));

    private Status Absence =>
        drivers.Drivers.Any(driver => driver.Handshake?.Capabilities.Contains(Capability.Guests) == true)
            ? new(StatusCode.Unavailable, $"the libvirt driver on {self.Node} does not answer")
            : new(StatusCode.Unimplemented, $"{self.Node} needs microkernel-driver-libvirt 0.3.0 or later");
}
