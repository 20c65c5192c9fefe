using Microkernel.Import.Sources;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Cib;

/// <summary>
/// Nodes without a cluster manager of their own: hosts with pacemaker_remote, and guests that are nodes.
/// </summary>
internal static class CibRemoteNodes
{
    private const string Instead =
        "make it a full member (mkctl node add), or run its resources on the other nodes";

    /// <summary>Finds them all before anything is placed, as constraints and devices name them.</summary>
    public static void Read(CibScope cib)
    {
        foreach (var element in cib.IsReplayed ? [] : Below(cib.Configuration))
        {
            if (element is { Name: "primitive" } && element.Find("type")?.Value == "remote"
                && element.Find("provider")?.Value == "pacemaker" && element.Find("id") is { } id)
            {
                cib.RemoteNodes.Add(id.Value);
            }
            else if (element.Name == "nvpair" && element.Find("name")?.Value == "remote-node"
                && element.Find("value") is { Value.Length: > 0 } guest)
            {
                cib.RemoteNodes.Add(guest.Value);
            }
            else if (element.Name == "node" && !IsMember(element)
                && element.Find("uname") is { Value.Length: > 0 } named)
            {
                cib.RemoteNodes.Add(named.Value);
            }
        }
    }

    /// <summary>Tells whether an element <c>node</c> is of a member of the cluster.</summary>
    public static bool IsMember(SourceElement node) => node.Find("type")?.Value is null or "normal" or "member";

    /// <summary>Tells whether an element <c>node</c> is of no member, and reports it.</summary>
    public static bool Takes(SourceElement node, CibScope cib)
    {
        if (cib.IsReplayed || IsMember(node))
        {
            return false;
        }

        node.TakeWhole();
        cib.Context.Say(
            NoCounterpart, node, node.Find("type")?.Value == "ping"
                ? "an address that Heartbeat pinged is not a node: monitor it with an ocf:pacemaker:ping resource"
                : $"it is a node without a cluster manager: {Instead}");
        return true;
    }

    /// <summary>Tells whether a primitive is the connection to such a node, which is no resource here, and reports
    /// it.</summary>
    public static bool Takes(SourceElement element, string id, CibSubject agent, CibScope cib)
    {
        if (agent is not { Class: "ocf", Provider: "pacemaker", Type: "remote" })
        {
            return false;
        }

        element.TakeWhole();
        cib.Context.Say(
            NoCounterpart, element, $"{id} is a host with pacemaker_remote, which has no counterpart: {Instead}");
        return true;
    }

    /// <summary>Tells whether a constraint is about such a node, or one that has left, and reports that it is left
    /// out.</summary>
    public static bool IsAbout(string node, SourceElement constraint, CibScope cib)
    {
        if (cib.IsMember(node))
        {
            return false;
        }

        constraint.TakeWhole();
        cib.Context.Say(
            NoCounterpart, constraint, cib.RemoteNodes.Contains(node)
                ? $"{node} is a node without a cluster manager: {Instead}"
                : $"there is no node {node}; Pacemaker ignores it too");
        return true;
    }

    private static IEnumerable<SourceElement> Below(SourceElement element)
    {
        var open = new Stack<SourceElement>(element.Children);
        while (open.TryPop(out var next))
        {
            yield return next;
            foreach (var child in next.Children)
            {
                open.Push(child);
            }
        }
    }
}
