using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt;

/// <summary>Starts a guest as a transient domain, which libvirt never starts by itself.</summary>
internal sealed class GuestStarter(GuestFiles files, VolumeHooks volumes, Hypervisor hypervisor, HostGuests guests)
{
    private const int RefusalsMax = 3;

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    /// <summary>The caller has the guest's turn.</summary>
    public async Task StartAsync(GuestSpec guest, CancellationToken deadline)
    {
        if (hypervisor.OwnGuests.Contains(guest.Name))
        {
            throw new ResourceActionException(
                Outcome.FailedHere,
                $"libvirt has its own {guest.Name}, which it could start as well: virsh undefine {guest.Name}");
        }

        if (GuestHost.TaggedOf(guest).FirstOrDefault(bridge => !GuestCheck.FiltersVlans(bridge)) is { } open)
        {
            throw new ResourceActionException(Outcome.FailedHere, $"the bridge {open} does not filter VLANs");
        }

        guests.Stopped.Forget(guest.Name);
        await guests.Cleanup.WithdrawAsync(guest, deadline);
        var definition = files.PrivateOf(guest.Name, "domain.xml");
        var images = await CdDrives.ReachableAsync(guest, hypervisor);
        await File.WriteAllTextAsync(definition, hypervisor.DefinitionOf(guest, files, images), deadline);
        await CloudInitSeed.WriteAsync(guest, files, deadline);
        await volumes.OpenAsync(guest.Name, guest.Volumes, deadline);
        if (guest.StateVolume is { } volume)
        {
            await guests.Running.States.LoadAsync(guest.Process, volume, deadline);
        }

        await CreateAsync(guest.Process, definition, deadline);
        guests.Running.FollowState(guest);
    }

    /// <summary>
    /// libvirt refuses while it cleans up after the guest's last process, in the host's language. It lists the guest
    /// for all but the end of that.
    /// </summary>
    private async Task CreateAsync(GuestProcess process, string definition, CancellationToken deadline)
    {
        for (var refusals = 1; !await hypervisor.HasAsync(process, deadline); await Task.Delay(Pause, deadline))
        {
            try
            {
                await hypervisor.VirshAsync(deadline, "create", definition);
                return;
            }
            catch (ResourceActionException) when (refusals < RefusalsMax)
            {
                var listed = await hypervisor.TryVirshAsync(TimeSpan.FromSeconds(15), "list", "--all", "--uuid");
                refusals += listed?.Contains($"{process.Id}", StringComparison.Ordinal) == true ? 0 : 1;
            }
        }
    }
}
