using Microkernel.Consensus;
using Microkernel.Kernel.Configuration;

namespace Microkernel.Kernel.State;

/// <summary>A voting node, and the one other node without which it may have no quorum.</summary>
/// <param name="Other">Name of the other.</param>
/// <param name="Side">0 on the node with the lower number, 1 on the other.</param>
/// <param name="BothVote">False where this node is the only voter.</param>
internal sealed record NodePair(string Other, uint Side, bool BothVote)
{
    /// <summary>Null where this member has no vote, more than two vote, or it has no other.</summary>
    public static NodePair? Of(RaftStatus status, MemberDirectory members)
    {
        var voters = status.Voters.Union(status.OutgoingVoters).ToList();
        if (!voters.Remove(status.Id) || voters.Count > 1)
        {
            return null;
        }

        var other = voters.Concat(status.EligibleLearners).FirstOrDefault();
        return members.Find(other) is { } found
            ? new NodePair(found.Name, ClusterMember.NumberOf(status.Id) < found.Number ? 0U : 1U, voters.Count == 1)
            : null;
    }
}
