using System.CommandLine;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Notify;

/// <summary>The program <c>microkernel-notify</c>.</summary>
public static class Program
{
    /// <summary>Runs it, and returns its exit code.</summary>
    public static async Task<int> Main(string[] args)
    {
        var directory = new Option<string>("--directory")
        {
            Description = "Folder where it records what it reported without a quorum.",
            HelpName = "DIR",
            DefaultValueFactory = _ => "/var/lib/microkernel-notify",
        };

        return await new DriverHostBuilder("notify",
            "Reports incidents in a Microkernel cluster by mail, webhook, SNMP trap or script.")
            .AddOption(directory)
            .AddService(Capability.Notify, setup => new NotifyGrpcService(setup, setup.Value(directory)))
            .AllowIdle()
            .RunAsync(args);
    }
}
