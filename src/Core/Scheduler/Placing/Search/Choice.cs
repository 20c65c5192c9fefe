using Microkernel.Model;
using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Placing.Search;

/// <summary>One thing to decide: on which node, if any, a copy runs or is promoted.</summary>
internal sealed class Choice(int id, Instance instance, bool isRole, ChoiceSet choiceSet)
{
    /// <summary>A point of score outweighs any number of moves.</summary>
    public const long Point = 1 << 20;

    public int Id => id;

    public Instance Instance => instance;

    public bool IsRole => isRole;

    /// <summary>Gets all choices of its resource and role.</summary>
    public ChoiceSet Set => choiceSet;

    /// <summary>Gets whether its node is fixed, because it or a dependent is unmanaged or blocked.</summary>
    public bool IsPinned { get; init; }

    public NodeSet Allowed { get; set; }

    /// <summary>Gets or sets where it is now.</summary>
    public NodeSet StickyOn { get; set; }

    public required int[] NodeScores { get; set; }

    public int[]? RoleStickiness { get; init; }

    /// <summary>
    /// Gets or sets whether placing it comes before all else, as for a move that an operator asked for.
    /// </summary>
    public bool IsRequested { get; set; }

    public List<PlacementRule> Rules { get; } = [];

    public int[]? Needs => isRole ? null : instance.Needs;

    /// <summary>Gets or sets its node in the best placement found so far; -1: none.</summary>
    public int Best { get; set; } = -1;

    /// <summary>Gets or sets the nodes that are still possible at this point of the search.</summary>
    public NodeSet Domain { get; set; }

    /// <summary>Gets or sets whether it may still end up on no node.</summary>
    public bool IsOptional { get; set; } = true;

    /// <summary>Gets or sets the highest value that is still possible.</summary>
    public long UpperBound { get; set; }

    public bool IsFixed => IsOptional ? Domain.IsEmpty : Domain.Count == 1;

    /// <summary>Gets its node where that is certain at this point of the search; else -1.</summary>
    public int Node => !IsOptional && Domain.Count == 1 ? Domain.First : -1;

    public int ScoreOn(int node) => node < 0 ? 0 : !StickyOn.Has(node) ? NodeScores[node]
        : isRole ? NodeScores[node] + (RoleStickiness?[node] ?? 0)
        : Scores.Add(NodeScores[node], Math.Max(0, instance.Declared.Stickiness));

    /// <summary>Returns what the search maximizes: the score, and below it whether no move is needed.</summary>
    public long ValueOn(int node) => (ScoreOn(node) * Point) + (StickyOn.Has(node) ? 1 : 0);

    public long UpperBoundOf(NodeSet nodes, bool isOptional)
    {
        var top = isOptional ? 0 : long.MinValue;
        foreach (var node in nodes)
        {
            top = Math.Max(top, ValueOn(node));
        }

        return top;
    }
}
