using Microkernel.Driver.V1;

namespace Microkernel.Driver;

/// <summary>How an action on a resource ended.</summary>
/// <param name="Outcome">How it ended.</param>
/// <param name="State">What the resource does now, as far as the action shows; unspecified when it does not.</param>
/// <param name="Reason">One sentence for people where the outcome is not OK.</param>
public sealed record ResourceResult(Outcome Outcome, ResourceState State, string Reason = "")
{
    /// <summary>The tool's own exit code, where there is one.</summary>
    public int ExitCode { get; init; }

    /// <summary>Last lines of the tool's output, at most 4 KiB, secrets masked.</summary>
    public string Output { get; init; } = "";

    /// <summary>
    /// All of the tool's output, at most 60 KiB, secrets masked; empty where <see cref="Output"/> is all.
    /// </summary>
    public string WholeOutput { get; init; } = "";

    /// <summary>Attributes of the node that the action set.</summary>
    public IReadOnlyList<AttributeChange> Attributes { get; init; } = [];

    /// <summary>
    /// What the resource needs of a node, by the names that nodes have capacities of (an attribute "capacity:NAME");
    /// empty when nothing is known.
    /// </summary>
    public IReadOnlyDictionary<string, int> Utilization { get; init; } = NoUtilization;

    /// <summary>What a command has found or made, by name, for programs.</summary>
    public IReadOnlyDictionary<string, string> Results { get; init; } = NoResults;

    /// <summary>Whether the agent called the resource stopped, and <see cref="StopEvidence"/> overruled it.</summary>
    internal bool IsDoubted { get; init; }

    private static readonly Dictionary<string, int> NoUtilization = [];
    private static readonly Dictionary<string, string> NoResults = [];
}
