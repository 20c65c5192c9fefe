using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Resources;

/// <summary>Records that a primary has failed, since its restart may lose what its replicas still have. Pure.</summary>
internal static class FailedPrimaries
{
    /// <summary>Notes how an operation or a monitor has left an instance.</summary>
    /// <param name="next">The record after it.</param>
    /// <param name="hasFailedAsPrimary">Whether it showed that.</param>
    /// <param name="now">The time.</param>
    public static void Note(ResourceRecord next, bool hasFailedAsPrimary, DateTimeOffset now) =>
        next.FailedAsPrimary = IsPrimary(next) ? null : hasFailedAsPrimary ? now.ToTimestamp() : next.FailedAsPrimary;

    /// <summary>
    /// Whether a copy leaves the role to another that has it, or that has been running since before the failure. One
    /// that was started later has no more in its favour than the failed one, so there the agent's scores decide.
    /// </summary>
    public static bool YieldsRole(
        ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record, DateTimeOffset now) =>
        record.FailedAsPrimary is { } failed
        && !(now - failed.ToDateTimeOffset() >= FailureCounts.TimeoutOf(snapshot, at.Resource))
        && snapshot.Members.Where(member => member.Value.State == MemberState.Online)
            .SelectMany(member => NamesOfCopies(snapshot, at).Select(name => new ResourceOnNode(member.Key, name)))
            .Where(other => other != at).Select(other => snapshot.Resources.GetValueOrDefault(other))
            .Any(other => other is { State: RecordedState.Started } && (other.Promoted || other.Since < failed));

    /// <summary>The instances of a globally unique clone each have a name of their own.</summary>
    private static IEnumerable<string> NamesOfCopies(ClusterSnapshot snapshot, ResourceOnNode at)
    {
        var resource = InstanceNames.ResourceOf(at.Resource);
        return resource == at.Resource
            ? [resource]
            : snapshot.Resources.Keys.Select(one => one.Resource)
                .Where(name => InstanceNames.ResourceOf(name) == resource).Distinct();
    }

    private static bool IsPrimary(ResourceRecord record) => record is { State: RecordedState.Started, Promoted: true };
}
