using Etcdserverpb;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// A copy can be moved by hand and its resource edited in the same maintenance. So the definition in its claim is kept
/// until every node has been probed for that too. Pure.
/// </summary>
internal static class EarlierDefinitions
{
    /// <summary>What a change writes, given the state that it leaves with its refreshes.</summary>
    public static IEnumerable<RequestOp> Keep(ClusterSnapshot after) =>
        from pair in after.Resources.Notable
        where pair.Value.Agent.Length > 0 && Refreshes.IsDue(after, pair.Key, pair.Value)
            && Claims.IsHeld(after, pair.Key)
            && Claims.FingerprintOf(pair.Value) != after.FingerprintOf(after.DeclarationOf(pair.Key.Resource)!)
        select Tables.EarlierDefinitions.Put(
            $"{after.Renamed.InstanceNameOf(pair.Key.Resource)}/{pair.Key.Node}", pair.Value);

    /// <summary>The records with whose definitions an instance is probed.</summary>
    public static IEnumerable<ResourceRecord> Of(ClusterSnapshot snapshot, string instance) =>
        snapshot.EarlierDefinitions.Where(pair => InstanceOf(snapshot, pair.Key) == instance)
            .Select(pair => pair.Value);

    /// <summary>Writes that forget those for which all nodes have been probed.</summary>
    public static IEnumerable<RequestOp> Forget(ClusterSnapshot snapshot) =>
        from key in snapshot.EarlierDefinitions.Keys
        let instance = InstanceOf(snapshot, key)
        where snapshot.DeclarationOf(instance) is null
            || !snapshot.Members.Keys.Any(node => Claims.IsUnknown(snapshot, new ResourceOnNode(node, instance)))
        select Tables.EarlierDefinitions.Delete(key);

    private static string InstanceOf(ClusterSnapshot snapshot, string key) =>
        snapshot.Renamed.NameOf(key.Split('/')[0]);
}
