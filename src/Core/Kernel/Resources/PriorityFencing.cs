using Microkernel.Kernel.State;
using Microkernel.Model;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Decides which of two partitioned nodes fences first: the one that has the only current copy of some data, or else
/// the one that runs more, by the priority of its resources. The other waits for <c>priorityFencingDelay</c>, and is
/// off before that is over. Pure.
/// </summary>
internal static class PriorityFencing
{
    /// <summary>How long a node waits before it fences the other of two.</summary>
    /// <param name="snapshot">What both had last seen of the cluster.</param>
    /// <param name="self">The node that would fence.</param>
    /// <param name="target">The other one.</param>
    public static TimeSpan Of(ClusterSnapshot snapshot, string self, string target) =>
        Yields(snapshot, self, target) ? snapshot.Cluster.PriorityFencingDelay : TimeSpan.Zero;

    /// <summary>Whether a node lets the other of two fence first.</summary>
    public static bool Yields(ClusterSnapshot snapshot, string self, string target)
    {
        var needed = SolelyNeeded(snapshot, self, target);
        var own = (needed.Contains(self), WeightOf(snapshot, self));
        var others = (needed.Contains(target), WeightOf(snapshot, target));
        // Both compare the same, so exactly one of them waits.
        return own != others ? own.CompareTo(others) < 0 : string.CompareOrdinal(self, target) > 0;
    }

    /// <summary>A core of 0.4.0 does not count these, and the two must agree.</summary>
    private static List<string> SolelyNeeded(ClusterSnapshot snapshot, string self, string target) =>
        snapshot.Reports.GetValueOrDefault(self)?.Version == snapshot.Reports.GetValueOrDefault(target)?.Version
            ? [.. NeededNodes.Needs(snapshot).Where(need => need.Nodes.Length == 1).Select(need => need.Nodes[0])]
            : [];

    /// <summary>
    /// One more for each resource and for each promoted one, so that these win where nobody has given priorities.
    /// </summary>
    private static long WeightOf(ClusterSnapshot snapshot, string node) =>
        ActiveState.On(snapshot, node).Sum(instance =>
            snapshot.DeclarationOf(instance) is not { } resource ? 0L
            : snapshot.PriorityOf(resource) + (snapshot.Resources[new(node, instance)].Promoted ? 2L : 1L));
}
