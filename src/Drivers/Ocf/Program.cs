using System.CommandLine;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Ocf.Files;

namespace Microkernel.Drivers.Ocf;

/// <summary>The program <c>microkernel-driver-ocf</c>.</summary>
public static class Program
{
    /// <summary>Runs it, and returns its exit code.</summary>
    public static async Task<int> Main(string[] args)
    {
        var ocfRoot = new Option<string>("--ocf-root")
        {
            Description = "Folder of the OCF agents: they are in DIR/resource.d/PROVIDER/TYPE.",
            HelpName = "DIR",
            DefaultValueFactory = _ => "/usr/lib/ocf",
        };
        var initDirectory = new Option<string>("--init-dir")
        {
            Description = "Folder of the LSB init scripts.",
            HelpName = "DIR",
            DefaultValueFactory = _ => "/etc/init.d",
        };
        var stateDirectory = new Option<string>("--state-dir")
        {
            Description =
                "Folder for what agents report to and ask of the cluster; it must be emptied when the host boots.",
            HelpName = "DIR",
            DefaultValueFactory = _ => "/run/microkernel/ocf",
        };
        var systemdDirectory = new Option<string>("--systemd-dir")
        {
            Description = "Folder of systemd's units until the next boot; without it systemd does not run this host.",
            HelpName = "DIR",
            DefaultValueFactory = _ => "/run/systemd/system",
        };
        var systemBus = new Option<string>("--system-bus")
        {
            Description = "D-Bus address at which systemd is asked.",
            HelpName = "ADDRESS",
            DefaultValueFactory = _ => "unix:path=/run/dbus/system_bus_socket",
        };
        var filesDirectory = new Option<string>("--files-dir")
        {
            Description =
                "Folder for records of the cluster's Files, and for the content that they have replaced; "
                + "it must outlast a boot.",
            HelpName = "DIR",
            DefaultValueFactory = _ => "/var/lib/microkernel-files",
        };

        var builder = new DriverHostBuilder("ocf",
            "Runs OCF resource agents, LSB init scripts and systemd units for Microkernel.");
        builder.AddOption(ocfRoot).AddOption(initDirectory).AddOption(stateDirectory)
            .AddOption(systemdDirectory).AddOption(systemBus);
        SystemdAgentClass? units = null;
        FailureWatch? watch = null;
        builder.AddResources(setup => new OcfAgentClass(
            setup.Value(ocfRoot), new ClusterFolder(setup.Value(stateDirectory), setup.State, setup.Session),
            Watch(setup)));
        builder.AddResources(Scripts);
        builder.AddResources(Units);
        builder.AddResources(setup => CheckAgents.Create(setup.Value(stateDirectory), setup.Time));
        builder.AddResources(setup => new ServiceAgentClass(Scripts(setup), Units(setup)));
        builder.AddResources(setup => new FixedAgentClass<IResourceAgent>(
            ScheduledJobAgent.Class,
            new ScheduledJobAgent(
                new JobUnit(new SystemdBus(setup.Value(systemBus)), setup.Session),
                Path.Combine(setup.Value(stateDirectory), "jobs"), setup.Time)));
        builder.CheckHost(setup =>
            new OcfHostCheck(new(new UnitFiles(setup.Value(systemdDirectory))), Watch(setup), setup.Time));
        builder.CheckConflicts(setup =>
            new OcfConflictCheck(new(new UnitFiles(setup.Value(systemdDirectory))), new(), setup.Time));
        builder.AddOption(filesDirectory).AddService(
            Capability.Files,
            setup => new FileGrpcService(
                setup, new FileRecords(setup.Value(filesDirectory), setup.Time),
                new UnitSources(new SystemdBus(setup.Value(systemBus)))));
        builder.AddService(Capability.Checks, setup => new CheckGrpcService(setup.Session, setup.Time));
        return await builder.AllowIdle().RunAsync(args);

        LsbAgentClass Scripts(DriverSetup setup) => new(setup.Value(initDirectory), Watch(setup), Units(setup));

        SystemdAgentClass Units(DriverSetup setup) => units ??= new SystemdAgentClass(
            setup.Value(systemdDirectory), new SystemdBus(setup.Value(systemBus)), Watch(setup),
            setup.Value(stateDirectory), setup.Session);

        FailureWatch Watch(DriverSetup setup) => watch ??= new FailureWatch(
            Path.Combine(setup.Value(stateDirectory), "daemons"), new SystemdBus(setup.Value(systemBus)), setup);
    }
}
