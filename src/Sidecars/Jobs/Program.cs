using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Jobs;

/// <summary>The program <c>microkernel-jobs</c>.</summary>
public static class Program
{
    /// <summary>Runs it, and returns its exit code.</summary>
    public static Task<int> Main(string[] args) =>
        new DriverHostBuilder("jobs", "Runs the jobs of a Microkernel cluster, and expands its recipes.")
            .AddService(Capability.Jobs, setup => new RecipeGrpcService(new CoreChannel(setup.Session)))
            .AddBackground(setup => new JobWorker(setup.Session, setup.Time))
            .AllowIdle()
            .RunAsync(args);
}
