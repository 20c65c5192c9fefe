using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>
/// Decides when a node that was taken out of service can be switched off. Usually other nodes have recorded that it
/// left; when hosts shut down together, none is left in the end to do so.
/// </summary>
internal static class PowerOffReadiness
{
    /// <summary>An election is over by then, and the others would miss the node.</summary>
    private static readonly TimeSpan ElectionTime = TimeSpan.FromSeconds(3);

    /// <summary>Whether a node without quorum has stopped all that it is going to.</summary>
    public static bool IsHarmlessAlone(
        ClusterSnapshot snapshot, string self, IReadOnlyList<(string Resource, ResourceRecord Record)> active,
        TimeSpan withoutQuorum) =>
        withoutQuorum >= ElectionTime && GracefulLeave.IsWantedOf(snapshot, self)
        && QuorumLossStops.Of(snapshot, self, active).Count == 0;

    /// <summary>Whether nothing is lost with a node, as far as one with a quorum knows.</summary>
    public static bool IsHarmless(ClusterSnapshot snapshot, string node, IQuorum quorum)
    {
        if (!GracefulLeave.IsWantedOf(snapshot, node))
        {
            return false;
        }

        if (snapshot.Resources.NotableOn(node).Any(pair => ActiveState.IsPossible(pair.Value)))
        {
            return false;
        }

        return snapshot.Members.GetValueOrDefault(node)?.State == MemberState.Offline &&
            (quorum.Leader == node
                ? !LeadershipTransfer.Candidates(snapshot, node, quorum).Any()
                    && VoteHeir.Of(snapshot, node, quorum) is null
                : !quorum.IsNeeded(node) && !HasVoteToPassOn(snapshot, node, quorum));
    }

    /// <summary>Whether hosts that stay need the vote of a node that is down, as another voter is lost.</summary>
    public static bool IsNeededForQuorum(ClusterSnapshot snapshot, string node, IQuorum quorum)
    {
        var staying = snapshot.OfKind(V1.Object.SpecOneofCase.Node).Where(other => !other.Node.Leave
            && snapshot.Members.GetValueOrDefault(other.Metadata.Name)?.State == MemberState.Online);
        return IsHarmless(snapshot, node, quorum) && quorum.Votes(node)
            && staying.Any(other => other.Node.Role != V1.NodeRole.Witness)
            && staying.Count(other => quorum.Votes(other.Metadata.Name)) <= quorum.Voters / 2;
    }

    /// <summary>Four voters that are shut down together would take the quorum from all other nodes.</summary>
    private static bool HasVoteToPassOn(ClusterSnapshot snapshot, string node, IQuorum quorum) =>
        quorum.Votes(node) && snapshot.Members.Any(other => other.Value.State == MemberState.Online
            && !quorum.Votes(other.Key) && quorum.CanLead(other.Key) && !snapshot.Removals.ContainsKey(other.Key)
            && !GracefulLeave.IsWantedOf(snapshot, other.Key));
}
