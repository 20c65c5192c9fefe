namespace Microkernel.Scheduling.Plans;

/// <summary>How much of a resource the configuration asks for, whether or not the plan achieves it.</summary>
/// <param name="Instances">How many instances should run.</param>
/// <param name="Promoted">How many of them should be promoted.</param>
/// <param name="Obstacle">Why the plan has fewer, or why none should run; empty otherwise.</param>
/// <param name="NoSuccessor">Why none of its replicas could be promoted; empty if one could, or it has none.</param>
public sealed record Demand(int Instances, int Promoted = 0, string Obstacle = "", string NoSuccessor = "")
{
    /// <summary>Gets whether at least one instance has a node.</summary>
    public bool IsPlaced { get; init; }

    /// <summary>Gets why it has no instance, or no promoted one; null if it has.</summary>
    public Shortfall? Shortfall { get; init; }
}
