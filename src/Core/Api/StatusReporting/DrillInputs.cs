using Microkernel.Driver.V1;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>The parts of the store that a drill's result depends on, and which node runs drills. Pure.</summary>
internal static class DrillInputs
{
    /// <summary>
    /// Returns a number that is the same on all nodes, and changes with anything in the store that may change a
    /// verdict.
    /// </summary>
    public static ulong Of(ClusterSnapshot snapshot, IQuorum quorum) =>
        Facts(snapshot, quorum).Aggregate(0UL, (sum, fact) => unchecked(sum + Hash(fact)));

    /// <summary>
    /// The node whose sidecar leads drills: the leader, or else the first that has one; null when none has.
    /// </summary>
    public static string? Examiner(ClusterSnapshot snapshot) =>
        OnlineNodes.With(snapshot, Capability.Drill).MinBy(node => node != snapshot.Leader?.Node);

    private static IEnumerable<string> Facts(ClusterSnapshot snapshot, IQuorum quorum)
    {
        yield return $"{snapshot.ObjectsGuardRevision} {snapshot.Leader?.Node} {quorum.Voters}";
        foreach (var (node, member) in snapshot.Members)
        {
            yield return $"{node} {member.State} {member.Incarnation}";
        }

        foreach (var (node, report) in snapshot.Reports)
        {
            yield return $"{node} {report.Watchdog is null} {report.DiskFull} {report.UnfencedBy.Count}";
            foreach (var driver in report.Drivers)
            {
                yield return $"{node} {driver.Name} {driver.State}";
            }
        }

        foreach (var (at, record) in snapshot.StoredResources.Notable)
        {
            if (record.State != RecordedState.Stopped || record.LastFailure is not null)
            {
                yield return $"{at.Node} {at.Resource} {record.State} {record.Promoted} {record.Failures}";
            }
        }

        foreach (var (device, check) in snapshot.DeviceChecks)
        {
            yield return $"{device} {check.Reason.Length == 0}";
        }

        // The drill's own finding of a dead link would otherwise keep addresses off the host after its repair.
        foreach (var obstacle in NodeAttributes.Obstacles(snapshot))
        {
            yield return $"{obstacle.Node} {obstacle.Resource} {obstacle.Code}";
        }

        // Scores follow the lag of a replica and progress rises all the time: a score counts by its magnitude, progress
        // by being there.
        foreach (var (at, attribute) in snapshot.Attributes)
        {
            if (at.Name.StartsWith("promotion:", StringComparison.Ordinal))
            {
                yield return $"{at.Node} {at.Name} {attribute.Value.Length}";
            }
            else if (at.Name.StartsWith("needs:", StringComparison.Ordinal))
            {
                yield return $"{at.Node} {at.Name} {attribute.Value}";
            }
            else if (at.Name.StartsWith("progress:", StringComparison.Ordinal))
            {
                yield return $"{at.Node} {at.Name}";
            }
        }
    }

    /// <summary>FNV-1a: the runtime's hash of a text differs between processes.</summary>
    private static ulong Hash(string text) =>
        text.Aggregate(14695981039346656037UL, (hash, character) => unchecked((hash ^ character) * 1099511628211UL));
}
