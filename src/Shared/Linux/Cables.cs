namespace Microkernel.Linux;

/// <summary>
/// Follows an interface down to its network cards. A bridge stays up while a guest's port is, and a bond without miimon
/// stays up without any port.
/// </summary>
/// <param name="folder">The kernel's folder of interfaces.</param>
public sealed class Cables(string folder = "/sys/class/net")
{
    private const string Lower = "lower_";
    private const int SwitchedOn = 1;

    /// <summary>How libvirt, Xen, Proxmox and container engines name the ports of their guests.</summary>
    private static readonly string[] GuestPorts = ["vnet", "vif", "tap", "veth", "fwpr", "vb-"];

    /// <summary>Returns whether an interface is up, and so is one of the cards below it.</summary>
    /// <exception cref="IOException">There is no such interface.</exception>
    public bool HasLink(string name) =>
        // Interfaces that cannot detect a link, such as tunnels, are "unknown" while they are up.
        Read(name, "operstate") is "up" or "unknown"
        && (UplinksOf(name) is var uplinks && uplinks.Count == 0 || uplinks.Exists(HasLink));

    /// <summary>Returns whether an interface has been set up, whatever its link.</summary>
    /// <exception cref="IOException">There is no such interface.</exception>
    public bool IsSwitchedOn(string name) => (Convert.ToInt32(Read(name, "flags"), 16) & SwitchedOn) != 0;

    /// <summary>Returns whether an interface is a bridge that leads to no other host, such as docker0.</summary>
    public bool IsForGuestsOnly(string name) =>
        Directory.Exists($"{folder}/{name}/brif") && UplinksOf(name).Count == 0;

    /// <summary>A card has none, even if it has a second one below it for speed, as under Hyper-V.</summary>
    private List<string> UplinksOf(string name) => Directory.Exists($"{folder}/{name}/device") ? [] :
    [
        .. Directory.GetFileSystemEntries($"{folder}/{name}", $"{Lower}*")
            .Select(entry => Path.GetFileName(entry)[Lower.Length..])
            .Where(port => !GuestPorts.Any(prefix => port.StartsWith(prefix, StringComparison.Ordinal)))
            .Where(port => port != $"{name}-nic"),
    ];

    private string Read(string name, string file) => File.ReadAllText($"{folder}/{name}/{file}").Trim();
}
