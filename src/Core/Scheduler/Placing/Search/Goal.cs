using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Placing.Search;

/// <summary>
/// The aim to place a number of a set's choices, or one choice on certain nodes. Goals outrank all scores.
/// </summary>
/// <param name="ChoiceSet">The set.</param>
/// <param name="Rank">The lowest comes first.</param>
/// <param name="Count">How many; 0 where it is about one choice.</param>
/// <param name="Choice">That choice.</param>
/// <param name="Nodes">Its nodes.</param>
internal sealed record Goal(ChoiceSet ChoiceSet, long Rank, int Count, Choice? Choice = null, NodeSet Nodes = default)
{
    public bool IsMet => Choice is null ? ChoiceSet.PlacedCount >= Count : Nodes.Has(Choice.Best);

    public static int Compare(Goal a, Goal b) =>
        (a.Rank, a.ChoiceSet.Position, a.Count, a.Choice?.Id ?? 0)
            .CompareTo((b.Rank, b.ChoiceSet.Position, b.Count, b.Choice?.Id ?? 0));

    /// <summary>
    /// Restricts the search to placements that meet it. Returns false if propagation finds a conflict.
    /// </summary>
    public bool Demand(SearchState search)
    {
        if (Choice is not null)
        {
            return search.Narrow(Choice, Nodes, false) && search.Propagate();
        }

        if (ChoiceSet.Count is not { } rule)
        {
            return search.Narrow(ChoiceSet.Choices[0], NodeSet.All, false) && search.Propagate();
        }

        if (Count > rule.Most)
        {
            return false;
        }

        rule.Least = Count;
        search.Wake(rule);
        return search.Propagate();
    }

    /// <summary>Excludes it after a failed demand, so that later searches do not try it again.</summary>
    public void Abandon(SearchState search)
    {
        if (Choice is not null)
        {
            return;
        }

        if (ChoiceSet.Count is not { } rule)
        {
            search.Narrow(ChoiceSet.Choices[0], NodeSet.None, true);
        }
        else if (Count <= rule.Most)
        {
            rule.Least = Count - 1;
            rule.Most = Count - 1;
            search.Wake(rule);
        }

        search.Propagate();
    }
}
