using Microkernel.Api.Problems;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>The problems of fencing levels that are skipped.</summary>
internal static class FencingProblems
{
    /// <summary>Adds a problem for each step that switches, or may switch, another machine.</summary>
    public static void Add(List<Problem> problems, ClusterSnapshot snapshot) => problems.AddRange(
        MisdirectedStep.Find(snapshot.Objects.Values, snapshot.Agents)
            .OrderBy(step => step.Level.Name(), StringComparer.Ordinal)
            .DistinctBy(step => step.Level.Name())
            .Select(step => Wording.FenceTarget(step.Level.Name(), step.Device, step.Node, step.Reason))
            .Concat(FenceTrust.Distrusted(snapshot).Select(one =>
                Wording.FenceTargetSaidOff(one.Level.Name(), one.Device, one.Level.FencingLevel.Node, one.Reason))));
}
