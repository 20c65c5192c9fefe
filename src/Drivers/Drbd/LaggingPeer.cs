using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd.Kernel;

namespace Microkernel.Drivers.Drbd;

/// <summary>
/// Covers two gaps in DRBD 8.4, where a copy calls itself up to date and is not: the target of a resync does so before
/// its source knows, and an outdated copy does so when it meets a peer without a disk. So the view of the node that was
/// ahead counts, until the two disks have met. Pure.
/// </summary>
internal static class LaggingPeer
{
    /// <summary>The attribute in which a node says that its peer is behind. It outlasts node and disk.</summary>
    public static AttributeChange[] Attributes(DrbdResource resource)
    {
        if (resource is not { Spec: { Hosts.Count: 2, AsksCore: true }, Last: { Replications.Count: > 0 } state })
        {
            return [];
        }

        var isAhead = state.IsUpToDate
            ? state.Replications.Any(peer => peer.IsBehind) && !IsThisNode(resource, state)
            : HasLostDisk(state) && IsPeerOutdated(state);
        var isLevel = state.IsUpToDate && state.Replications.All(peer => peer.IsCurrent);
        AttributeChange[] own = isAhead || isLevel
            ? [new() { Name = NameOf(resource), Value = isAhead ? "true" : "", Lasting = true }]
            : [];
        return resource.IsKept
            ? [.. own, new() { Node = PeersOf(resource).Single(), Name = NameOf(resource), Lasting = true }]
            : own;
    }

    /// <summary>Whether this node cannot see the disk of a peer that had not yet seen it catch up.</summary>
    public static bool IsThisNode(DrbdResource resource, DrbdState state) =>
        state.IsUpToDate && IsPeerAhead(resource) && !IsSurelyCurrent(resource, state);

    /// <summary>Whether this copy counts, whatever was known of the peer's before.</summary>
    public static bool IsSurelyCurrent(DrbdResource resource, DrbdState state) => state.IsUpToDate
        && (state.IsPrimary || resource.IsKept
            || state.Replications.Any(peer => peer.PeerDisk is "UpToDate" or "Inconsistent" or "Outdated"));

    public static bool IsPeerAhead(DrbdResource resource) =>
        resource.WasOutdated || PeersOf(resource).Any(peer => IsAhead(resource, peer));

    public static bool HasLostNewerDisk(DrbdResource resource, DrbdState state) =>
        HasLostDisk(state) && (IsPeerOutdated(state) || IsAhead(resource, resource.Node));

    private static bool HasLostDisk(DrbdState state) => state.Disks.Any(disk => disk.IsLost);

    private static bool IsPeerOutdated(DrbdState state) => state.Replications.Any(peer => peer.PeerDisk == "Outdated");

    private static bool IsAhead(DrbdResource resource, string node) =>
        resource.Nodes.Any(one => one.Name == node && one.Attributes.ContainsKey(NameOf(resource)));

    private static IEnumerable<string> PeersOf(DrbdResource resource) =>
        resource.Spec.PeersOf(resource.Node).Select(peer => peer.Node);

    private static string NameOf(DrbdResource resource) => $"ahead:{resource.Name}";
}
