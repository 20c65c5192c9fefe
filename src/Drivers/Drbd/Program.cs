using System.CommandLine;
using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Volumes;

namespace Microkernel.Drivers.Drbd;

/// <summary>The program <c>microkernel-driver-drbd</c>.</summary>
public static class Program
{
    /// <summary>Runs it, and returns its exit code.</summary>
    public static async Task<int> Main(string[] args)
    {
        if (args is [GuestAccess.Command, var mkctl, var state, var data, var node, var volume, var verb])
        {
            return await GuestAccess.RunAsync(new DrbdParts(mkctl, state, data), node, volume, verb);
        }

        var folder = new Option<string>("--config-dir")
        {
            Description = "Folder of the resources' files that /etc/drbd.conf includes.",
            HelpName = "DIR",
            DefaultValueFactory = _ => "/etc/drbd.d",
        };
        var client = new Option<string>("--mkctl")
        {
            Description = "mkctl, by which the kernel's DRBD has the cluster fence a lost peer.",
            HelpName = "PATH",
            DefaultValueFactory = _ => "/usr/bin/mkctl",
        };
        var stateFolder = new Option<string>("--state-dir")
        {
            Description =
                "Folder where it is remembered which peers a split brain keeps apart; it must not outlive a boot.",
            HelpName = "DIR",
            DefaultValueFactory = _ => "/run/microkernel/drbd",
        };
        var dataFolder = new Option<string>("--data-dir")
        {
            Description = "Folder for the results of comparing copies; it must outlive a boot.",
            HelpName = "DIR",
            DefaultValueFactory = _ => "/var/lib/drbd",
        };

        return await new DriverHostBuilder("drbd", "Replicates disks with DRBD for Microkernel.")
            .AddOption(folder)
            .AddOption(client)
            .AddOption(stateFolder)
            .AddOption(dataFolder)
            .AddResources(setup => DrbdAgents.Create(
                setup, setup.Value(folder),
                new DrbdParts(setup.Value(client), setup.Value(stateFolder), setup.Value(dataFolder))))
            .AllowIdle()
            .RunAsync(args);
    }
}
