using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>Finds out from the store whether a fencing would fail, before anything is stopped for it. Pure.</summary>
internal static class FencingObstacle
{
    /// <summary>Why none of a node's levels can work; empty if one may.</summary>
    public static string Of(ClusterSnapshot snapshot, string node)
    {
        var unusable = FencingLevels.Unusable(snapshot).ToLookup(
            one => one.Level.Name(), one => $"fence device {one.Device} is not used: {one.Reason}");
        var obstacles = FencingLevels.Of(snapshot, node)
            .Select(level => unusable[level.Name()].Concat(FailedChecks(snapshot, level.FencingLevel)).FirstOrDefault())
            .ToList();
        return obstacles.Contains(null) ? "" : obstacles.FirstOrDefault() ?? "it has no fence device";
    }

    /// <summary>A device that was changed since its check counts too: it is checked again at once.</summary>
    private static IEnumerable<string> FailedChecks(ClusterSnapshot snapshot, FencingLevelSpec level) =>
        from step in level.Devices
        where snapshot.DeviceChecks.GetValueOrDefault(step.Device) is { Reason.Length: > 0 } check
            && !(check.HasOnlyToFence ? check.OnlyToFence : DeviceProbe.SaysOnlyToFence(check.Reason))
        select $"fence device {step.Device} fails its check";
}
