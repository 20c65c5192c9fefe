using System.CommandLine;
using Microkernel.Driver;

namespace Microkernel.EtcdGateway;

/// <summary>The program <c>microkernel-etcd-gateway</c>.</summary>
public static class Program
{
    /// <summary>Runs it, and returns its exit code.</summary>
    public static async Task<int> Main(string[] args)
    {
        var stateDirectory = new Option<string>("--state-dir")
        {
            Description = "Folder for the settings of the gateways that run; it must be emptied when the host boots.",
            HelpName = "DIR",
            DefaultValueFactory = _ => "/run/microkernel/etcd-gateway",
        };
        var dataDirectory = new Option<string>("--data-dir")
        {
            Description = "Folder for the last leader that each gateway has seen; it must outlive a boot.",
            HelpName = "DIR",
            DefaultValueFactory = _ => "/var/lib/microkernel-etcd-gateway",
        };

        Gateways? gateways = null;
        return await new DriverHostBuilder("etcd", "Serves a part of a Microkernel cluster's store by etcd's JSON API.")
            .AddOption(stateDirectory)
            .AddOption(dataDirectory)
            .AddResources(
                setup => new FixedAgentClass<IResourceAgent>("etcd", new GatewayAgent(GatewaysOf(setup), setup)))
            .AddBackground(GatewaysOf)
            .AllowIdle(unless: () => gateways is { AnyRuns: true })
            .RunAsync(args);

        Gateways GatewaysOf(DriverSetup setup) =>
            gateways ??= new Gateways(setup.Value(stateDirectory), new(setup.Value(dataDirectory)), setup);
    }
}
