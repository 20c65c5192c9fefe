using Microkernel.Consensus;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Membership;

/// <summary>Decides when a host without state gets a fresh member in place of its node's former one. Pure.</summary>
internal static class RejoinPolicy
{
    /// <summary>A core that runs answers its leader many times within this, also on a busy host.</summary>
    public static readonly TimeSpan Silence = TimeSpan.FromSeconds(3);

    /// <summary>Says why the host has to wait; null when it may rejoin.</summary>
    /// <param name="snapshot">The store.</param>
    /// <param name="node">Its node.</param>
    /// <param name="former">The node's member; null where it has none.</param>
    /// <param name="sinceAnswer">How long ago that member last answered this leader; null when it never has.</param>
    /// <param name="isBeingFenced">Whether a fence action may still hit the host.</param>
    public static string? Obstacle(
        ClusterSnapshot snapshot, string node, RaftPeer? former, TimeSpan? sinceAnswer, bool isBeingFenced)
    {
        if (isBeingFenced || snapshot.FenceRequests.ContainsKey(node))
        {
            return "its previous instance is being fenced";
        }

        var record = snapshot.Members.GetValueOrDefault(node) ?? new MemberRecord();
        var hasRun = record.Incarnation.Length > 0 || former is { StorageId: not 0 };
        if (hasRun && record.State != MemberState.Offline)
        {
            return "its previous instance is not verified off";
        }

        // A witness, and a node that has left in order or lost only its storage, is offline while it may have power.
        return sinceAnswer < Silence ? "its previous instance still answers" : null;
    }
}
