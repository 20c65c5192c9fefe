using Microkernel.Driver;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>Plugs the volumes that were added to a guest into its running machine.</summary>
internal sealed class AddedDisks(GuestFiles files, VolumeHooks volumes, Hypervisor hypervisor)
{
    /// <summary>Returns why one is missing; null if none is. That is never a reason for a failure.</summary>
    public async Task<string?> AttachAsync(GuestSpec guest, TimeSpan patience)
    {
        using var limit = new CancellationTokenSource(patience);
        try
        {
            var devices = (await hypervisor.VirshAsync(limit.Token, "domblklist", guest.Name)).Split(' ', '\n');
            foreach (var volume in guest.AddedDisks.Where(one => !devices.Contains(VolumeHooks.DeviceOf(one))))
            {
                if (hypervisor is XenHypervisor)
                {
                    return $"Xen gives it {volume} at its next start";
                }

                var file = files.PrivateOf(guest.Name, "disk.xml");
                await File.WriteAllTextAsync(file, DiskXml.ToPlugIn(guest, volume), limit.Token);
                await volumes.OpenAsync(guest.Name, [volume], limit.Token);
                await hypervisor.VirshAsync(limit.Token, "attach-device", "--live", guest.Name, file);
            }

            return null;
        }
        catch (Exception e) when (e is ResourceActionException or IOException or OperationCanceledException)
        {
            var cause = e is OperationCanceledException ? "libvirt does not respond" : e.Message.TrimEnd('.');
            return $"it gets its added disks at its next start, if not before ({cause})";
        }
    }
}
