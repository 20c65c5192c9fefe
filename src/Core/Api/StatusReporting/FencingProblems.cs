using Microkernel.Api.Problems;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>The problems of fencing levels that an earlier version accepted and <c>apply</c> now refuses.</summary>
internal static class FencingProblems
{
    /// <summary>Adds a problem for each step that switches, or may switch, another node.</summary>
    public static void Add(List<Problem> problems, ClusterSnapshot snapshot) => problems.AddRange(
        MisdirectedStep.Find(snapshot.Objects.Values, snapshot.Agents)
            .OrderBy(step => step.Level.Name(), StringComparer.Ordinal)
            .DistinctBy(step => step.Level.Name())
            .Select(step => Wording.FenceTarget(step.Level.Name(), step.Device, step.Node, step.Reason)));
}
