using Microkernel.Driver;

namespace Microkernel.Jobs;

/// <summary>The program <c>microkernel-jobs</c>.</summary>
public static class Program
{
    /// <summary>Runs it, and returns its exit code.</summary>
    public static Task<int> Main(string[] args) =>
        new DriverHostBuilder("jobs", "Runs the jobs of a Microkernel cluster, and expands its recipes.")
            .AllowIdle()
            .RunAsync(args);
}
