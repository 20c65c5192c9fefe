namespace Microkernel.Scheduling.Placing.Search;

/// <summary>
/// Finds the best placement of some placement groups while all others stay where they are. It meets the goals in order,
/// and then maximizes the value. It replaces a placement only by a better one.
/// </summary>
internal sealed class Optimizer(SearchState search)
{
    /// <summary>The steps that a plan may spend on backtracking. After them, each search is greedy.</summary>
    private const long StepsPerPlan = 1_000_000;

    private const long StepsPerSearch = 100_000;

    /// <summary>Up to this many choices are searched for every goal, even when the budget is spent.</summary>
    public const int Few = 64;

    private readonly DepthFirstSearch _depthFirst = new(search);
    private long _spentAt = StepsPerPlan;

    public SearchState State => search;

    public bool IsSpent => search.Steps > _spentAt;

    /// <summary>Gets whether the last improvement has shown that nothing is better.</summary>
    public bool IsProven => !_depthFirst.WasCutShort;

    private long Steps => IsSpent ? 0 : StepsPerSearch;

    /// <summary>Grants the steps of one plan again.</summary>
    public void Refill(int choices) => _spentAt = search.Steps + StepsPerPlan + (50L * choices);

    /// <summary>Places as much as the rules allow where it is now. The choices must be placed nowhere.</summary>
    public void Keep(IReadOnlyList<PlacementGroup> groups)
    {
        var choices = ChoicesOf(groups);
        if (!choices.Exists(choice => choice.StickyOn.Meets(choice.Allowed)))
        {
            return;
        }

        Open(choices, onlyCurrentNodes: true);
        _depthFirst.FindAny(choices, Steps);
        search.Close();
    }

    /// <summary>Returns whether it found a better placement.</summary>
    public bool Improve(IReadOnlyList<PlacementGroup> groups)
    {
        var choices = ChoicesOf(groups);
        var goals = groups is [var one] ? one.Goals : [.. groups.SelectMany(group => group.Goals)];
        goals.Sort(Goal.Compare);
        _depthFirst.WasCutShort = false;
        Open(choices, onlyCurrentNodes: false);
        var improved = false;
        var searches = 0;
        foreach (var goal in goals)
        {
            var mark = search.Mark;
            var isPossible = goal.Demand(search);
            if (isPossible && goal.IsMet)
            {
                continue;
            }

            var isOverBudget = IsSpent && choices.Count > Few && searches > 0;
            _depthFirst.WasCutShort |= isPossible && isOverBudget;
            if (isPossible && !isOverBudget)
            {
                searches++;
                // Deciding the goal's own choices first reveals a conflict soonest.
                if (_depthFirst.FindAny([.. goal.ChoiceSet.Choices.Where(c => !c.IsPinned)
                    .Order(Comparer<Choice>.Create(Compare)), .. choices], Steps))
                {
                    improved = true;
                    continue;
                }
            }

            search.Undo(mark);
            goal.Abandon(search);
        }

        foreach (var part in Parts(choices))
        {
            improved |= Maximize(part);
        }

        search.Close();
        return improved;
    }

    private static List<Choice> ChoicesOf(IReadOnlyList<PlacementGroup> groups) =>
        groups is [var one] ? one.Choices : [.. groups.SelectMany(group => group.Choices)];

    /// <summary>Splits the choices that are still open into parts that do not bear on each other.</summary>
    private static List<List<Choice>> Parts(List<Choice> choices)
    {
        var open = choices.FindAll(choice => !choice.IsFixed);
        if (open.Count <= 1)
        {
            return open.Count == 0 ? [] : [open];
        }

        var sets = new DisjointSets(open.Count);
        var numbers = open.Index().ToDictionary(one => one.Item, one => one.Index);
        foreach (var rule in open.SelectMany(choice => choice.Rules).Distinct().Where(rule => !rule.IsSettled))
        {
            sets.Join(rule.Choices.Where(choice => !choice.IsFixed).Select(choice => numbers[choice]));
        }

        sets.Join(open.Where(choice => choice.Needs is not null).Select(choice => numbers[choice]));
        return [.. open.GroupBy(choice => sets.Find(numbers[choice])).Select(part => part.ToList())];
    }

    private void Open(List<Choice> choices, bool onlyCurrentNodes)
    {
        search.Open(choices, onlyCurrentNodes);
        if (choices.Count > 1)
        {
            choices.Sort(Compare);
        }
    }

    /// <summary>Urgent choices are decided first, and within a clone the one on the best node.</summary>
    private int Compare(Choice a, Choice b)
    {
        var order = (a.Set.Urgency, a.Set.Position, b.UpperBound)
            .CompareTo((b.Set.Urgency, b.Set.Position, a.UpperBound));
        if (order == 0 && a.Instance.Resource.IsAnonymous && a.Allowed.Any && b.Allowed.Any)
        {
            order = search.LoadOf(a.Allowed.First).CompareTo(search.LoadOf(b.Allowed.First));
        }

        return order != 0 ? order : a.Id.CompareTo(b.Id);
    }

    private bool Maximize(List<Choice> part)
    {
        var preferences = part.SelectMany(choice => choice.Rules).OfType<Preference>().Where(p => p.Counts)
            .Distinct().ToList();
        var value = search.UpperBound + part.Sum(choice => choice.ValueOn(choice.Best) - choice.UpperBound)
            + preferences.Sum(preference => preference.Score * Choice.Point);
        return _depthFirst.FindBetter(part, Steps, Bound, value);

        long Bound()
        {
            var bound = search.UpperBound;
            search.Steps += preferences.Count;
            foreach (var preference in preferences)
            {
                bound += preference.UpperBound * Choice.Point;
            }

            return bound;
        }
    }
}
