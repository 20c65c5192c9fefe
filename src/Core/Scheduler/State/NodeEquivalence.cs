namespace Microkernel.Scheduling.State;

/// <summary>The sets of nodes that a constraint treats as one place.</summary>
/// <param name="peers">The equivalent nodes of each node; null if each is equivalent only to itself.</param>
internal sealed class NodeEquivalence(NodeSet[]? peers)
{
    public static NodeEquivalence SameNode { get; } = new(null);

    public static NodeEquivalence Anywhere { get; } = new([]);

    /// <summary>Returns the nodes that are equivalent to any of the given ones.</summary>
    public NodeSet Around(NodeSet nodes)
    {
        if (peers is null || nodes.IsEmpty)
        {
            return nodes;
        }

        if (this == Anywhere)
        {
            return NodeSet.All;
        }

        var around = NodeSet.None;
        foreach (var node in nodes)
        {
            around |= peers[node];
        }

        return around;
    }
}
