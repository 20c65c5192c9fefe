using System.Security.Cryptography;
using System.Text;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// Decides which devices must unfence a node before it may run anything, such as those that cut off storage. The
/// manifest may ask for it; if the agent's metadata does, it applies whatever the manifest says. Pure.
/// </summary>
internal static class UnfencingPolicy
{
    /// <summary>Whether a device has to let nodes in.</summary>
    public static bool IsNeeded(ClusterSnapshot snapshot, string device) =>
        snapshot.Find(Object.SpecOneofCase.FenceDevice, device)?.FenceDevice is { } spec &&
        (spec.Unfence || snapshot.Agents.OfFenceAgent(spec.Agent).NeedsUnfencing ||
            snapshot.FenceAgents.GetValueOrDefault(spec.Agent) is { Automatic: true });

    /// <summary>The steps of a node's levels whose device lets it in, each device once.</summary>
    public static IEnumerable<FencingStep> StepsOf(ClusterSnapshot snapshot, string node) =>
        FencingLevels.Of(snapshot, node).SelectMany(level => level.FencingLevel.Devices)
            .Where(step => IsNeeded(snapshot, step.Device)).DistinctBy(step => step.Device);

    /// <summary>Devices that have not unfenced the incarnation of a node that reports.</summary>
    public static IEnumerable<string> Missing(ClusterSnapshot snapshot, string node) =>
        StepsOf(snapshot, node).Where(step => !IsUnfenced(snapshot, node, step)).Select(step => step.Device);

    /// <summary>Whether a device has unfenced the incarnation of a node that reported last, with the parameters of
    /// now.</summary>
    public static bool IsUnfenced(ClusterSnapshot snapshot, string node, FencingStep step) =>
        snapshot.Reports.GetValueOrDefault(node) is { } report && report.UnfencedBy.Contains(step.Device) &&
        report.UnfencedAs.GetValueOrDefault(step.Device) == Fingerprint(snapshot, node, step);

    /// <summary>
    /// Whether a node was cut from its storage and still runs what it ran then: given access again, it would write what
    /// it had in mind. Only a reboot ends that.
    /// </summary>
    public static bool MustReboot(ClusterSnapshot snapshot, string node) =>
        snapshot.Members.GetValueOrDefault(node)?.Proof is { BootId: { Length: > 0 } boot } &&
        snapshot.Reports.GetValueOrDefault(node)?.BootId == boot;

    /// <summary>
    /// The boot that has to end before a node is unfenced again after a level's fence action; empty where it has power
    /// only.
    /// </summary>
    public static string BootToEnd(ClusterSnapshot snapshot, string node, FencingLevelSpec level) =>
        level.Devices.Any(step => IsNeeded(snapshot, step.Device))
            ? snapshot.Reports.GetValueOrDefault(node)?.BootId ?? ""
            : "";

    /// <summary>Stands for all that a device is told about a node.</summary>
    public static string Fingerprint(ClusterSnapshot snapshot, string node, FencingStep step)
    {
        var device = snapshot.Find(Object.SpecOneofCase.FenceDevice, step.Device)?.FenceDevice ?? new FenceDeviceSpec();
        var text = new StringBuilder(device.Agent).Append('\n').Append(device.HostMap.GetValueOrDefault(node))
            .Append('\n');
        foreach (var (name, value) in device.Parameters.Concat(step.Parameters)
            .OrderBy(one => one.Key, StringComparer.Ordinal))
        {
            text.Append(name).Append('=').Append(value).Append('\n');
        }

        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text.ToString())).AsSpan(0, 8));
    }
}
