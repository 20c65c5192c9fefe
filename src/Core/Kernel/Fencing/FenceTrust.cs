using System.Security.Cryptography;
using System.Text;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Fencing;

/// <summary>What each target has said of its running node. It proves nothing before it says "on". Pure.</summary>
internal static class FenceTrust
{
    /// <summary>Names what a step switches. Another address or outlet changes it; another timeout does not.</summary>
    public static string KeyOf(ClusterSnapshot snapshot, string node, FencingStep step) =>
        DigestOf(snapshot, node, step, target => target.Identity);

    /// <summary>The same without the login.</summary>
    public static string OutletOf(ClusterSnapshot snapshot, string node, FencingStep step) =>
        DigestOf(snapshot, node, step, target => target.Outlet);

    /// <summary>
    /// The key of what a step has said. A login is often corrected only when the node is lost, so what the outlet said
    /// under the earlier one counts until it answers again.
    /// </summary>
    public static string RecordKeyOf(ClusterSnapshot snapshot, string node, FencingStep step)
    {
        var key = KeyOf(snapshot, node, step);
        if (snapshot.FenceTargets.ContainsKey(key))
        {
            return key;
        }

        var outlet = OutletOf(snapshot, node, step);
        return snapshot.FenceTargets.FirstOrDefault(one => one.Value.Outlet == outlet).Key ?? key;
    }

    public static FenceDeviceSpec SpecOf(ClusterSnapshot snapshot, FencingStep step) =>
        snapshot.Find(Object.SpecOneofCase.FenceDevice, step.Device)?.FenceDevice ?? new();

    /// <summary>Whether a step's proof is its word on the power: storage and a trusted agent have their own.</summary>
    public static bool RestsOnPower(ClusterSnapshot snapshot, FencingStep step) =>
        !SpecOf(snapshot, step).TrustAgent && !UnfencingPolicy.IsNeeded(snapshot, step.Device);

    public static bool IsLost(ClusterSnapshot snapshot, string node, FencingStep step) =>
        snapshot.FenceTargets.GetValueOrDefault(KeyOf(snapshot, node, step)) is { SaidOff: true };

    /// <summary>Whether a device of a level has said "on" while its node was running.</summary>
    public static bool IsEarned(ClusterSnapshot snapshot, FencingLevelSpec level) =>
        level.Devices.Any(step => IsEarned(snapshot, level.Node, step));

    public static bool IsEarned(ClusterSnapshot snapshot, string node, FencingStep step) =>
        snapshot.FenceTargets.GetValueOrDefault(RecordKeyOf(snapshot, node, step)) is { SaidOff: false };

    /// <summary>The last fencing that switched a node off, unless its targets were changed since.</summary>
    public static FencingWorkedRecord? LastWorked(ClusterSnapshot snapshot, string node) =>
        snapshot.FencingWorked.GetValueOrDefault(node) is { } worked
        && !worked.Targets.Except(FencingLevels.StepsOf(snapshot, node).Select(one => KeyOf(snapshot, node, one))).Any()
            ? worked
            : null;

    /// <summary>The longest that a node's present targets have taken since their last test, or zero.</summary>
    public static TimeSpan SlowestFencing(ClusterSnapshot snapshot, string node) =>
        LastWorked(snapshot, node)?.Took.ToTimeSpan() ?? TimeSpan.Zero;

    /// <summary>The levels that must not be used, each with the first device that is to blame.</summary>
    public static IEnumerable<(Object Level, string Device, string Reason)> Distrusted(ClusterSnapshot snapshot) =>
        from level in snapshot.FenceTargets.Values.Any(target => target.SaidOff)
            ? snapshot.OfKind(Object.SpecOneofCase.FencingLevel)
            : []
        let node = level.FencingLevel.Node
        from step in level.FencingLevel.Devices.Where(one => IsLost(snapshot, node, one)).Take(1)
        select (level, step.Device, $"it reported \"off\" while {node} was running");

    private static string DigestOf(
        ClusterSnapshot snapshot, string node, FencingStep step, Func<FenceTarget, string> describe)
    {
        var device = SpecOf(snapshot, step);
        var text = FenceTarget.Of(device, step, node, snapshot.Agents) is { } target
            ? describe(target)
            : $"{step.Device} {device.Agent}";
        return $"{node}/{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, 8)}";
    }
}
