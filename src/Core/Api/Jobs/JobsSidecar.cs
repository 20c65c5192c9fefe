using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Drivers;

namespace Microkernel.Api.Jobs;

/// <summary>Passes calls to the jobs sidecar of this node, which wakes it if it is idle.</summary>
internal sealed class JobsSidecar(DriverRegistry drivers, NodeIdentity self)
{
    /// <exception cref="RpcException">UNIMPLEMENTED: it does not run here.</exception>
    public CallInvoker Invoker => drivers.Active(Capability.Jobs)?.Invoker ?? throw new RpcException(new Status(
        StatusCode.Unimplemented,
        $"the jobs sidecar does not run on {self.Node}: start it, or install microkernel-jobs"));
}
