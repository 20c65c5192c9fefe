using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Impacts;

/// <summary>Which nodes operators have taken out of service. Pure.</summary>
internal static class Drains
{
    /// <summary>Whether an operator has asked for a node to be emptied.</summary>
    public static bool IsDrained(this ClusterSnapshot snapshot, string node) =>
        snapshot.Find(Kind.Node, node)?.Node is { Standby: true } or { Leave: true }
        || snapshot.Removals.ContainsKey(node);

    public static bool IsInService(this ClusterSnapshot snapshot, string node) =>
        snapshot.Members.GetValueOrDefault(node)?.State == MemberState.Online && !snapshot.IsDrained(node)
        && !snapshot.FenceRequests.ContainsKey(node);

    public static bool TakesLastHost(ClusterSnapshot before, ClusterSnapshot after) =>
        after.HostCount > 1 && HasUsableHost(before) && !HasUsableHost(after);

    private static bool HasUsableHost(ClusterSnapshot snapshot) => snapshot.Members.Keys.Any(node =>
        snapshot.IsInService(node)
        && snapshot.Find(Kind.Node, node)?.Node is { Maintenance: false, Role: not V1.NodeRole.Witness });
}
