namespace Microkernel.Scheduling.Plans;

/// <summary>Why a resource runs nowhere, or is promoted nowhere.</summary>
/// <param name="Resource">Where that begins: the resource itself, or one that it cannot be without.</param>
/// <param name="Cause">What keeps that one from its nodes. Of several, the last in the enumeration counts.</param>
public sealed record Shortfall(string Resource, ShortfallCause Cause)
{
    /// <summary>Gets the nodes to which the cause applies.</summary>
    public IReadOnlyList<string> Nodes { get; init; } = [];

    /// <summary>Gets the constraints that rule out other nodes.</summary>
    public IReadOnlyList<string> Constraints { get; init; } = [];
}

/// <summary>What keeps a resource from a node.</summary>
public enum ShortfallCause
{
    /// <summary>A constraint rules the node out.</summary>
    Constrained,

    /// <summary>The node is in standby, leaves, or is fenced on request.</summary>
    Drained,

    /// <summary>The node is off, unhealthy or in maintenance.</summary>
    NodeUnavailable,

    /// <summary>The node lacks capacity.</summary>
    NoRoom,

    /// <summary>Its agent allows no promotion there.</summary>
    ReplicaNotReady,

    /// <summary>It has failed there, or the node lacks what it needs.</summary>
    FailedThere,

    /// <summary>It may still run on a node that is lost.</summary>
    NodeLost,

    /// <summary>The node has yet to be probed.</summary>
    NotKnown,

    /// <summary>It waits for its node on purpose, because of a shutdown lock or a maintenance.</summary>
    Reserved,

    /// <summary>It is switched off.</summary>
    Disabled,
}
