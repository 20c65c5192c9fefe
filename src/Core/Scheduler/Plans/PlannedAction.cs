namespace Microkernel.Scheduling.Plans;

/// <summary>One step of a transition.</summary>
public sealed record PlannedAction
{
    /// <summary>Gets the number within the plan, from 1.</summary>
    public required int Id { get; init; }

    /// <summary>Gets what to do.</summary>
    public required ActionKind Kind { get; init; }

    /// <summary>Gets the node to do it on, or to fence.</summary>
    public required string Node { get; init; }

    /// <summary>Gets the resource; an instance of a globally unique clone ends in ":" and its number. Empty for a
    /// fencing.</summary>
    public string Resource { get; init; } = "";

    /// <summary>Gets the other node of a live migration; empty for everything else.</summary>
    public string Peer { get; init; } = "";

    /// <summary>Gets the numbers of the actions that must have succeeded before; each is lower than
    /// <see cref="Id"/>.</summary>
    public IReadOnlyList<int> After { get; init; } = [];

    /// <summary>Gets whether an earlier plan dispatched it, so that it is only waited for.</summary>
    public bool UnderWay { get; init; }

    /// <summary>Gets what delays its dispatch besides <see cref="After"/>, in one sentence; null for nothing.</summary>
    public string? HeldBy { get; init; }

    /// <summary>Gets whether it can be dispatched now.</summary>
    public bool IsReady => !UnderWay && After.Count == 0 && HeldBy is null;

    /// <summary>Gets the priority of the resource: where not all can begin at once, the highest begins first.</summary>
    public int Priority { get; init; }

    /// <summary>Gets why, in one sentence for people.</summary>
    public required string Reason { get; init; }
}

/// <summary>What an action does. Recurring monitors are no actions: a node monitors what it started.</summary>
public enum ActionKind
{
    /// <summary>
    /// Checks whether the resource is active. Any result other than "stopped" invalidates the plan, and the next plan
    /// takes the result into account.
    /// </summary>
    Probe,

    /// <summary>Makes the resource active.</summary>
    Start,

    /// <summary>Makes the resource inactive.</summary>
    Stop,

    /// <summary>Gives the resource the promoted role.</summary>
    Promote,

    /// <summary>Takes the promoted role from the resource.</summary>
    Demote,

    /// <summary>Begins a live migration on the node that the resource leaves, to <see cref="PlannedAction.Peer"/>.
    /// </summary>
    MigrateTo,

    /// <summary>Ends a live migration on the node that the resource comes to, from <see cref="PlannedAction.Peer"/>.
    /// </summary>
    MigrateFrom,

    /// <summary>Has the resource take changed parameters without a restart.</summary>
    Reload,

    /// <summary>Takes the node's power or storage away; it succeeds when the node is verified off.</summary>
    Fence,
}
