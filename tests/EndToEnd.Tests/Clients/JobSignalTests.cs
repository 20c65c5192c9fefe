using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Security.Tests.Cluster;

namespace Microkernel.Clients.Tests;

public sealed class JobSignalTests
{
    [Fact]
    public async Task Mkctl_Terminated_LeavesItsJobRunning()
    {
        Assert.SkipWhen(File.Exists("/run/microkernel/core.sock"), "node patch would call this machine's own core");
        await using var cluster = new SecureCluster();
        await cluster.FoundAsync();
        await using var sidecar = new DriverHostBuilder("jobs", "Takes no step, so that a job never ends.")
            .AddService(Capability.Jobs, _ => new NoRecipes())
            .AddService(Capability.Drill, _ => new NoDrills())
            .Build("--driver-dir", Path.Combine(cluster.First.Directory, "drivers"));
        await sidecar.StartAsync(TestContext.Current.CancellationToken);
        await Eventually.TrueAsync(async () => (await ListAsync()).Runner == "n1", "a runner");
        using var mkctl = Programs.Start(
            "mkctl", cluster.First.Log, "node", "patch", "--server", $"unix://{cluster.First.Socket}",
            "--yes", "--no-reboot", "--", "true");
        await Eventually.TrueAsync(
            async () => (await ListAsync()).Jobs.Count == 1, () => File.ReadAllText(cluster.First.Log));

        await Shell.RunAsync(cluster.Directory, $"kill -TERM {mkctl.Id}");
        await mkctl.WaitForExitAsync(TestContext.Current.CancellationToken);

        Assert.Equal(V1.JobState.Running, (await ListAsync()).Jobs[0].State);

        async Task<V1.ListJobsResponse> ListAsync() => V1.ListJobsResponse.Parser.ParseJson(
            (await cluster.AsAdminAsync("job", "list", "-o", "json")).Succeeded().Output);
    }

    private sealed class NoRecipes : V1.RecipeService.RecipeServiceBase;

    private sealed class NoDrills : V1.DrillService.DrillServiceBase;
}
