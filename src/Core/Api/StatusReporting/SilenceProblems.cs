using Microkernel.Api.Problems;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>The problems of nodes that are in their grace period, or were lately.</summary>
internal static class SilenceProblems
{
    /// <summary>Since when the leader waits for a silent node; null where it does not.</summary>
    public static DateTimeOffset? SuspectSince(ClusterSnapshot snapshot, string node) =>
        snapshot.Members.GetValueOrDefault(node)?.State == MemberState.Online
            ? snapshot.Reports.GetValueOrDefault(snapshot.Leader?.Node ?? "")?.Suspects.GetValueOrDefault(node)
                ?.ToDateTimeOffset()
            : null;

    public static IEnumerable<Problem> Of(ClusterSnapshot snapshot, DateTimeOffset now) =>
    [
        .. from node in snapshot.Members.Keys
           where SuspectSince(snapshot, node) is not null
           select Wording.NodeSuspect(node, snapshot.Cluster.GracePeriod),
        .. from report in snapshot.Reports.Values
           from miss in report.NearMisses
           where snapshot.Members.ContainsKey(miss.Key)
           where (now - miss.Value.Time.ToDateTimeOffset()).Duration() < NearMisses.ShownFor
           group miss.Value by miss.Key into misses
           let worst = misses.MaxBy(miss => miss.Silence)!
           select Wording.NearMiss(
               misses.Key, worst.Silence.ToTimeSpan().TotalSeconds, snapshot.Cluster.Tolerance.TotalSeconds),
    ];
}
