using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.State;
using Microkernel.V1;

namespace Microkernel.Api.Calls;

/// <summary>Reaches the libvirt driver of any node.</summary>
internal sealed class GuestDrivers(NodeForwarder forwarder, DriverRegistry drivers, NodeIdentity self)
{
    public GuestService.GuestServiceClient On(string node) =>
        new(forwarder.Other(node) ?? drivers.Active(Capability.Guests)?.Invoker ?? throw new RpcException(Absence));

    /// <summary>Reaches this node's driver, or another node's if it has none.</summary>
    public GuestService.GuestServiceClient Nearest(ClusterSnapshot snapshot) => On(
        drivers.Active(Capability.Guests) is null
            ? OnlineNodes.With(snapshot, Capability.Guests).FirstOrDefault(self.Node)
            : self.Node);

    private Status Absence =>
        drivers.Drivers.Any(driver => driver.Handshake?.Capabilities.Contains(Capability.Guests) == true)
            ? new(StatusCode.Unavailable, $"the libvirt driver on {self.Node} does not answer")
            : new(StatusCode.Unimplemented, $"{self.Node} needs microkernel-driver-libvirt");
}
