namespace Microkernel.Scheduling.Plans;

/// <summary>Where a resource is to run.</summary>
/// <param name="Resource">The resource; each instance of a clone has a placement of its own, under the name of its
/// resource, ":" and a number.</param>
/// <param name="Node">The node; null: nowhere.</param>
/// <param name="Reason">One sentence for people.</param>
/// <param name="Promoted">Whether it shall be promoted there.</param>
public sealed record Placement(string Resource, string? Node, string Reason, bool Promoted = false);
