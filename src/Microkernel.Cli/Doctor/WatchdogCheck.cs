namespace Microkernel.Cli.Doctor;

/// <summary>The watchdog that resets a node which must not continue. It is not opened: that would start it.</summary>
internal static class WatchdogCheck
{
    private const string Class = "/sys/class/watchdog";

    /// <summary>Looks which there are, and whether the settings name one.</summary>
    public static IEnumerable<Finding> Look(NodeSettings settings)
    {
        var found = Directory.Exists(Class)
            ? Directory.EnumerateFileSystemEntries(Class).Order(StringComparer.Ordinal).Select(Describe).ToList()
            : [];
        if (settings.Watchdog.Length > 0 && !File.Exists(settings.Watchdog))
        {
            yield return Finding.Critical(
                "watchdog", $"The settings name {settings.Watchdog}, and there is no such device.",
                "Load its module, as 'modprobe softdog', also at boot: /etc/modules-load.d.");
        }
        else if (settings.Watchdog.Length > 0)
        {
            yield return Finding.Good(
                "watchdog", $"{settings.Watchdog} is used; there are {string.Join(", ", found)}.");
        }
        else
        {
            yield return found.Count == 0
                ? Finding.Good("watchdog", "There is none. A node without a power device to fence it needs one.")
                : Finding.Good(
                    "watchdog",
                    $"There are {string.Join(", ", found)}; the core uses none ('watchdog:' in its settings).");
        }
    }

    private static string Describe(string device)
    {
        var identity = Path.Combine(device, "identity");
        return Path.GetFileName(device)
            + (File.Exists(identity) ? $" ({File.ReadAllText(identity).Trim()})" : string.Empty);
    }
}
