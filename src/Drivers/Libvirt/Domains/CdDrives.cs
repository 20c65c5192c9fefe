using System.Collections.Concurrent;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>Puts the declared CD images into the drives of guests. None is ever a reason for a failure.</summary>
internal sealed class CdDrives(GuestFiles files, Hypervisor hypervisor)
{
    private const string Unchanged = "libvirt has not changed its CD";

    /// <summary>What each guest is known to have.</summary>
    private readonly ConcurrentDictionary<string, (string?, string?)> _inserted = [];

    /// <summary>Returns those of a guest's images that its process could open.</summary>
    public static async Task<List<string>> ReachableAsync(GuestSpec guest, Hypervisor hypervisor)
    {
        var images = new List<string>();
        foreach (var image in DeclaredFor(guest))
        {
            images.AddRange(await hypervisor.CanReachAsync(image) ? [image] : []);
        }

        return images;
    }

    public static string? Against(GuestSpec guest, IEnumerable<string> reachable) =>
        DeclaredFor(guest).Except(reachable).Select(image =>
            $"{image} is missing, or QEMU's user may not enter its directory (use /var/lib/libvirt/images)")
            .FirstOrDefault();

    /// <summary>Changes the CDs whose parameters have changed; returns why that was not possible.</summary>
    /// <param name="guest">It runs here.</param>
    /// <param name="isEdited">Whether its parameters were just changed.</param>
    /// <param name="patience">An image may be on a file server that does not answer.</param>
    public async Task<string?> ChangeAsync(GuestSpec guest, bool isEdited, TimeSpan patience)
    {
        try
        {
            return await InsertAsync(guest, isEdited, patience).WaitAsync(patience);
        }
        catch (Exception e) when (e is TimeoutException or IOException)
        {
            return Unchanged;
        }
    }

    private async Task<string?> InsertAsync(GuestSpec guest, bool isEdited, TimeSpan patience)
    {
        var wanted = (guest.Iso, guest.DriversIso);
        if (!_inserted.TryGetValue(guest.Name, out var inserted))
        {
            // A CD that an installer has ejected stays out, also after a migration.
            var present = await ReachableAsync(guest, hypervisor);
            _inserted[guest.Name] = inserted = isEdited
                ? ("", "")
                : (present.Find(image => image == guest.Iso), present.Find(image => image == guest.DriversIso));
        }

        if (inserted == wanted || guest.Mistake is not null)
        {
            return null;
        }

        if (hypervisor is XenHypervisor)
        {
            return inserted == ("", "") ? null : "Xen changes its CD, and its screen, at the next start";
        }

        if (Against(guest, await ReachableAsync(guest, hypervisor)) is { } unreachable)
        {
            return unreachable;
        }

        if (await hypervisor.TryVirshAsync(patience, "domblklist", guest.Name) is not { } devices)
        {
            return Unchanged;
        }

        foreach (var (drive, old, image) in guest.Machine.Drives.Zip<string, string?, string?>(
            [inserted.Item1, inserted.Item2], [guest.Iso, guest.DriversIso]))
        {
            var hasDrive = devices.Split('\n').Any(line => line.Trim().Split(' ')[0] == drive);
            if (old != image && (hasDrive ? !await TryInsertAsync(guest, drive, image, patience) : image is not null))
            {
                return hasDrive ? Unchanged : $"it gets a drive for {image} at its next start";
            }
        }

        _inserted[guest.Name] = wanted;
        return null;
    }

    public void Forget(string guest) => _inserted.TryRemove(guest, out _);

    private static IEnumerable<string> DeclaredFor(GuestSpec guest) =>
        new[] { guest.Iso, guest.DriversIso }.OfType<string>();

    private async Task<bool> TryInsertAsync(GuestSpec guest, string drive, string? image, TimeSpan patience)
    {
        var file = files.PrivateOf(guest.Name, "drive.xml");
        await File.WriteAllTextAsync(file, DomainXml.DriveWith(drive, image));
        return await hypervisor.TryVirshAsync(patience, "update-device", "--force", guest.Name, file) is not null;
    }
}
