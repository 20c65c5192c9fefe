using Microkernel.Driver;
using Microkernel.Drivers.Multipath;

return await new DriverHostBuilder("multipath", "Makes one disk out of several paths to it for Microkernel.")
    .AddResources(MultipathAgents.Create)
    .AllowIdle()
    .RunAsync(args);
