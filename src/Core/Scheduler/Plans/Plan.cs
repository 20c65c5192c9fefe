using System.Collections.ObjectModel;
using Microkernel.Scheduling.Observation;

namespace Microkernel.Scheduling.Plans;

/// <summary>What to do next, and why.</summary>
public sealed record Plan
{
    /// <summary>Gets where each declared resource shall run, sorted by name.</summary>
    public required IReadOnlyList<Placement> Placements { get; init; }

    /// <summary>Gets the transition: each action comes after all that it waits for. Empty when all is as
    /// wanted.</summary>
    public required IReadOnlyList<PlannedAction> Actions { get; init; }

    /// <summary>Gets what is held up, and what will surprise.</summary>
    public required IReadOnlyList<Notice> Notices { get; init; }

    /// <summary>Gets the demands by resource, except where one instance is asked for and placed.</summary>
    public IReadOnlyDictionary<string, Demand> Demands { get; init; } = ReadOnlyDictionary<string, Demand>.Empty;

    /// <summary>Gets why nodes are avoided for their health or for a failure, by node.</summary>
    public IReadOnlyDictionary<string, string> UnhealthyNodes { get; init; } = ReadOnlyDictionary<string, string>.Empty;

    /// <summary>Gets the nodes of a pair that could run all that is placed; empty in other clusters.</summary>
    public IReadOnlyList<string> StandIns { get; init; } = [];

    /// <summary>Gets the move requests that have ended and can be deleted.</summary>
    public required IReadOnlyList<RequestedMove> FulfilledMoves { get; init; }

    /// <summary>Gets why some of those moves are being undone, by resource.</summary>
    public IReadOnlyDictionary<string, string> FailedMoves { get; init; } = ReadOnlyDictionary<string, string>.Empty;

    /// <summary>Gets when time alone may change the plan, as when a failure expires; null: never.</summary>
    public DateTimeOffset? RecheckAt { get; init; }

    /// <summary>Gets whether the search has shown that no placement is better; false: it ran out of steps, and the
    /// placement is the best that it found.</summary>
    public bool IsProvenBest { get; init; }
}
