using Microkernel.Cli.Bootstrap;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Output;
using Microkernel.V1;

namespace Microkernel.Cli.Doctor;

/// <summary>Runs all checks of this host.</summary>
internal static class HostChecks
{
    /// <summary>Looks, and changes nothing.</summary>
    /// <param name="session">The way to the cluster, where there is one.</param>
    /// <param name="cancellation">Ends it.</param>
    public static async Task<IReadOnlyList<Finding>> LookAsync(CommandSession session, CancellationToken cancellation)
    {
        var settings = NodeSettings.Read();
        var status = await WaitOption.TryStatusAsync(session, cancellation);
        var now = session.Terminal.Time.GetUtcNow();
        var resources = status is { Quorate: true }
            ? await DeclaredObjects.ListAsync(session, "Resource", cancellation)
            : [];
        var devices = status is { Quorate: true } && settings.Watchdog.Length > 0
            ? await FenceDevicesAsync(session, status.Node, cancellation)
            : [];
        return
        [
            .. ToolCheck.Look(), .. ModuleCheck.Look(), .. ClockCheck.Look(), .. MulticastCheck.Look(),
            .. await PortCheck.LookAsync(settings, cancellation),
            .. await FirewallCheck.LookAsync(settings, resources, cancellation),
            .. WatchdogCheck.Look(settings), .. WatchdogCheck.LookBeside(settings, devices),
            .. PriorityCheck.Look(settings), .. DiskCheck.Look(settings),
            .. await LvmCheck.LookAsync(cancellation),
            .. await PacemakerCheck.LookAsync(session, status, cancellation),
            .. AddressCheck.Look(settings.FirstAddresses, HostAddresses.All(), status),
            .. ClusterCheck.Look(status, now),
        ];
    }

    /// <summary>Says what to fix on a host that is to become a node, a line each.</summary>
    public static async Task<IEnumerable<string>> WarnNewNodeAsync(
        NodeSettings settings, CancellationToken cancellation) =>
        Warnings([.. await FirewallCheck.LookAsync(settings, [], cancellation), .. ClockCheck.Look()]);

    /// <summary>
    /// Prints that for a host that has just become one, and what protects its resources when it fails.
    /// </summary>
    /// <param name="session">Where to print.</param>
    /// <param name="file">The settings of its core.</param>
    /// <param name="node">Its name; null for a witness, which needs no fencing.</param>
    /// <param name="cancellation">Ends it.</param>
    public static async Task RemarkOnNewNodeAsync(
        CommandSession session, string file, string? node, CancellationToken cancellation)
    {
        var settings = NodeSettings.Read(file);
        foreach (var warning in await WarnNewNodeAsync(settings, cancellation))
        {
            session.Remark(warning, Tone.Warning);
        }

        if (node is not null)
        {
            session.Remark($"watchdog: {WatchdogCheck.Look(settings).Single().Message}");
            session.Remark(
                $"fencing: Resources fail over from {node} only if a device can switch it off. Next: "
                + $"mkctl create fence-device NAME AGENT ... --node {node}; then mkctl doctor");
        }
    }

    private static async Task<IEnumerable<V1.Object>> FenceDevicesAsync(
        CommandSession session, string node, CancellationToken cancellation)
    {
        var levels = await DeclaredObjects.ListAsync(session, "FencingLevel", cancellation);
        var devices = await DeclaredObjects.ListAsync(session, "FenceDevice", cancellation);
        return devices.IntersectBy(
            from level in levels
            where level.FencingLevel.Node == node
            from step in level.FencingLevel.Devices
            select step.Device,
            device => device.Metadata.Name);
    }

    private static IEnumerable<string> Warnings(IEnumerable<Finding> findings) => findings
        .Where(finding => finding.Severity != Severity.Info)
        .Select(finding => $"{finding.Check}: {finding.Message} Next: {finding.Remedy}");
}
