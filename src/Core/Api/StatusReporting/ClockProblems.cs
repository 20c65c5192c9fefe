using Microkernel.Api.Problems;
using Microkernel.Kernel.State;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>
/// Reports clocks that differ. The leader compares them with its own, which may be the wrong one, so a node is blamed
/// only if a majority agrees on another time.
/// </summary>
internal static class ClockProblems
{
    /// <summary>Offsets are rounded to this, so those of two equal clocks may differ by it.</summary>
    private const long RoundingSeconds = 10;

    public static IEnumerable<Problem> Of(ClusterSnapshot snapshot, string cluster)
    {
        var leader = snapshot.Leader?.Node ?? "";
        if (snapshot.Reports.GetValueOrDefault(leader) is not { ClockOffsets: { Count: > 0 } offsets })
        {
            return [];
        }

        List<Clock> clocks = [];
        foreach (var (node, _) in OnlineNodes.Reports(snapshot))
        {
            clocks.Add(new Clock(node, offsets.GetValueOrDefault(node)));
        }

        var usual = clocks.Find(one => clocks.Count(one.AgreesWith) * 2 > clocks.Count);
        if (usual is not null)
        {
            return clocks.Where(one => !one.AgreesWith(usual))
                .Select(one => Wording.Clock(one.Node, usual.Node, one.Seconds - usual.Seconds));
        }

        return clocks.OrderByDescending(one => Math.Abs(one.Seconds)).Take(1)
            .Select(one => Wording.ClocksDiffer(cluster, leader, one.Node, one.Seconds));
    }

    private sealed record Clock(string Node, long Seconds)
    {
        public bool AgreesWith(Clock other) => Math.Sign(Seconds) == Math.Sign(other.Seconds)
            && Math.Abs(Seconds - other.Seconds) <= RoundingSeconds;
    }
}
