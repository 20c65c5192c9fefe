using Microkernel.Core.Membership;
using Microkernel.Core.Resources;
using Microkernel.Core.State;
using Microkernel.Node.V1;

namespace Microkernel.Core.Overview;

/// <summary>
/// Tells when a node that was taken out of service can be switched off. Usually others have noted that it left; of hosts
/// that shut down together, nobody is there in the end to do so.
/// </summary>
internal static class PowerOff
{
    /// <summary>Whether nothing is lost with a node, as far as this one knows.</summary>
    public static bool IsHarmless(ClusterSnapshot snapshot, string node, IQuorum quorum, string self)
    {
        if (!Departure.IsWantedOf(snapshot, node)) return false;
        if (snapshot.ResourcesByNode[node].Any(pair => Activity.IsPossible(pair.Value))) return false;
        if (!quorum.HasQuorum) return node == self;
        return snapshot.Members.GetValueOrDefault(node)?.State == MemberState.Offline
            ? !quorum.IsNeeded(node)
            : quorum.Leader == node && !Succession.Heirs(snapshot, node, quorum).Any();
    }
}
