using Microkernel.V1;

namespace Microkernel.Model;

/// <summary>
/// What a node's state means. A host is joining after its start, but also whenever it probes a new resource, so a test
/// for <see cref="NodeState.Online"/> only suits code that must know what runs there.
/// </summary>
public static class NodePresence
{
    /// <summary>Tells whether the node is heard. It may run resources, and its watchdog may be armed.</summary>
    public static bool IsPresent(this NodeStatus node) => node.State is NodeState.Online or NodeState.Joining;

    /// <summary>Tells whether the node has joined, even if it has yet to probe resources that came later.</summary>
    public static bool IsOnline(this NodeStatus node) =>
        node is { State: NodeState.Online } or { State: NodeState.Joining, Verdict.Transient: false };

    /// <summary>Returns a host whose agents can be asked, one that has joined if possible; null for none.</summary>
    public static NodeStatus? AnyHost(this GetStatusResponse status) =>
        status.Nodes.Where(node => !node.Witness && node.IsPresent()).MinBy(node => node.State != NodeState.Online);
}
