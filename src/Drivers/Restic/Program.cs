using Microkernel.Backups;
using Microkernel.Driver;

namespace Microkernel.Drivers.Restic;

/// <summary>The program <c>microkernel-driver-restic</c>.</summary>
public static class Program
{
    /// <summary>Runs it, and returns its exit code.</summary>
    public static async Task<int> Main(string[] args)
    {
        var files = new RepositoryFiles(Repository.DefaultFolder, "/var/cache/microkernel-restic", "restic");
        return await new DriverHostBuilder("restic", "Looks after the repositories of backups for Microkernel.")
            .AddResources(setup => new FixedAgentClass<IResourceAgent>("restic", new RepositoryAgent(files, setup)))
            .AllowIdle()
            .RunAsync(args);
    }
}
