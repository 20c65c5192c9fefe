using Microkernel.V1;

namespace Microkernel.Model.Goals;

/// <summary>A state that a node can be asked to reach.</summary>
/// <param name="Missing">What is missing; null when it is reached.</param>
public sealed record NodeTarget(Func<GetStatusResponse, NodeStatus, string?> Missing)
{
    /// <summary>Gets the state in which it votes and runs nothing.</summary>
    public static NodeTarget Standby { get; } = new((status, node) => Running(status, node.Name)
        ?? PendingObstacle(status, node.Name) ?? (node.Standby ? null : "it is not in standby"));

    /// <summary>Gets the state in which it may run resources again.</summary>
    public static NodeTarget Unstandby { get; } = new((_, node) => node.Standby ? "it is still in standby" : null);

    /// <summary>Gets the state in which it can be switched off.</summary>
    public static NodeTarget Down { get; } = new(MissingToPowerOff);

    /// <summary>Gets the state in which it is online.</summary>
    public static NodeTarget Up { get; } =
        new((_, node) => node.State == NodeState.Online ? null : $"it is {Word(node)}");

    /// <summary>Gets whether nothing is to run on the node afterwards.</summary>
    public bool Empties => this == Standby || this == Down;

    /// <summary>Returns the goal that some nodes reach this state.</summary>
    public Goal GoalOf(string doing, Func<string, bool> isMeant, string undo) =>
        new EndGoal(doing, (_, instance) => Empties && isMeant(instance.Node))
        {
            Undo = undo,
            AwaitsOthers = this != Down && this != Up,
            IsLeave = this == Down,
            Postponed = status => status.Nodes.Where(node => Empties && isMeant(node.Name) && node.Needed.Length > 0)
                .Select(node => $"{node.Name} waits, because {node.Needed}").FirstOrDefault(),
            Risk = status => status.Nodes.Where(node => this == Down && isMeant(node.Name) && node.NeededForQuorum)
                .Select(node => $"the cluster would now lose its quorum if {node.Name} were switched off")
                .FirstOrDefault(),
            OtherObstacles = status => status.Nodes
                .Where(node => Empties && isMeant(node.Name) && Running(status, node.Name) is null)
                .Select(node => PendingObstacle(status, node.Name)).OfType<string>(),
            Whole = status => status.Nodes.Where(node => isMeant(node.Name))
                .Select(node => Missing(status, node) is { } why ? $"{node.Name}: {why}" : null)
                .DefaultIfEmpty("there is no such node").FirstOrDefault(why => why is not null),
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
