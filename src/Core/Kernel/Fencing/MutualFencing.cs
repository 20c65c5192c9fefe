using Etcdserverpb;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// Of two nodes that ask for each other to be fenced, as DRBD's primaries do, only one is fenced. Pure.
/// </summary>
internal static class MutualFencing
{
    /// <summary>Whether a request has to wait, because its target has asked first.</summary>
    public static bool IsSecond(ClusterSnapshot snapshot, string origin, string target) =>
        origin != target && snapshot.FenceRequests.GetValueOrDefault(origin)?.Origin == target;

    /// <summary>
    /// Drops the request against a leader if the node that made it was fenced before it could be carried out.
    /// </summary>
    public static List<RequestOp> DropLosers(ClusterSnapshot snapshot, string leader) =>
        snapshot.FenceRequests.GetValueOrDefault(leader) is { Origin: var origin } && origin != leader
        && snapshot.Members.GetValueOrDefault(origin) is { State: MemberState.Offline, Proof: not null }
        && snapshot.Members.RevisionOf(origin) > snapshot.FenceRequests.RevisionOf(leader)
            ? [Tables.FenceRequests.Delete(leader)]
            : [];
}
