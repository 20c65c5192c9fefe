using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Verification;

namespace Microkernel.Drivers.Drbd;

/// <summary>Decides why this node's copy cannot take over from a primary that runs. Pure.</summary>
internal static class CopyObstacles
{
    public static ResourceObstacle? Of(DrbdResource resource)
    {
        if (resource.Last is not { IsPrimary: false } state || state.Disks.All(disk => disk.IsClient))
        {
            return null;
        }

        var copy = $"its copy of {resource.Name}";
        if (resource.SplitFrom.Count > 0)
        {
            return new(DrbdResource.SplitBrain, $"{copy} is one side of a split brain (see 'mkctl drbd resolve')");
        }

        if (state.Disks.Any(disk => disk.IsLost))
        {
            return new(DrbdResource.Diskless, $"{copy} has lost its disk");
        }

        if (resource.Finding == Finding.Suspect)
        {
            return new(FindingPolicy.Code, $"{copy} differs from the one in use (see 'mkctl drbd repair')");
        }

        // A connected copy catches up by itself, and the attribute "needs:" has a drain wait for that.
        if (state.IsConnected || resource.IsLastGoodCopy)
        {
            return null;
        }

        var condition = state.Disks.Select(disk => disk.State).FirstOrDefault(disk => disk != "UpToDate") switch
        {
            "Inconsistent" => "is inconsistent",
            "Outdated" => "is outdated",
            _ => "may have missed writes",
        };
        return new(
            state.StandingAlone.Any() ? DrbdResource.StandAlone : DrbdResource.Disconnected,
            $"{copy} {condition}, and is connected to no other copy");
    }
}
