using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.State;

/// <summary>Finds the nodes that can take over from a leader that is to leave, be upgraded or be fenced.</summary>
internal static class LeadershipTransfer
{
    /// <summary>The other nodes that are online and would keep the leadership, the best first.</summary>
    public static IEnumerable<Object> Candidates(ClusterSnapshot snapshot, string leader, IQuorum quorum) =>
        snapshot.OfKind(Object.SpecOneofCase.Node)
            .Where(node => node.Name() != leader
                && snapshot.Members.GetValueOrDefault(node.Name())?.State == MemberState.Online)
            .Where(node => quorum.CanLead(node.Name()) && (!IsWitness(node) || !quorum.WitnessesHandBack))
            .OrderBy(node => !quorum.Votes(node.Name())).ThenBy(node => node.Node.Leave).ThenBy(IsWitness);

    private static bool IsWitness(Object node) => node.Node.EffectiveRole() == NodeRole.Witness;
}
