using System.CommandLine;
using Microkernel.Drill.Hosts;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Model;
using Microsoft.Extensions.Logging;

namespace Microkernel.Drill;

/// <summary>The program <c>microkernel-drill</c>.</summary>
public static class Program
{
    /// <summary>Runs it, and returns its exit code.</summary>
    public static async Task<int> Main(string[] args)
    {
        var intervals = new DurationRange(
            TimeSpan.FromSeconds(10), TimeSpan.FromDays(1), Default: TimeSpan.FromMinutes(5));
        var interval = new Option<TimeSpan>("--interval")
        {
            Description =
                "Time between two drills, 10s to 24h. After a change of the cluster one follows within seconds.",
            HelpName = "DURATION",
            DefaultValueFactory = _ => intervals.Default,
            CustomParser = result => intervals.Parse("--interval", result.Tokens[0].Value, result.AddError),
        };
        var fenceLimit = new Option<uint>("--fence-limit")
        {
            Description = "A host that is fenced so often within an hour is put into standby; 0 means never.",
            HelpName = "COUNT",
            DefaultValueFactory = _ => 3,
        };
        var stateDirectory = new Option<string>("--state-dir")
        {
            Description = "Folder for the output of the commands of 'mkctl node patch'; it must not outlive a boot.",
            HelpName = "DIR",
            DefaultValueFactory = _ => "/run/microkernel/drill",
        };
        var ocfDirectory = new Option<string>("--ocf-state-dir")
        {
            Description = "The --state-dir of the ocf driver, which records there the processes of each resource.",
            HelpName = "DIR",
            DefaultValueFactory = _ => "/run/microkernel/ocf",
        };

        DrillGrpcService? service = null;
        return await new DriverHostBuilder("drill",
            "Checks whether a Microkernel cluster would survive the loss of each host.")
            .AddOption(interval)
            .AddOption(fenceLimit)
            .AddOption(stateDirectory)
            .AddOption(ocfDirectory)
            .AddService(Capability.Drill, setup => service = new DrillGrpcService(
                setup.Session, new AnswerCache(setup.Value(interval), setup.Time),
                new HostCommands(setup.Value(stateDirectory)), new HostInspector(setup.Value(ocfDirectory), setup.Time),
                setup.Time))
            .AddBackground(setup => new Schedule(
                setup.Session, setup.Value(fenceLimit), setup.Time, setup.Loggers.CreateLogger<Schedule>()))
            // The core keeps it running on the examiner. Elsewhere it only watches for the start of a Pacemaker.
            .AllowIdle(unless: () => service is { IsBusy: true } || LocalPacemaker.IsConfigured || LocalPacemaker.Runs)
            .RunAsync(args);
    }
}
