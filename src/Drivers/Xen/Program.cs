using System.CommandLine;
using Microkernel.Driver;
using Microkernel.Drivers.Xen.Events;
using Microkernel.Drivers.Xen.Migration;

namespace Microkernel.Drivers.Xen;

/// <summary>The program <c>microkernel-driver-xen</c>.</summary>
public static class Program
{
    /// <summary>Runs it, and returns its exit code.</summary>
    public static async Task<int> Main(string[] args)
    {
        var stateDirectory = new Option<string>("--state-dir")
        {
            Description = "Folder where the names of started domains are kept; it must not outlive a boot.",
            HelpName = "DIR",
            DefaultValueFactory = _ => "/run/microkernel/xen",
        };
        var transport = new Option<string>("--migrate-command")
        {
            Description = "Command that runs another on a host, which is given behind it: migrations go through it. "
                + "It must ask nothing.",
            HelpName = "COMMAND",
            DefaultValueFactory = _ => MigrationTransport.Default,
        };
        var vcpusPerCpu = new Option<int>("--vcpus-per-cpu")
        {
            Description = "How many processors guests may have for each processor of the host, all guests together.",
            HelpName = "N",
            DefaultValueFactory = _ => 16,
        };

        var builder = new DriverHostBuilder("xen", "Runs Xen guests for Microkernel.");
        builder.AddOption(stateDirectory).AddOption(transport).AddOption(vcpusPerCpu);
        builder.AddResources(setup => XenAgents.Create(
            setup, setup.Value(stateDirectory), new MigrationTransport(setup.Value(transport)),
            new HostCapacity(setup.Value(vcpusPerCpu))));
        builder.CheckHost(setup => new AutostartCheck(setup.Session));
        builder.CheckConflicts(setup => new AutostartCheck(setup.Session));
        return await builder.AllowIdle().RunAsync(args);
    }
}
