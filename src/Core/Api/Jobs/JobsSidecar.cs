using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Drivers;

namespace Microkernel.Api.Jobs;

/// <summary>Passes calls to the jobs sidecar of this node, which wakes it if it is idle.</summary>
internal sealed class JobsSidecar(DriverRegistry drivers, NodeIdentity self)
{
    private const string Name = "jobs";

    /// <exception cref="RpcException">UNAVAILABLE: it does not answer. UNIMPLEMENTED: it is not there.</exception>
    public CallInvoker Invoker => drivers.Active(Capability.Jobs)?.Invoker ?? throw new RpcException(Absence);

    private Status Absence => drivers.Drivers.Any(driver => driver.Name == Name)
        ? new(StatusCode.Unavailable, $"the jobs sidecar on {self.Node} does not answer")
        : new(
            StatusCode.Unimplemented,
            $"the jobs sidecar does not run on {self.Node}: start it, or install microkernel-jobs");
}
