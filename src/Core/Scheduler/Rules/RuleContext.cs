using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Rules;

/// <summary>The values against which rules are evaluated.</summary>
/// <param name="Node">The node that is judged.</param>
/// <param name="Resource">The resource that the rule is about; null where it is not declared.</param>
/// <param name="Now">The time.</param>
/// <param name="ChangesAt">Receives each time at which the rule's result changes.</param>
internal sealed record RuleContext(
    Node Node, V1.Object? Resource, DateTimeOffset Now, Action<DateTimeOffset?> ChangesAt)
{
    /// <summary>Gets whether the resource runs on the node, or is being restarted there.</summary>
    public bool RunsThere { get; init; }

    public string? Attribute(string name) =>
        Node.Attribute(name) ?? (name == "#running" && RunsThere ? "true" : null);
}
