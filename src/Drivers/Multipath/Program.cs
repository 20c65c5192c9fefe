using Microkernel.Driver;

namespace Microkernel.Drivers.Multipath;

/// <summary>The program <c>microkernel-driver-multipath</c>.</summary>
public static class Program
{
    /// <summary>Runs it, and returns its exit code.</summary>
    public static async Task<int> Main(string[] args)
    {
        return await new DriverHostBuilder("multipath", "Makes one disk out of several paths to it for Microkernel.")
            .AddResources(MultipathAgents.Create)
            .AllowIdle()
            .RunAsync(args);
    }
}
