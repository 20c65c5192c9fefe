using Microkernel.Driver;
using Microkernel.Security.Tests.Cluster;

namespace Microkernel.Clients.Tests.Samples;

/// <summary>The first half of guest_and_patch.py, against a real core and jobs sidecar with pretended agents.</summary>
public sealed class GuestSampleTests
{
    private const string CreateGuest = """
        import grpc, runpy, sys
        runpy.run_path(sys.argv[1])["create_guest"](grpc.insecure_channel(sys.argv[2]), sys.argv[3], "fast", "/image")
        """;

    [Fact]
    public async Task CreateGuest_ReturnsWhenTheGuestRuns_OrSaysWhyItDoesNot()
    {
        await using var cluster = new SecureCluster();
        var python = await Sample.MakeAsync("python", cluster.Directory);
        await cluster.FoundAsync();
        var sockets = Path.Combine(cluster.First.Directory, "drivers");
        var guests = new PretendedAgent("libvirt:domain");
        await using var drbd = await StartAsync(sockets, "drbd", new("drbd:pool"), new("drbd:volume"));
        await using var libvirt = await StartAsync(sockets, "libvirt", new("libvirt:host"), guests);
        using var jobs = Programs.Start("microkernel-jobs", cluster.First.Log, "--driver-dir", sockets);
        try
        {
            await DeclarePoolAsync(cluster);

            (await CreateAsync("web")).Succeeded();
            Assert.True(guests.Runs("web"));

            var broken = await CreateAsync("broken");
            Assert.Equal(1, broken.ExitCode);
            Assert.Contains("no bootable disk", broken.Error, StringComparison.Ordinal);

            jobs.Kill();
            await Eventually.TrueAsync(
                async () => (await cluster.AsAdminAsync("status")).Output
                    .Contains("The jobs sidecar on n1", StringComparison.Ordinal),
                "the report of the lost sidecar");
            Assert.Contains("UNAVAILABLE", (await CreateAsync("late")).Error, StringComparison.Ordinal);
            (await cluster.AsAdminAsync("create", "address", "front", "192.0.2.9/24", "--dry-run")).Succeeded();
        }
        finally
        {
            jobs.Kill();
            await jobs.WaitForExitAsync(CancellationToken.None);
        }

        Task<ProgramRun> CreateAsync(string guest) => Programs.RunAsync(
            python.Command[0], python.Variables, "-c", CreateGuest,
            Path.Combine(Sample.Source("python"), "guest_and_patch.py"), $"unix:{cluster.First.Socket}", guest);
    }

    private static async Task<DriverHost> StartAsync(string sockets, string name, params PretendedAgent[] agents)
    {
        var host = new DriverHostBuilder(name, "A driver of the tests.")
            .AddResources(_ => new FixedAgentClass<IResourceAgent>(name, agents)).Build("--driver-dir", sockets);
        await host.StartAsync(TestContext.Current.CancellationToken);
        return host;
    }

    private static async Task DeclarePoolAsync(SecureCluster cluster)
    {
        await Eventually.TrueAsync(
            async () => V1.GetStatusResponse.Parser
                .ParseJson((await cluster.AsAdminAsync("status", "-o", "json")).Output)
                .Nodes[0].Drivers.Count(driver => driver.State == V1.DriverState.Active) == 3,
            "three active drivers");
        var file = Path.Combine(cluster.Directory, "pool.yaml");
        await File.WriteAllTextAsync(file, """
            kind: Resource
            metadata: { name: fast }
            spec: { agent: 'drbd:pool', clone: {}, parameters: { on.n1.address: 127.0.0.1 } }
            """);
        (await cluster.AsAdminAsync("apply", "-f", file, "--wait")).Succeeded();
    }
}
