using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>What is wrong with the arbiter of two nodes.</summary>
internal static class ArbiterProblems
{
    public static IEnumerable<Problem> Of(string self, ClusterSnapshot snapshot, NodePair? pair)
    {
        if (pair is null || ArbiterPolicy.DeviceOf(snapshot)?.Name() is not { } device)
        {
            yield break;
        }

        string[] nodes = pair.BothVote ? [.. new[] { self, pair.Other }.Order(StringComparer.Ordinal)] : [self];
        if (ArbiterPolicy.SwitchedOff(snapshot, nodes) is not null)
        {
            yield break;
        }

        var reports = nodes.Select(node => (Node: node, snapshot.Reports.GetValueOrDefault(node)?.Arbiter)).ToList();
        var fault = !pair.BothVote ? reports[0].Arbiter?.Failure is { Length: > 0 } failure
            ? $"{self} cannot use it: {failure}"
            : null
            : ArbiterPolicy.Fault(snapshot, nodes)
                ?? (snapshot.Arbiter.Use == ArbiterUse.InUse ? null : "the nodes have yet to agree on it");
        if (fault is not null)
        {
            yield return ProblemKind.Arbiter.About("FenceDevice", device,
                $"Arbiter {device} is not in use: {fault}. Nothing stops for that.",
                "Repair it; it is taken into use by itself. Until then a host that loses its power is recovered only by another fence device.");
        }
        else if (reports.SelectMany(one => one.Arbiter?.Problems.Select(problem => $"on {one.Node}, {problem}") ?? [])
            .ToList() is [_, ..] all)
        {
            yield return ProblemKind.ArbiterDisk.About("FenceDevice", device,
                $"Arbiter {device} works, but {string.Join("; ", all)}.",
                "Repair it: one more failure takes it out of use.");
        }
    }
}
