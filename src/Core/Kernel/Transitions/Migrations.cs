using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Kernel.Transitions;

/// <summary>
/// Derives the state of live migrations from the records of both nodes. While a migration runs, the records say where
/// the resource is; when it was interrupted, because a node was lost or its agent failed, the resource may be on either
/// node, and both are probed before anything is started. Pure.
/// </summary>
internal static class Migrations
{
    /// <summary>Whether a migration that broke off leaves open whether a resource is active on a node.</summary>
    public static bool LeaveOpen(
        ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record, IReadOnlyCollection<ActionKey> underWay)
    {
        if (record.Pending != PendingOrder.Unspecified)
        {
            return false;
        }

        if (record.ExpectedFrom.Length > 0)
        {
            // The call to a source that is lost may stay under way until its timeout.
            return !IsOnline(snapshot, record.ExpectedFrom)
                || (!underWay.Contains(new ActionKey(ActionKind.MigrateTo, record.ExpectedFrom, at.Resource))
                    && !GoesOn(snapshot, at with { Node = record.ExpectedFrom }, at.Node));
        }

        return record.MigratedTo.Length > 0 && record.State == RecordedState.Started &&
            !IsOnline(snapshot, record.MigratedTo);
    }

    /// <summary>Node that a resource has been moved to; null before the end, and when it was not.</summary>
    public static string? Ended(ResourceRecord record) =>
        record.MigratedTo.Length > 0 && record.Pending != PendingOrder.MigrateTo ? record.MigratedTo : null;

    private static bool GoesOn(ClusterSnapshot snapshot, ResourceOnNode source, string destination) =>
        snapshot.Resources.GetValueOrDefault(source) is { } record &&
        record.MigratedTo == destination && record.Incarnation == snapshot.Members[source.Node].Incarnation;

    private static bool IsOnline(ClusterSnapshot snapshot, string node) =>
        snapshot.Members.GetValueOrDefault(node)?.State == MemberState.Online;
}
