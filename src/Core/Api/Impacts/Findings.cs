using Microkernel.Kernel.State;

namespace Microkernel.Api.Impacts;

/// <summary>What nodes and sidecars have said when they were asked about a change.</summary>
/// <param name="Reported">The store before the change, with the latest obstacles and attributes.</param>
internal sealed record Findings(ClusterSnapshot Reported)
{
    /// <summary>The nodes that count as online, but whose cores do not respond.</summary>
    public IReadOnlyCollection<string> Silent { get; init; } = [];

    /// <summary>The agents that were removed after the last probe.</summary>
    public IReadOnlyCollection<(string Node, string Agent)> MissingAgents { get; init; } = [];

    /// <summary>What agents' own checks have just said on the nodes where services return or restart.</summary>
    public IReadOnlyCollection<V1.TakeoverObstacle> Objections { get; init; } = [];
}
