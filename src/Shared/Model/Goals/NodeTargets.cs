using Microkernel.V1;

namespace Microkernel.Model.Goals;

/// <summary>What each <see cref="NodeTarget"/> asks of a status.</summary>
public static class NodeTargets
{
    /// <summary>Tells whether nothing is to run on the nodes afterwards.</summary>
    public static bool Empties(this NodeTarget target) => target is NodeTarget.Standby or NodeTarget.Offline;

    /// <summary>Tells whether a goal is about a node.</summary>
    public static bool Includes(this AwaitedNodes goal, string node) =>
        goal.Names.Count == 0 || goal.Names.Contains(node);

    /// <summary>Returns what is not so yet; null when all is.</summary>
    public static string? Missing(this AwaitedNodes goal, GetStatusResponse status) => NodesOf(goal, status)
        .Select(node => Missing(goal.Target, node, status) is { } why ? $"{node.Name}: {why}" : null)
        .DefaultIfEmpty("there is no such node").FirstOrDefault(why => why is not null);

    /// <summary>Says why the cluster puts the request off until something has ended by itself.</summary>
    public static string? Postponed(this AwaitedNodes goal, GetStatusResponse status) => NodesOf(goal, status)
        .Where(node => goal.Target.Empties() && node.Needed.Length > 0)
        .Select(node => $"{node.Name} waits, because {node.Needed}").FirstOrDefault();

    /// <summary>Says why a node that has left must not be switched off.</summary>
    public static string? Risk(this AwaitedNodes goal, GetStatusResponse status) => NodesOf(goal, status)
        .Where(node => goal.Target == NodeTarget.Offline && node.NeededForQuorum)
        .Select(node => $"the cluster would now lose its quorum if {node.Name} were switched off").FirstOrDefault();

    /// <summary>Returns what keeps the nodes from being emptied, although the status lists nothing there.</summary>
    public static IEnumerable<string> UnlistedObstacles(this AwaitedNodes goal, GetStatusResponse status) =>
        NodesOf(goal, status).Where(node => Running(status, node.Name) is null)
            .Select(node => PendingObstacle(status, node.Name)).OfType<string>();

    private static IEnumerable<NodeStatus> NodesOf(AwaitedNodes goal, GetStatusResponse status) =>
        status.Nodes.Where(node => goal.Includes(node.Name));

    private static string? Missing(NodeTarget target, NodeStatus node, GetStatusResponse status) => target switch
    {
        NodeTarget.Standby => Running(status, node.Name) ?? PendingObstacle(status, node.Name)
            ?? (node.Standby ? null : "it is not in standby"),
        NodeTarget.Active => node.Standby ? "it is still in standby" : null,
        NodeTarget.Offline => MissingToPowerOff(status, node),
        _ => node.State == NodeState.Online ? null : $"it is {Word(node)}",
    };

    private static string? PendingObstacle(GetStatusResponse status, string node) => status.Pending.FirstOrDefault(
        pending => pending is { Kind: PendingKind.Standby or PendingKind.Leave, Obstacle.Length: > 0 }
            && pending.About.Name == node)?.Obstacle;

    /// <summary>Returns what runs on a node, in words; null for nothing.</summary>
    private static string? Running(GetStatusResponse status, string node)
    {
        var names = status.Resources.Where(resource => resource.Nodes.Contains(node)
            || resource.Instances.Any(one => one.Node == node))
            .Select(resource => resource.Name);
        return string.Join(", ", names) is { Length: > 0 } text ? $"still active there: {text}" : null;
    }

    /// <summary>
    /// An earlier core does not say it of the last host; there an offline one that is no longer needed to decide will
    /// do.
    /// </summary>
    private static string? MissingToPowerOff(GetStatusResponse status, NodeStatus node) =>
        node.MayPowerOff || node.NeededForQuorum ? null
        : node is { State: NodeState.Offline, Voter: true } && status.HasChosenVoters()
            ? "its vote has yet to pass to another node"
        : node.State == NodeState.Offline && status.Voters != 2 ? null
        : node.State == NodeState.Offline ? "the other host cannot continue without it yet"
        : Running(status, node.Name) ?? (node.Groups.Count > 0
            ? $"its drivers belong to the groups {string.Join(", ", node.Groups)}: end what it shares with other nodes, as mounts"
            : $"it is {Word(node)}");

    private static string Word(NodeStatus node) => node.State.ToString().ToLowerInvariant();
}
