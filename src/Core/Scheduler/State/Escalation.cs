using Microkernel.Scheduling.Reporting;

namespace Microkernel.Scheduling.State;

/// <summary>Supposes that a node is drained, or fenced, because a resource has failed to stop there.</summary>
internal sealed record Escalation(int Node, string Resource, bool Fences)
{
    public void ApplyTo(ClusterState state)
    {
        var node = state.Nodes[Node];
        if (Fences)
        {
            node.Fencing = new Reason(ReasonKind.LastResort, Resource);
        }
        else
        {
            node.StandbyReason = new Reason(ReasonKind.DrainedForFencing, Resource, node.Name);
        }
    }
}
