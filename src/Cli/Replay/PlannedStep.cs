namespace Microkernel.Replay;

/// <summary>One step of a transition.</summary>
/// <param name="Number">Number within the transition, from 1.</param>
/// <param name="Operation">As "start".</param>
/// <param name="Resource">The resource; empty for what is done to a node.</param>
/// <param name="Node">The node; empty for marks.</param>
/// <param name="IsMark">Whether nothing is done: it only holds the order.</param>
/// <param name="Reason">Why, in words.</param>
/// <param name="After">Numbers of the steps that must be done before.</param>
public sealed record PlannedStep(
    int Number, string Operation, string Resource, string Node, bool IsMark, string Reason,
    IReadOnlyList<int> After);
