namespace Microkernel.Core.Machine;

/// <summary>Recognises a watchdog that a hypervisor pauses together with its virtual machine.</summary>
internal static class VirtualWatchdogs
{
    /// <summary>The kernel's timer, and the devices that hypervisors emulate, by the names of their drivers.</summary>
    private static readonly string[] Emulated =
    [
        "Software Watchdog", "i6300ESB timer", "IB700 WDT", "iTCO_wdt", "wdat_wdt", "xen_wdt", "IPMI",
        "SBSA Generic Watchdog",
    ];

    /// <summary>An arm64 processor has no flag for a hypervisor.</summary>
    private static readonly string[] Products = ["Virtual", "VMware", "QEMU", "OpenStack"];

    public static bool Include(string identity, string root = "/")
    {
        var isGuest = Has("proc/cpuinfo", " hypervisor")
            || Products.Any(product => Has("sys/class/dmi/id/product_name", product));
        return Emulated.Contains(identity) && isGuest && !Has("proc/xen/capabilities", "control_d");

        bool Has(string file, string text) => File.Exists(Path.Combine(root, file))
            && File.ReadAllText(Path.Combine(root, file)).Contains(text, StringComparison.Ordinal);
    }
}
