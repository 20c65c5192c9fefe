using System.CommandLine;
using Microkernel.Driver;

namespace Microkernel.Drivers.Iscsi;

/// <summary>The program <c>microkernel-driver-iscsi</c>.</summary>
public static class Program
{
    /// <summary>Runs it, and returns its exit code.</summary>
    public static async Task<int> Main(string[] args)
    {
        var controlPort = new Option<int>("--tgt-control-port")
        {
            Description = "Control port of tgt's daemon (tgtd --control-port), for targets that tgt exports.",
            HelpName = "NUMBER",
            DefaultValueFactory = _ => 0,
        };

        return await new DriverHostBuilder("iscsi", "Exports disks over iSCSI and logs in to targets for Microkernel.")
            .AddOption(controlPort)
            .AddResources(setup => IscsiAgents.Create(setup, setup.Value(controlPort)))
            .AllowIdle()
            .RunAsync(args);
    }
}
