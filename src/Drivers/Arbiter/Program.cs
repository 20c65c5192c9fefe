using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Arbiter;

/// <summary>The program <c>microkernel-driver-arbiter</c>.</summary>
public static class Program
{
    /// <summary>Runs it, and returns its exit code.</summary>
    public static async Task<int> Main(string[] args)
    {
        return await new DriverHostBuilder("arbiter",
            "Reaches the arbiter of two Microkernel nodes, on shared disks or a server.")
            .AddService(Capability.Arbiter, setup => new ArbiterGrpcService(setup))
            .AllowIdle()
            .RunAsync(args);
    }
}
