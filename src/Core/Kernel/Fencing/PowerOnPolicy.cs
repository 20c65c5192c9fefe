using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Kernel.Fencing;

/// <summary>Decides whether a fenced host gets its power back. Pure.</summary>
internal static class PowerOnPolicy
{
    /// <param name="snapshot">The store as the fencing began.</param>
    /// <param name="request">The fencing.</param>
    /// <param name="level">The level that has verified the host off.</param>
    /// <param name="isBooting">Whether it was on, and <see cref="MayBeBooting"/>.</param>
    /// <param name="wasOn">Whether this fencing has switched it off, or a withdrawn one may have.</param>
    public static bool IsDue(
        ClusterSnapshot snapshot, FencingRequest request, FencingLevelSpec level, bool isBooting, bool wasOn)
    {
        // A host that this leader has never heard may have been switched on again since its announcement.
        if (snapshot.Reports.GetValueOrDefault(request.Node)?.Shutdown == Shutdown.PowerOff
            && snapshot.Members.GetValueOrDefault(request.Node) is not { MayBeBooting: true })
        {
            return false;
        }

        var isOfPerson = request.IsOfPerson || snapshot.FenceRequests.GetValueOrDefault(request.Node)?.IsTest == true;
        var hasFailed = wasOn && !isOfPerson;
        var isToReboot = (level.PowerOnAfterFailure && hasFailed) || MayBeHealthy(snapshot, request);
        // A port that is opened again would give what failed to stop its disks back.
        return level.PowerOn || isBooting || (isToReboot && PowerDevices.AreAllOf(snapshot, level));
    }

    /// <summary>It was never heard, or has gone in the middle of its drain, as in a reboot that cannot wait.</summary>
    public static bool MayBeBooting(ClusterSnapshot snapshot, string node) =>
        snapshot.Members.GetValueOrDefault(node) is { MayBeBooting: true }
        || (snapshot.Find(Kind.Node, node) is { Node.Leave: true }
            && snapshot.FencingLevelsOf(node).All(level => PowerDevices.AreAllOf(snapshot, level.FencingLevel)));

    private static bool MayBeHealthy(ClusterSnapshot snapshot, FencingRequest request)
    {
        var isOfLeader = request.TakeOver is null || snapshot.InFlightFencings.ContainsKey(request.Node)
            || snapshot.FenceResults.GetValueOrDefault(request.Node)?.Failures > 0;
        return request.Decision is FencingTurn { FollowsOutage: true }
            || (isOfLeader && StopLadder.EndsInFencing(snapshot, request.Node));
    }
}
