using Microkernel.Node.V1;

namespace Microkernel.Kernel.State;

/// <summary>Decides whether a resource may be active on a node. Pure.</summary>
internal static class ActiveState
{
    /// <summary>
    /// Whether a record of a node's present boot leaves it possible: all but a finished stop or probe does.
    /// </summary>
    public static bool IsPossible(ResourceRecord record) =>
        record
        is not { State: RecordedState.Stopped, ExpectedFrom: "", Pending: PendingOrder.Unspecified, Unfinished: null };

    /// <summary>
    /// The same as the cluster sees it: nothing is active on a node that is proven off, or has booted since.
    /// </summary>
    public static bool IsPossible(ClusterSnapshot snapshot, string node, ResourceRecord record) => IsPossible(record) &&
        snapshot.Members.GetValueOrDefault(node)?.State != MemberState.Offline
        && !StaleRecordFilter.IsOfEarlierBoot(snapshot, node, record);

    /// <summary>Instances that may be active on a node.</summary>
    public static IEnumerable<string> On(ClusterSnapshot snapshot, string node) =>
        snapshot.Resources.NotableOn(node).Where(pair => IsPossible(snapshot, node, pair.Value))
            .Select(pair => pair.Key.Resource);

    /// <summary>Records of all that may be active anywhere.</summary>
    public static IEnumerable<KeyValuePair<ResourceOnNode, ResourceRecord>> Anywhere(ClusterSnapshot snapshot) =>
        snapshot.Resources.Notable.Where(pair => IsPossible(snapshot, pair.Key.Node, pair.Value));
}
