using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Placing.Search;

/// <summary>A constraint between choices.</summary>
internal abstract class PlacementRule
{
    protected PlacementRule(ChoiceSet follower, ChoiceSet leader)
    {
        Follower = follower;
        Leader = leader;
        Choices = follower == leader ? [.. follower.Choices]
            : [.. follower.Choices, .. follower.Except?.Choices ?? [], .. leader.Choices, .. leader.Except?.Choices
                ?? []];
        foreach (var choice in Choices)
        {
            choice.Rules.Add(this);
        }
    }

    public ChoiceSet Follower { get; }

    public ChoiceSet Leader { get; }

    public Choice[] Choices { get; }

    /// <summary>Gets whether it only says on which nodes instances of the follower may begin.</summary>
    public bool IsOnlyForStarts { get; init; }

    public bool IsQueued { get; set; }

    /// <summary>Gets whether it holds whatever is still to be decided.</summary>
    public virtual bool IsSettled => false;

    /// <summary>
    /// Removes the nodes that would violate it from its choices. Returns false if it is violated, at the latest when
    /// all choices are fixed.
    /// </summary>
    public abstract bool Enforce(SearchState search);
}

/// <summary>
/// A mandatory dependency: the follower runs only in the vicinity of enough instances of the leader, except on some
/// nodes.
/// </summary>
internal sealed class NeedRule(
    ChoiceSet follower, ChoiceSet leader, NodeEquivalence equivalence, NodeSet exempt, int enough = 1)
    : PlacementRule(follower, leader)
{
    public override bool IsSettled => equivalence == NodeEquivalence.Anywhere
        && Math.Max(Leader.Count?.Least ?? 0, Leader.Choices.Count(choice => !choice.IsOptional)) >= enough;

    public override bool Enforce(SearchState search)
    {
        var possible = enough > 1 && Math.Min(Leader.Max, Leader.Choices.Count(choice => choice.Domain.Any)) < enough
            ? NodeSet.None : Leader.Possible;
        if (!Follower.Forbid(search, NodeSet.All - equivalence.Around(possible) - exempt))
        {
            return false;
        }

        var certain = Leader.Certain;
        var unbound = exempt | (Follower.Except?.Possible ?? NodeSet.None);
        foreach (var choice in Follower.Choices)
        {
            if (choice.IsOptional || choice.Domain.Meets(unbound))
            {
                continue;
            }

            var around = equivalence.Around(choice.Domain);
            if (!certain.Meets(around) && !Leader.Require(search, around))
            {
                return false;
            }
        }

        return true;
    }
}

/// <summary>
/// A mandatory anti-colocation: the two are never in one vicinity, unless the follower is unmanaged or blocked and the
/// leader is there already.
/// </summary>
internal sealed class ApartRule(ChoiceSet follower, ChoiceSet leader, NodeEquivalence equivalence)
    : PlacementRule(follower, leader)
{
    private readonly NodeSet _exempt = follower.Pinned & equivalence.Around(
        leader.Choices.Aggregate(leader.Pinned, (nodes, choice) => nodes | (choice.StickyOn & choice.Instance.Steady)));

    public override bool Enforce(SearchState search) =>
        Follower.Forbid(search, equivalence.Around(Leader.Certain) - _exempt)
            && Leader.Forbid(search, equivalence.Around(Follower.Certain - _exempt));
}

/// <summary>A score for each node on which the follower is in the vicinity of the leader. It forbids nothing.</summary>
internal sealed class Preference(ChoiceSet follower, ChoiceSet leader, NodeEquivalence equivalence, Colocation source)
    : PlacementRule(follower, leader)
{
    public Colocation Source => source;

    public bool Counts { get; set; } = true;

    public override bool IsSettled => !Counts;

    /// <summary>Gets its score in the best placement.</summary>
    public long Score => ScoreOf(Follower.Placed, Leader.Placed);

    /// <summary>Gets the highest score that is still possible.</summary>
    public long UpperBound =>
        source.Score > 0 ? ScoreOf(Follower.Possible, Leader.Possible) : ScoreOf(Follower.Certain, Leader.Certain);

    public override bool Enforce(SearchState search) => true;

    private long ScoreOf(NodeSet followers, NodeSet leaders) =>
        (long)source.Score * Math.Min(Follower.Max, (followers & equivalence.Around(leaders)).Count);
}
