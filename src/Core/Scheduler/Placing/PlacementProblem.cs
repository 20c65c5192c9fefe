using Microkernel.Scheduling.Placing.Search;
using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Placing;

/// <summary>
/// Placement groups that constraints or capacities connect. Their best placement depends on no other groups.
/// </summary>
internal sealed class PlacementProblem(Optimizer optimizer)
{
    /// <summary>
    /// How often a search is repeated for what the last one made possible, and how deep followers are staged.
    /// </summary>
    private const int Rounds = 3;

    public List<PlacementGroup> Groups { get; } = [];

    /// <summary>Gets the rules between resources, those of leaders first.</summary>
    public List<PlacementRule> Rules { get; } = [];

    /// <summary>Gets the rules by which a follower does not move a leader that runs.</summary>
    public List<PlacementRule> WithoutInfluence { get; } = [];

    /// <summary>Gets the choices that are not pinned.</summary>
    public List<Choice> Choices { get; } = [];

    public bool IsProven { get; private set; }

    public Optimizer Optimizer => optimizer;

    private bool IsUnchanged => Choices.TrueForAll(choice => choice.Best < 0
        ? !choice.StickyOn.Meets(choice.Allowed)
        : choice.StickyOn.Has(choice.Best));

    /// <summary>Sets each choice to its node in the best placement.</summary>
    public void Solve()
    {
        if (Rules.Count > 0 || Choices is not [{ Needs: null, Rules.Count: 0 } lone])
        {
            SolveTied();
            return;
        }

        optimizer.State.PlaceAlone(lone);
        IsProven = true;
    }

    private void SolveTied()
    {
        SolveInStages();
        // Precedence depends on which resources run. Where that matters, the target must be a fixed point: a placement
        // that the next plan would keep.
        if (IsUnchanged || (WithoutInfluence.Count == 0
            && !Rules.Exists(rule => rule is ApartRule || rule.Leader.Except is not null)))
        {
            return;
        }

        var visited = new List<List<int>> { Save() };
        var again = -1;
        Supposing(() =>
        {
            while (again < 0 && visited.Count <= 2 * Rounds)
            {
                Arrive();
                SolveInStages();
                again = visited.FindIndex(Save().SequenceEqual);
                if (again < 0)
                {
                    visited.Add(Save());
                }
            }
        });
        if (again < 0)
        {
            Optimize();
        }

        // Of placements that would follow each other without end, the present one is kept, or else the first.
        foreach (var placement in again < 0 ? [] : visited.Skip(again).Reverse())
        {
            Restore(placement);
            if (IsUnchanged)
            {
                return;
            }
        }
    }

    /// <summary>Runs an action that changes the inputs of the choices, and then restores those inputs.</summary>
    public void Supposing(Action suppose)
    {
        var before = Choices.ConvertAll(
            choice => (choice.StickyOn, choice.Allowed, choice.IsRequested, choice.NodeScores));
        suppose();
        foreach (var (i, choice) in Choices.Index())
        {
            (choice.StickyOn, choice.Allowed, choice.IsRequested, choice.NodeScores) = before[i];
        }
    }

    /// <summary>Treats the best placement as the current one.</summary>
    public void Arrive() => Choices.ForEach(choice => choice.StickyOn = NodeSet.Of(choice.Best));

    public List<int> Save() => Choices.ConvertAll(choice => choice.Best);

    public void Restore(List<int> saved)
    {
        foreach (var (i, choice) in Choices.Index())
        {
            optimizer.State.Place(choice, saved[i]);
        }
    }

    /// <summary>
    /// Places a leader that runs before its followers without influence are looked at, and keeps it there.
    /// </summary>
    private void SolveInStages()
    {
        var waiting = WithoutInfluence.FindAll(rule => rule.Leader.Choices.Exists(choice => choice.StickyOn.Any));
        if (waiting.Count == 0)
        {
            Optimize();
            return;
        }

        Supposing(() =>
        {
            var allowed = Choices.ToDictionary(choice => choice, choice => choice.Allowed);
            for (var stage = 1; waiting.Count > 0; stage++)
            {
                foreach (var rule in waiting)
                {
                    Mute(rule, true);
                }

                Optimize();
                foreach (var rule in waiting)
                {
                    Mute(rule, false);
                }

                var followers = waiting.Select(rule => rule.Follower.Root).ToHashSet();
                var settled = waiting.Where(rule => !followers.Contains(rule.Leader.Root))
                    .ToLookup(rule => rule.Leader.Root);
                foreach (var rules in settled.Where(
                    rules => rules.Key.PlacedCount >= (rules.Any(rule => rule.IsOnlyForStarts) ? 1 : rules.Key.Max)))
                {
                    // A finite score does not move a leader, but may keep it where it is.
                    var mayStay = rules.All(rule => rule is Preference { Source.Influence: true });
                    foreach (var choice in rules.Key.Choices.Where(choice => !choice.IsPinned))
                    {
                        allowed[choice] &= NodeSet.Of(choice.Best) | (mayStay ? choice.StickyOn : NodeSet.None);
                        choice.Allowed = allowed[choice];
                    }
                }

                waiting.RemoveAll(rule => stage == Rounds || settled.Contains(rule.Leader.Root));
            }

            Optimize();

            void Mute(PlacementRule rule, bool isMute)
            {
                if (rule is Preference preference)
                {
                    preference.Counts = !isMute;
                }
                else
                {
                    foreach (var choice in rule.Follower.Choices.Where(choice => !choice.IsPinned))
                    {
                        choice.Allowed = !isMute ? allowed[choice]
                            : rule.IsOnlyForStarts ? choice.Allowed & choice.StickyOn
                            : NodeSet.None;
                    }
                }
            }
        });
    }

    /// <summary>Starts from the current placement, and improves ever larger parts of it.</summary>
    private void Optimize()
    {
        foreach (var choice in Choices)
        {
            optimizer.State.Place(choice, -1);
        }

        Ranking.Rank(this, choice => choice.StickyOn.Meets(choice.Allowed));
        var groups = Groups.Count == 1 ? Groups : [.. Groups.OrderBy(group => group.Urgency)];
        List<List<PlacementGroup>> blocks = Groups.Count == 1
            ? [Groups]
            : [.. groups.GroupBy(group => group.Block).Select(block => block.ToList())];
        blocks.ForEach(optimizer.Keep);
        // A resource that must leave, for lack of capacity or with its leader, displaces none that can stay.
        if (Choices.Exists(choice => choice.Best < 0 && choice.StickyOn.Meets(choice.Allowed)))
        {
            Ranking.Rank(this, choice => choice.Best >= 0);
        }

        if (Groups is [var only])
        {
            IsProven = only.IsOptimal || Improve(Groups);
            return;
        }

        groups = [.. groups.OrderBy(group => group.Urgency)];
        Sweep(groups);
        IsProven = true;
        foreach (var block in blocks.Where(block => !block.TrueForAll(group => group.IsOptimal)))
        {
            IsProven = (block.Count == 1 || Improve(block)) && blocks.Count == 1;
        }

        if (IsProven)
        {
            return;
        }

        if (Evictions.MakeRoom(optimizer, groups))
        {
            Sweep(groups);
        }

        if (blocks.Count > 1 && Choices.Count <= Optimizer.Few)
        {
            IsProven = Improve(groups);
        }
    }

    private void Sweep(List<PlacementGroup> groups)
    {
        var improved = true;
        for (var round = 0; improved && round < Rounds; round++)
        {
            improved = false;
            foreach (var group in groups)
            {
                if (!group.IsOptimal)
                {
                    improved |= optimizer.Improve([group]);
                }
            }
        }
    }

    private bool Improve(List<PlacementGroup> groups)
    {
        optimizer.Improve(groups);
        return optimizer.IsProven;
    }
}
