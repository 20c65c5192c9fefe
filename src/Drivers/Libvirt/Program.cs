using System.CommandLine;
using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt;

/// <summary>The program <c>microkernel-driver-libvirt</c>.</summary>
public static class Program
{
    /// <summary>Runs it, and returns its exit code.</summary>
    public static async Task<int> Main(string[] args)
    {
        var stateFolder = new Option<string>("--state-dir")
        {
            Description =
                "Folder for the definitions and cloud-init disks of running guests; QEMU must be able to enter it.",
            HelpName = "DIR",
            DefaultValueFactory = _ => "/run/microkernel-guests",
        };
        var volumeFolder = new Option<string>("--volume-dir")
        {
            Description = "The DRBD driver's --state-dir, which has the hooks that open volumes.",
            HelpName = "DIR",
            DefaultValueFactory = _ => "/run/microkernel/drbd",
        };

        var hypervisor = Hypervisor.OfThisHost();
        var links = new GuestLinks(TimeProvider.System);
        GuestCheck? check = null;
        return await new DriverHostBuilder("libvirt", "Creates, runs and migrates guests for Microkernel.")
            .AddOption(stateFolder)
            .AddOption(volumeFolder)
            .AddResources(setup =>
            {
                var files = new GuestFiles(setup.Value(stateFolder));
                var volumes = new VolumeHooks(setup.Value(volumeFolder));
                var guests = new HostGuests(files, volumes, hypervisor, links, setup);
                return new FixedAgentClass<IResourceAgent>(
                    "libvirt", new HostAgent(files, volumes, hypervisor, guests.Stopped, CheckOf(setup)),
                    new DomainAgent(files, volumes, hypervisor, guests, setup));
            })
            .CheckHost(CheckOf)
            .AddService(
                Driver.V1.Capability.Guests,
                setup => new GuestGrpcService(
                    new GuestFiles(setup.Value(stateFolder)), CheckOf(setup), hypervisor, setup.Session))
            .AllowIdle()
            .RunAsync(args);

        GuestCheck CheckOf(DriverSetup setup) =>
            check ??= new(new VolumeHooks(setup.Value(volumeFolder)), hypervisor, links);
    }
}
