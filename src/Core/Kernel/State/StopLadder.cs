using Microkernel.Driver.V1;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.State;

/// <summary>
/// What follows a failed stop that has no <c>onFail</c> (ADR 0070). It is repeated until its timeout has passed. Then
/// its resource is blocked, and it is tried again from time to time. The scheduler fences the node only as a last
/// resort, and the node then gets its power back. Pure.
/// </summary>
internal static class StopLadder
{
    /// <summary>The first and the longest pause within the timeout. Each is twice the one before.</summary>
    public static readonly TimeSpan FirstRepeat = TimeSpan.FromSeconds(1), LongestRepeat = TimeSpan.FromSeconds(8);

    /// <summary>The same while the resource is blocked.</summary>
    public static readonly TimeSpan FirstRetry = TimeSpan.FromSeconds(30), LongestRetry = TimeSpan.FromMinutes(5);

    /// <summary>Whether a stop is repeated while it has time. What has never run gains nothing from a wait.</summary>
    public static bool Repeats(ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record, Outcome outcome) =>
        (outcome, record) is (Outcome.Failed, { Unconfirmed: false })
            or (Outcome.FailedHere or Outcome.FailedEverywhere, { Unconfirmed: false, NeverRan: false })
        && Applies(snapshot, at);

    public static bool Blocks(ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record) =>
        record.State == RecordedState.StopFailed && Applies(snapshot, at);

    /// <summary>Whether a leader that fences this node does so as the last resort, or continues with that.</summary>
    public static bool EndsInFencing(ClusterSnapshot snapshot, string node) => !snapshot.FenceRequests.ContainsKey(node)
        && (snapshot.InFlightFencings.GetValueOrDefault(node) is { IsLastResort: true }
            || ((snapshot.Members.GetValueOrDefault(node)?.State == MemberState.Online
                    || snapshot.FenceResults.GetValueOrDefault(node)?.Failures > 0)
                && snapshot.Resources.NotableOn(node).Any(pair => Blocks(snapshot, pair.Key, pair.Value))));

    private static bool Applies(ClusterSnapshot snapshot, ResourceOnNode at) =>
        snapshot.IsManagedOn(at.Resource, at.Node) && snapshot.DeclarationOf(at.Resource)?.Resource.Operations
            .Any(one => one is { Operation: V1.Operation.Stop, OnFail: not V1.OnFail.Unspecified }) != true;
}
