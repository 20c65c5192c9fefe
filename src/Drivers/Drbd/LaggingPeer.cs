using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd.Kernel;

namespace Microkernel.Drivers.Drbd;

/// <summary>
/// Covers a gap in DRBD 8.4: the target of a resync calls itself up to date before its source does. If the connection
/// breaks in between, the source keeps writing without fencing the target. So the source's view counts. Pure.
/// </summary>
internal static class LaggingPeer
{
    /// <summary>The attribute in which a node says that its peer is behind. It outlasts the node.</summary>
    public static AttributeChange[] Attributes(DrbdResource resource)
    {
        if (resource is not { Spec: { Hosts.Count: 2, AsksCore: true }, Last: { Replications.Count: > 0 } state })
        {
            return [];
        }

        var isAhead = state.IsUpToDate && state.Replications.Any(peer => peer.IsBehind);
        return isAhead || state.Replications.All(peer => peer.IsCurrent)
            ? [new() { Name = NameOf(resource), Value = isAhead ? "true" : "", Lasting = true }]
            : [];
    }

    /// <summary>Whether this node has lost a peer that had not yet seen it catch up.</summary>
    public static bool IsThisNode(DrbdResource resource, DrbdState state) =>
        state is { IsPrimary: false, IsUpToDate: true, IsConnected: false }
        && !state.Replications.Any(peer => peer.IsBehind) && IsPeerAhead(resource);

    public static bool IsPeerAhead(DrbdResource resource) =>
        resource.Nodes.IntersectBy(resource.Spec.PeersOf(resource.Node).Select(peer => peer.Node), one => one.Name)
            .Any(peer => peer.Attributes.ContainsKey(NameOf(resource)));

    private static string NameOf(DrbdResource resource) => $"ahead:{resource.Name}";
}
