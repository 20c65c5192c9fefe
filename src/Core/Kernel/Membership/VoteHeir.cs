using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// After a stop of a cluster of two, only the leader votes. If its host shuts down first, the other gets the vote and
/// the leadership, so that it can be started alone. Pure.
/// </summary>
internal static class VoteHeir
{
    /// <summary>The node to which the leader has yet to hand over; null for none.</summary>
    public static string? Of(ClusterSnapshot snapshot, string leader, IQuorum quorum)
    {
        if (quorum is not { IsLeader: true, Pair.Other: var other })
        {
            return null;
        }

        var goes = snapshot.Reports.GetValueOrDefault(leader) is { Left: true, Shutdown: not Shutdown.Unspecified };
        var stays = snapshot.Reports.GetValueOrDefault(other) is { Left: true, Shutdown: Shutdown.Unspecified }
            && quorum.AnsweredWithin(other, snapshot.Cluster.HeartbeatTimeout);
        // A node that was taken out by itself may be unplugged next.
        var wereStoppedTogether = snapshot.Reports.GetValueOrDefault(leader) is { StoppedWithAll: true };
        return goes && stays && wereStoppedTogether && snapshot.RunsResources(other) && !quorum.JoinedAsWitness(other)
            ? other
            : null;
    }
}
