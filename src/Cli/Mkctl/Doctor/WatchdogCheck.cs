using Microkernel.Model.Agents;

namespace Microkernel.Cli.Doctor;

/// <summary>The watchdog that resets a node which must not continue. It is not opened: that would start it.</summary>
internal static class WatchdogCheck
{
    private const string Check = "watchdog";
    private const string Core = "microkerneld";
    private const string Class = "/sys/class/watchdog";

    /// <summary>This driver provides /dev/watchdog without appearing in the class.</summary>
    private const string Ipmi = "/sys/module/ipmi_watchdog/parameters";

    /// <summary>Looks which there are, whether the settings name one, and which program holds that.</summary>
    /// <param name="settings">The node's settings.</param>
    /// <param name="root">The directory that has /dev, /proc and /sys; empty for this host's.</param>
    public static IEnumerable<Finding> Look(NodeSettings settings, string root = "")
    {
        if (settings.Watchdog.Length > 0)
        {
            return [LookAt(settings.Watchdog, root)];
        }

        var found = Entries(root + Class).Order(StringComparer.Ordinal)
            .Select(device => Describe(Path.GetFileName(device), Read($"{device}/identity")))
            .Concat(HasIpmi(root) ? [Describe("watchdog", "IPMI")] : []).ToList();
        return [Finding.Good(Check, found.Count == 0
            ? "This host has no watchdog. It needs one unless a power device can fence it."
            : $"There are {string.Join(", ", found)}; the core uses none ('watchdog:' in its settings).")];
    }

    /// <summary>Warns if the watchdog's timer is in the BMC that is also to fence this host.</summary>
    /// <param name="settings">The node's settings.</param>
    /// <param name="devices">The fence devices of this node's levels.</param>
    /// <param name="root">As for <see cref="Look"/>.</param>
    public static IEnumerable<Finding> LookBeside(
        NodeSettings settings, IEnumerable<V1.Object> devices, string root = "") =>
        from bmc in devices.Where(one => AgentTraitsTable.Shipped.OfFenceAgent(one.FenceDevice.Agent).TargetIsAddress)
            .Take(1)
        where File.Exists(root + settings.Watchdog) && IsInBmc(Inspect(settings.Watchdog, root).Identity)
        select Finding.Warning(
            Check, $"{settings.Watchdog} is part of this host's BMC, so it fails together with {bmc.Metadata.Name}.",
            "Name the chipset's watchdog, such as iTCO_wdt or sp5100_tco, in the setting 'watchdog'.");

    /// <summary>The identities are those of ipmi_watchdog and hpwdt.</summary>
    private static bool IsInBmc(string identity) =>
        identity == "IPMI" || identity.Contains("iLO", StringComparison.Ordinal);

    private static (string Device, string Attributes, string Identity) Inspect(string path, string root)
    {
        var device = Numbered(File.ResolveLinkTarget(root + path, returnFinalTarget: true)?.FullName ?? root + path);
        var isIpmi = Path.GetFileName(device) == "watchdog0" && HasIpmi(root);
        var attributes = root + (isIpmi ? Ipmi : $"{Class}/{Path.GetFileName(device)}");
        return (device, attributes, isIpmi ? "IPMI" : Read($"{attributes}/identity"));
    }

    private static Finding LookAt(string path, string root)
    {
        if (!File.Exists(root + path))
        {
            return Finding.Critical(
                Check, $"The settings name {path}, and there is no such device.",
                "Have the core load its module: run 'systemctl edit microkerneld', and add a line such as "
                + "'ExecStartPre=-/sbin/modprobe softdog' to [Service]. Ubuntu ignores watchdogs in modules-load.d.");
        }

        var (device, attributes, identity) = Inspect(path, root);
        var name = Describe(path, identity);
        var holder = HolderOf(device, root);
        var program = holder is null ? null : Read($"{holder}/comm");
        if (program is not (null or Core))
        {
            return Finding.Critical(
                Check, $"{name} is held by {program} (pid {Path.GetFileName(holder)}), so the core cannot arm it.",
                program == "systemd"
                    ? "Set RuntimeWatchdogSec=0 in /etc/systemd/system.conf and run 'systemctl daemon-reexec'."
                    : $"Stop and disable {program}, or name another device in the setting 'watchdog'.");
        }

        if (Read($"{attributes}/nowayout") is "1" or "Y" && identity != "IPMI")
        {
            return Finding.Warning(
                Check, $"{name} cannot be disarmed (nowayout): it resets this host if the core stays stopped.",
                "Load its module with nowayout=0.");
        }

        return holder is not null
            ? Finding.Good(Check, $"{name} is held by the core.")
            : Finding.Warning(
                Check, $"{name} exists, but the core was not seen to hold it.",
                "Run this as root while the node is online, and look for WatchdogFailed in 'mkctl events'.");
    }

    /// <summary>The class leaves out number 0 when another driver has taken /dev/watchdog.</summary>
    private static bool HasIpmi(string root) => Directory.Exists(root + Ipmi) && File.Exists(root + "/dev/watchdog")
        && !Directory.Exists($"{root}{Class}/watchdog0");

    /// <summary>/dev/watchdog and /dev/watchdog0 are one device.</summary>
    private static string Numbered(string path) => Path.GetFileName(path) == "watchdog" ? path + "0" : path;

    /// <summary>The directory in /proc of the process that has a device open; null if none is visible.</summary>
    private static string? HolderOf(string device, string root) => Entries(root + "/proc")
        .Where(process => Path.GetFileName(process).All(char.IsAsciiDigit))
        .FirstOrDefault(process => Entries($"{process}/fd")
            .Any(file => Numbered(Try(() => new FileInfo(file).LinkTarget) ?? "") == device));

    private static string Describe(string name, string identity) => identity.Length > 0 ? $"{name} ({identity})" : name;

    private static string[] Entries(string directory) => Try(() => Directory.GetFileSystemEntries(directory)) ?? [];

    private static string Read(string file) => Try(() => File.ReadAllText(file).Trim()) ?? "";

    /// <summary>Processes exit at any time, and only root may look at all of them.</summary>
    private static T? Try<T>(Func<T?> read)
        where T : class
    {
        try
        {
            return read();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
