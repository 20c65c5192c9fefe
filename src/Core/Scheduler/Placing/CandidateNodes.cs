using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Placing;

/// <summary>
/// The nodes where an instance may run, or be promoted, and their scores, before other resources are considered.
/// </summary>
/// <param name="Allowed">The usable nodes from which it is not banned.</param>
/// <param name="Bans">Why usable nodes are not among them.</param>
/// <param name="Scores">The score of each node, without stickiness.</param>
internal sealed record CandidateNodes(NodeSet Allowed, NodeReasons Bans, int[] Scores)
{
    /// <summary>Gets what its locations rule out. In <see cref="Bans"/>, a failure may hide that.</summary>
    public NodeReasons LocationBans { get; init; } = NodeReasons.None;

    /// <summary>Gets the nodes where it may keep running, but could not start again.</summary>
    public NodeSet CannotRestartOn { get; init; }

    /// <summary>Gets the part of <see cref="Scores"/> that its agent reports; null: none.</summary>
    public int[]? Reported { get; init; }

    /// <summary>Gets the score that it gains on each node by being promoted there already; null for none.</summary>
    public int[]? RoleStickiness { get; init; }
}
