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
            .Select(step => ProblemKind.FenceTarget.About("FencingLevel", step.Level.Name(),
                $"Fence device {step.Device} cannot fence {step.Node}: {step.Reason}. Level {step.Level.Name()} is skipped.",
                $"Give {step.Node} a device or a plug of its own, or: mkctl delete fencinglevel {step.Level.Name()}")));
}
