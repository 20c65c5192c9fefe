using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Transitions;

/// <summary>
/// Limits fencing for failed stops: a resource that cannot be stopped costs one node, and never a second. Pure.
/// </summary>
internal static class FailedStops
{
    /// <summary>
    /// Whether a failed stop blocks its resource, as another one has had a node fenced or is about to.
    /// </summary>
    public static bool MayNotFence(
        ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record, DateTimeOffset now)
    {
        if (record.State != RecordedState.StopFailed)
        {
            return false;
        }

        if (ClaimRules.StateOf(record) == ClaimState.Refused || IsOfUntriedDefinition(snapshot, at, record)
            || IsOfRemovedVersion(snapshot, at, record) || snapshot.Cleanups.ContainsKey(at))
        {
            return true;
        }

        var resource = InstanceNames.ResourceOf(at.Resource);
        var timeout = FailureCounts.TimeoutOf(snapshot, at.Resource);
        var records = snapshot.Resources.Notable
            .Where(pair => InstanceNames.ResourceOf(pair.Key.Resource) == resource
                && (pair.Key == at || !snapshot.Cleanups.ContainsKey(pair.Key)))
            .ToList();
        return records.Exists(pair => FailureCounts.HasCostItsNode(pair.Value, timeout, now)) ||
            records.Where(pair => pair.Value.State == RecordedState.StopFailed)
                .OrderBy(pair => IsStillUp(snapshot, pair.Key.Node, pair.Value))
                .ThenBy(pair => pair.Value.LastFailure?.Time.ToDateTimeOffset())
                .ThenBy(pair => pair.Key.Node, StringComparer.Ordinal)
                .First().Key.Node != at.Node;
    }

    /// <summary>
    /// Whether a probe and a stop have failed with a definition that has never run anywhere. That points to a slip in
    /// it, and not to a fault of the host.
    /// </summary>
    public static bool IsOfUntriedDefinition(ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record) =>
        record is { State: RecordedState.StopFailed, Unconfirmed: true } && !HasRunAnywhere(snapshot, at, record);

    /// <summary>
    /// Whether nothing shows that it has run on its node. An agent that has worked before and now hangs does not count
    /// as that: it points to a stalled host, on which the start may yet complete.
    /// </summary>
    public static bool NeverRan(ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record) =>
        (record.NeverRan || record.Unconfirmed)
        && !(record.LastFailure?.Outcome == (int)Driver.V1.Outcome.TimedOut && HasRunAnywhere(snapshot, at, record));

    /// <summary>Whether the agent refuses a definition that has been replaced, as after an upgrade by hand.</summary>
    private static bool IsOfRemovedVersion(ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record) =>
        StopLadder.Blocks(snapshot, at, record) && ClaimRules.IsRefusal(record.LastFailure)
        && snapshot.DeclarationOf(at.Resource) is { } declared && snapshot.DigestOf(declared) != record.Digest;

    private static bool HasRunAnywhere(ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record) =>
        snapshot.Members.Keys.Any(node =>
            snapshot.Resources.GetValueOrDefault(at with { Node = node }) is { Unconfirmed: false } other
            && other is { State: RecordedState.Started } or { StartSequence: > 0 } && other.Digest == record.Digest);

    private static bool IsStillUp(ClusterSnapshot snapshot, string node, ResourceRecord record) =>
        snapshot.Members.GetValueOrDefault(node)?.State == MemberState.Online
        && !snapshot.InFlightFencings.ContainsKey(node) &&
        !StaleRecordFilter.IsOfEarlierBoot(snapshot, node, record);
}
