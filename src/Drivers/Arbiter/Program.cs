using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Arbiter;

return await new DriverHostBuilder("arbiter",
    "Reaches the arbiter of two Microkernel nodes, on shared disks or a server.")
    .AddService(Capability.Arbiter, setup => new ArbiterGrpcService(setup))
    .AllowIdle()
    .RunAsync(args);
