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
           select ProblemKind.NodeSuspect.About("Node", node,
               $"{node} is silent, but may only be paused or cut off. It is lost unless it answers within its grace "
               + $"period of {DurationText.Format(snapshot.Cluster.GracePeriod)}.",
               $"Wait. To recover its resources now: mkctl fence {node}"),
        .. from report in snapshot.Reports.Values
           from miss in report.NearMisses
           where snapshot.Members.ContainsKey(miss.Key)
           where (now - miss.Value.Time.ToDateTimeOffset()).Duration() < NearMisses.ShownFor
           group miss.Value by miss.Key into misses
           let worst = misses.MaxBy(miss => miss.Silence)!
           select ProblemKind.NearMiss.About("Node", misses.Key,
               $"{misses.Key} was silent for {worst.Silence.ToTimeSpan().TotalSeconds:F1} s in the last hour, and "
               + $"answered in time. A node is lost after about {snapshot.Cluster.Tolerance.TotalSeconds:F0} s.",
               "Look for a snapshot or a network change. If longer pauses are possible, raise gracePeriod."),
    ];
}
