using Microkernel.V1;
using Simulation.Cluster;

namespace Microkernel.Cli.Tests.Cluster;

/// <summary>The real cores of the simulated hosts n1 and n2, behind a socket.</summary>
public sealed class SimulatedCluster(ScriptedCluster server) : IAsyncDisposable
{
    public ScriptedCluster Server => server;

    public ServedPair Hosts { get; } = new();

    /// <summary>Gets what was asked of it that changes something.</summary>
    public IEnumerable<object> Changes => server.Requests.Where(request =>
        request is not (GetStatusRequest or GetPlanRequest or ListRequest or WaitRequest));

    /// <summary>Starts it, and lets it come to rest: what can run on n1 does.</summary>
    public static async Task<SimulatedCluster> StartAsync(string objects)
    {
        var cluster = new SimulatedCluster(await ScriptedCluster.StartAsync());
        cluster.Server.Otherwise = cluster.Hosts.Call;
        // The hosts boot here, and not within the timeout of the first command.
        cluster.Hosts.Rest();
        await cluster.PrepareAsync("standby n2");
        cluster.Hosts.Declare(objects);
        await cluster.PrepareAsync("unstandby n2");
        return cluster;
    }

    /// <summary>Runs a command line, whose words have no blanks.</summary>
    public Task<CommandRun> RunAsync(string line) => server.RunAsync(line.Split(' '));

    /// <summary>Runs commands, with semicolons between, that must succeed; then comes to rest.</summary>
    public async Task PrepareAsync(string lines)
    {
        foreach (var line in lines.Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
        {
            var run = await RunAsync(line);
            Assert.True(run.ExitCode == ExitCodes.Ok, $"{line}: {run.Error}");
            Hosts.Rest();
        }

        server.Requests.Clear();
    }

    public async ValueTask DisposeAsync()
    {
        await server.DisposeAsync();
        Hosts.Dispose();
    }
}
