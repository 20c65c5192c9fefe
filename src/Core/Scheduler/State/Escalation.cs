using Microkernel.Scheduling.Reporting;

namespace Microkernel.Scheduling.State;

/// <summary>Supposes what becomes of a node on which a resource has failed to stop.</summary>
internal sealed record Escalation(int Node, Reason? Fencing = null, Reason? Drain = null, Reason? Reprieve = null)
{
    public void ApplyTo(ClusterState state)
    {
        var node = state.Nodes[Node];
        node.Fencing ??= Fencing;
        node.StandbyReason = Drain ?? node.StandbyReason;
        node.Reprieve = Drain is null ? Reprieve : new Reason(ReasonKind.DrainComesFirst);
    }
}
