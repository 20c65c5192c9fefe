using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Model.Verdicts;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;

namespace Microkernel.Api.Verdicts;

/// <summary>A node is available only if it is seen to be online, and fit for what it is declared for. Pure.</summary>
/// <param name="status">The status, with the problems that were found.</param>
/// <param name="snapshot">The store.</param>
/// <param name="plan">The current plan; null where the planner fails.</param>
/// <param name="isSilent">Whether a node's core does not answer.</param>
internal sealed class NodeJudge(
    GetStatusResponse status, ClusterSnapshot snapshot, Plan? plan, Func<string, bool> isSilent)
{
    public Verdict Of(NodeStatus node)
    {
        var (availability, reason) = Compare(node);
        return new Verdict
        {
            Availability = availability,
            Reason = reason,
            Transient = status.Quorate && node.State == NodeState.Joining && !OnlyProbesNewResources(node),
        };
    }

    private (Availability, string) Compare(NodeStatus node) => node.State switch
    {
        _ when !status.Quorate && node.Name == status.Node => (Availability.Degraded, "it has no quorum"),
        _ when !status.Quorate => (Availability.Unknown, $"{status.Node} has no quorum"),
        NodeState.Offline when GracefulLeave.IsWantedOf(snapshot, node.Name) =>
            (Availability.Stopped, "it is out of service"),
        NodeState.Offline => (Availability.Down, node.Reason),
        not NodeState.Online when !OnlyProbesNewResources(node) => (Availability.Unknown, node.Reason),
        _ when isSilent(node.Name) => (Availability.Unknown, "it does not answer"),
        _ when FaultOf(node) is { } fault => (Availability.Degraded, fault),
        _ when node.Standby => (Availability.Stopped, "it is in standby"),
        _ => (Availability.Available, ""),
    };

    /// <summary>The drill's findings are about a loss that has not happened.</summary>
    private string? FaultOf(NodeStatus node) => plan?.UnhealthyNodes.GetValueOrDefault(node.Name)
        ?? status.Problems
            .Where(problem => problem is { About.Kind: "Node", Severity: >= Severity.Warning }
                && problem.About.Name == node.Name && !problem.Code.StartsWith("MK-DRILL", StringComparison.Ordinal))
            .Select(Headlines.Of).FirstOrDefault()
        ?? (node is { State: NodeState.Online, Reason.Length: > 0 } ? node.Reason : null);

    /// <summary>A node is "joining" while it is probed for what was declared after it had joined.</summary>
    private bool OnlyProbesNewResources(NodeStatus node) => node.State == NodeState.Joining
        && snapshot.Reports.GetValueOrDefault(node.Name)?.Incarnation == snapshot.Members[node.Name].Incarnation
        && Discovery.Unprobed(snapshot, node.Name).All(name =>
            snapshot.Find(V1.Object.SpecOneofCase.Resource, name)!.Metadata is { Generation: 1 } created
            && created.Revision > snapshot.Members.RevisionOf(node.Name));
}
