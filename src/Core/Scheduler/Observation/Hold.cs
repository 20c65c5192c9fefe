using Microkernel.Scheduling.Plans;

namespace Microkernel.Scheduling.Observation;

/// <summary>
/// An action that cannot be dispatched now, for a reason that only the leader knows. It stays in the plan.
/// </summary>
/// <param name="Kind">The action.</param>
/// <param name="Node">Its node.</param>
/// <param name="Resource">Its resource; empty for a fencing.</param>
/// <param name="Reason">Why, for people, as "a fence driver is being replaced".</param>
public sealed record Hold(ActionKind Kind, string Node, string Resource, string Reason);
