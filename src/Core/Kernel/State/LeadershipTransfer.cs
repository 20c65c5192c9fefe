using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.State;

/// <summary>Hands the leadership over, as when the leader is to leave, be upgraded or be fenced.</summary>
internal static class LeadershipTransfer
{
    /// <summary>The other nodes that are online and would keep the leadership, the best first.</summary>
    public static IEnumerable<Object> Candidates(ClusterSnapshot snapshot, string leader, IQuorum quorum) =>
        snapshot.OfKind(Object.SpecOneofCase.Node)
            .Where(node => node.Name() != leader && !snapshot.FenceRequests.ContainsKey(node.Name())
                && snapshot.Members.GetValueOrDefault(node.Name())?.State == MemberState.Online)
            .Where(node => quorum.CanLead(node.Name()))
            .Where(node => !quorum.WitnessesHandBack || !(IsWitness(node) || quorum.JoinedAsWitness(node.Name())))
            .OrderBy(node => !quorum.Votes(node.Name())).ThenBy(node => node.Node.Leave).ThenBy(IsWitness);

    /// <summary>Has the best candidate that the caller accepts lead. Returns its name; null if there is none.</summary>
    public static async Task<string?> RunAsync(
        ClusterSnapshot snapshot, string leader, IQuorum quorum, CancellationToken ct,
        Func<Object, bool>? accepts = null)
    {
        var successor = Candidates(snapshot, leader, quorum).FirstOrDefault(accepts ?? (_ => true))?.Name();
        if (successor is not null)
        {
            await quorum.HandOverAsync(successor, ct);
        }

        return successor;
    }

    private static bool IsWitness(Object node) => node.Node.EffectiveRole() == NodeRole.Witness;
}
