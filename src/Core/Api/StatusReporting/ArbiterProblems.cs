using Microkernel.Api.Problems;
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
            yield return Wording.ArbiterUnused(device, fault);
        }
        else if (reports.SelectMany(one => one.Arbiter?.Problems.Select(problem => $"on {one.Node}, {problem}") ?? [])
            .ToList() is [_, ..] all)
        {
            yield return Wording.ArbiterDisk(device, string.Join("; ", all));
        }
    }
}
