namespace Microkernel.Replay;

/// <summary>What decides where the parts of a resource, group or clone go.</summary>
/// <param name="Choices">One for each primitive or instance; none where there is no such name.</param>
/// <param name="BlockedResources">What is wanted of them and cannot be done, one sentence each.</param>
/// <param name="Notes">What is not planned as Pacemaker does, one sentence each.</param>
/// <param name="Names">All names that can be asked for.</param>
public sealed record SavedExplanation(
    IReadOnlyList<PlacementChoice> Choices, IReadOnlyList<string> HeldUp, IReadOnlyList<string> Notes,
    IReadOnlyList<string> Names);

/// <summary>Where a primitive goes, and what each node is worth to it.</summary>
/// <param name="Resource">The primitive, or the instance of a clone.</param>
/// <param name="Node">The node; null: nowhere.</param>
/// <param name="Reason">Why nowhere, in words; empty where it goes somewhere.</param>
/// <param name="Nodes">The nodes, the best first.</param>
public sealed record PlacementChoice(
    string Resource, string? Node, string Reason, IReadOnlyList<NodeWorth> Nodes);

/// <summary>What a node is worth.</summary>
/// <param name="Node">The node.</param>
/// <param name="Score">The sum; below 0 it cannot run there.</param>
/// <param name="CannotRun">Why nothing can run there; null where it can.</param>
/// <param name="Locations">What makes up the score, in words.</param>
public sealed record NodeWorth(string Node, int Score, string? CannotRun, IReadOnlyList<string> Locations);
