using System.Globalization;
using Microkernel.Model;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Reporting;
using Microkernel.V1;

namespace Microkernel.Scheduling.State;

/// <summary>A node as it was observed, and whether the plan may use it or must fence it.</summary>
internal sealed class Node(int index, NodeObservation seen, ClusterSpec cluster)
{
    public int Index => index;

    public string Name => seen.Name;

    public NodeObservation Seen => seen;

    /// <summary>Gets what its health adds to the score of every resource.</summary>
    public int Health { get; } = HealthOf(seen, cluster);

    /// <summary>Gets or sets why it is fenced; null where it is not.</summary>
    public Reason? Fencing { get; set; }

    /// <summary>Gets or sets why it is not fenced, or not yet, although that would end a block.</summary>
    public Reason? Reprieve { get; set; }

    /// <summary>Gets or sets the failure that has put it in standby.</summary>
    public Reason? StandbyReason { get; set; }

    /// <summary>Gets why nothing can be placed on it; null where something can.</summary>
    public Reason? Obstacle => seen switch
    {
        { Witness: true } => Because(ReasonKind.NodeIsWitness),
        { Condition: NodeCondition.Offline } => Because(ReasonKind.NodeOffline),
        _ when Fencing is not null => Because(ReasonKind.NodeToBeFenced),
        { Condition: NodeCondition.Unclean } => Because(ReasonKind.NodeLost),
        { Condition: NodeCondition.Unknown } => Because(ReasonKind.NodeNotMet),
        { Condition: NodeCondition.Joining } => Because(ReasonKind.NodeJoining),
        { Maintenance: true } => Because(ReasonKind.NodeInMaintenance),
        { Leaving: true } => Because(ReasonKind.NodeLeaving),
        { Standby: true } => Because(ReasonKind.NodeInStandby),
        _ => StandbyReason,
    };

    /// <summary>Gets the health attribute or the failure that drives resources away; null for none.</summary>
    public Reason? WhyUnhealthy => StandbyReason ?? (
        from attribute in seen.Attributes
        where Health < 0 && attribute.Key.StartsWith("#health", StringComparison.Ordinal)
        orderby (ScoreOf(attribute.Value), attribute.Key)
        select Because(ReasonKind.HealthAttribute) with { Text = $"{attribute.Key} is {attribute.Value}" })
        .FirstOrDefault();

    public string? Attribute(string name) => seen.Attributes.GetValueOrDefault(name) ?? name switch
    {
        "#uname" => Name,
        "#id" => seen.Id.ToString(CultureInfo.InvariantCulture),
        "#kind" => "cluster",
        _ => null,
    };

    public Reason Because(ReasonKind reasonKind) => new(reasonKind, Node: Name);

    /// <summary>Returns the score of an attribute value, which is a number or a health colour.</summary>
    public int ScoreOf(string text) => ScoreOf(text, cluster);

    private static int HealthOf(NodeObservation node, ClusterSpec cluster) =>
        cluster.NodeHealthStrategy is NodeHealthStrategy.Unspecified or NodeHealthStrategy.None
            or NodeHealthStrategy.Custom ? 0 : node.Attributes
            .Where(attribute => attribute.Key.StartsWith("#health", StringComparison.Ordinal))
            .OrderBy(attribute => attribute.Key, StringComparer.Ordinal)
            .Select(attribute => ScoreOf(attribute.Value, cluster))
            .Aggregate(cluster.NodeHealthStrategy == NodeHealthStrategy.Progressive
                ? cluster.NodeHealthScores?.Base ?? 0
                : 0, Scores.Add);

    private static int ScoreOf(string text, ClusterSpec cluster)
    {
        var configured = cluster.NodeHealthScores ?? new NodeHealthScores();
        var (green, yellow, red) = cluster.NodeHealthStrategy switch
        {
            NodeHealthStrategy.MigrateOnRed => (0, 0, Scores.MinusInfinity),
            NodeHealthStrategy.OnlyGreen => (0, Scores.MinusInfinity, Scores.MinusInfinity),
            NodeHealthStrategy.Progressive or NodeHealthStrategy.Custom =>
                (configured.Green, configured.Yellow, configured.HasRed ? configured.Red : Scores.MinusInfinity),
            _ => (0, 0, 0),
        };
        return text.ToUpperInvariant() switch
        {
            "GREEN" => green,
            "YELLOW" => yellow,
            "RED" => red,
            _ => Scores.TryParse(text, out var score) ? score : 0,
        };
    }
}
