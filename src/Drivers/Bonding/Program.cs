using System.CommandLine;
using Microkernel.Driver;

namespace Microkernel.Drivers.Bonding;

/// <summary>The program <c>microkernel-driver-bonding</c>.</summary>
public static class Program
{
    /// <summary>Runs it, and returns its exit code.</summary>
    public static async Task<int> Main(string[] args)
    {
        var stateDirectory = new Option<string>("--state-dir")
        {
            Description = "Folder where it is remembered which resources are started; it must not outlive a boot.",
            HelpName = "DIR",
            DefaultValueFactory = _ => "/run/microkernel/bonding",
        };

        var builder = new DriverHostBuilder("bonding", "Manages bonds, bridges and VLANs for Microkernel.");
        builder.AddOption(stateDirectory);
        builder.AddResources(setup => BondingAgents.Create(setup, setup.Value(stateDirectory)));
        return await builder.AllowIdle().RunAsync(args);
    }
}
