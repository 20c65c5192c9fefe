namespace Microkernel.Driver;

/// <summary>Finds the guests that a hypervisor's own tools start when the host boots.</summary>
/// <param name="etc">The host's folder of settings.</param>
public sealed class GuestAutostart(string etc = "/etc")
{
    private static readonly string[] LibvirtDrivers = ["qemu", "libxl", "lxc"];

    /// <summary>Returns the command that keeps libvirt from starting a guest; null if it does not.</summary>
    public string? LibvirtRemedy(string guest) =>
        LibvirtDrivers.Any(driver => File.Exists($"{etc}/libvirt/{driver}/autostart/{guest}.xml"))
            ? $"virsh autostart --disable {guest}"
            : null;

    /// <summary>Returns how to keep xendomains from starting the guest of a file; null if it does not.</summary>
    public string? XenRemedy(string file)
    {
        var folder = new DirectoryInfo($"{etc}/xen/auto");
        var entry = (folder.Exists ? folder.GetFiles() : []).FirstOrDefault(one =>
            one.Name == Path.GetFileName(file) || one.ResolveLinkTarget(returnFinalTarget: false)?.FullName == file);
        return entry is null ? null : $"move {entry.Name} out of {folder.FullName}";
    }
}
