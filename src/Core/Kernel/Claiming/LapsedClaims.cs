using Microkernel.Kernel.State;

namespace Microkernel.Kernel.Claiming;

/// <summary>Finds the records whose claims have ended without a write. Pure.</summary>
internal static class LapsedClaims
{
    /// <summary>
    /// The refreshes that are due because a node in maintenance has lost its claims, by a boot or by going offline. A
    /// person may have moved those resources before that, so every node is probed, as at the end of the maintenance.
    /// </summary>
    public static HashSet<ResourceOnNode> InMaintenance(ClusterSnapshot snapshot) =>
    [
        .. from node in snapshot.Members.Keys
           where snapshot.HasOwnMaintenance(node)
           let lapsed = Math.Max(snapshot.Members.RevisionOf(node), snapshot.Reports.RevisionOf(node))
           from at in On(snapshot, node)
           let scope = Refreshes.All with { Resource = InstanceNames.ResourceOf(at.Resource) }
           where snapshot.Refreshes.GetValueOrDefault(scope) < lapsed
               && snapshot.Refreshes.GetValueOrDefault(Refreshes.All) < lapsed
           select scope,
    ];

    /// <summary>
    /// The records of witnesses whose claims have ended. No probe replaces them, and they would count again once a
    /// restore has made their proof void.
    /// </summary>
    public static IEnumerable<ResourceOnNode> OnWitnesses(ClusterSnapshot snapshot) =>
        from node in snapshot.Members.Keys
        where !snapshot.RunsResources(node) && !snapshot.HasOwnMaintenance(node)
        from at in On(snapshot, node)
        select at;

    /// <summary>The records of a node whose claims have ended with its boot, or because it is off.</summary>
    public static IEnumerable<ResourceOnNode> On(ClusterSnapshot snapshot, string node) =>
        from pair in snapshot.Resources.NotableOn(node)
        where Claims.IsMade(pair.Value) && !Claims.IsHeld(snapshot, pair.Key)
        select pair.Key;
}
