using Microkernel.Scheduling.Reporting;

namespace Microkernel.Scheduling.State;

/// <summary>A set of nodes, each with the first reason that was found for it. Immutable.</summary>
internal sealed class NodeReasons
{
    private readonly NodeReasons? _earlier;
    private readonly Reason? _reason;

    private NodeReasons(NodeReasons? earlier, NodeSet nodes, Reason? reason)
    {
        _earlier = earlier;
        Nodes = nodes;
        _reason = reason;
    }

    public static NodeReasons None { get; } = new(null, NodeSet.None, null);

    public NodeSet Nodes { get; }

    public NodeReasons With(NodeSet nodes, Reason reason) =>
        (nodes - Nodes).IsEmpty ? this : new(this, Nodes | nodes, reason);

    public NodeReasons With(int node, Reason reason) => With(NodeSet.Of(node), reason);

    /// <summary>Adds the reasons of another set for the given nodes.</summary>
    public NodeReasons With(NodeReasons others, NodeSet among) =>
        others._earlier is null ? this : With(others._earlier, among).With(others.Nodes & among, others._reason!);

    /// <summary>
    /// Returns the reason for a node, about that node unless it names another; null where nothing was found.
    /// </summary>
    public Reason? At(Node node)
    {
        if (!Nodes.Has(node.Index))
        {
            return null;
        }

        var first = this;
        while (first._earlier!.Nodes.Has(node.Index))
        {
            first = first._earlier;
        }

        return first._reason!.Node.Length > 0 ? first._reason : first._reason with { Node = node.Name };
    }
}
