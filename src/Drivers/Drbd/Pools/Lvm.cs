using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Pools;

/// <summary>Runs lvm(8).</summary>
internal static class Lvm
{
    private static readonly HostTool Program = new("lvm", "lvm2", DrbdParts.ToolTimeout);

    private static string? _settings;

    public static async Task<string> RunAsync(CancellationToken deadline, params IReadOnlyList<string> arguments)
    {
        _settings ??= SettingsWith((await Program.TryRunAsync(deadline, "config", "devices/filter")).StandardOutput);
        return await Program.RunAsync(deadline, [.. arguments, "--config", _settings]);
    }

    /// <summary>
    /// Adds to the site's filter: a scan of replicated devices would find guests' own groups, and hang while I/O is
    /// suspended. A discard could undo the erasing of space that passes to a growing volume. Pure.
    /// </summary>
    public static string SettingsWith(string siteFilter)
    {
        var rules = siteFilter.Trim().Split('=', 2) is ["filter", var list] ? list.Trim('[', ']') : "";
        return $"devices{{issue_discards=0 filter=[{$"\"r|^/dev/drbd|\",{rules}".TrimEnd(',')}]}}";
    }

    /// <summary>Lists fields of what belongs to a volume group; nothing when there is no such group.</summary>
    public static async Task<string> ListAsync(string report, string fields, string group, CancellationToken deadline)
    {
        var text = await RunAsync(
            deadline, report, "--noheadings", "--units=b", "--nosuffix", "-o", fields, "--select", $"vg_name={group}");
        return text.Trim();
    }
}
