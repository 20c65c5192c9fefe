using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Pools;

/// <summary>Runs lvm(8).</summary>
internal static class Lvm
{
    /// <summary>A scan of replicated devices would find guests' own groups, and hang while I/O is suspended.</summary>
    private const string Settings = "devices{filter=[\"r|^/dev/drbd|\"]}";

    private static readonly HostTool Program = new("lvm", "lvm2", DrbdParts.ToolTimeout);

    public static Task<string> RunAsync(CancellationToken deadline, params IReadOnlyList<string> arguments) =>
        Program.RunAsync(deadline, [.. arguments, "--config", Settings]);

    /// <summary>Lists fields of what belongs to a volume group; nothing when there is no such group.</summary>
    public static async Task<string> ListAsync(string report, string fields, string group, CancellationToken deadline)
    {
        var text = await RunAsync(
            deadline, report, "--noheadings", "--units=b", "--nosuffix", "-o", fields, "--select", $"vg_name={group}");
        return text.Trim();
    }
}
