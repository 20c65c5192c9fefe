using Microkernel.Model.Agents;
using Microkernel.Scheduling.Configuration;

namespace Microkernel.Scheduling.Observation;

/// <summary>Everything that a plan depends on.</summary>
public sealed record SchedulerInput
{
    /// <summary>Gets the time now; ages of failures are reckoned from it.</summary>
    public required DateTimeOffset Time { get; init; }

    /// <summary>Gets whether this partition has quorum.</summary>
    public required bool Quorate { get; init; }

    /// <summary>Gets whether a fresh cluster still waits for its members: nothing is started and nobody is fenced,
    /// whatever its policy is.</summary>
    public bool Forming { get; init; }

    /// <summary>Gets what is declared.</summary>
    public required ClusterConfiguration Configuration { get; init; }

    /// <summary>Gets what the drivers say of their agents.</summary>
    public AgentTraitsTable Agents { get; init; } = AgentTraitsTable.Shipped;

    /// <summary>Gets every node of the cluster with what was seen on it; their order does not matter.</summary>
    public required IReadOnlyList<NodeObservation> Nodes { get; init; }

    /// <summary>Gets the move requests that are not fulfilled yet; their order does not matter.</summary>
    public IReadOnlyList<RequestedMove> Moves { get; init; } = [];

    /// <summary>Gets the actions that cannot be dispatched now; their order does not matter.</summary>
    public IReadOnlyList<Hold> Holds { get; init; } = [];
}
