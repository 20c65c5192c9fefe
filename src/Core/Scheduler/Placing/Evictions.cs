using Microkernel.Scheduling.Placing.Search;
using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Placing;

/// <summary>
/// Makes room for a resource that fits nowhere, by placing it again together with a few that fill one node.
/// </summary>
internal static class Evictions
{
    /// <summary>
    /// This many placement groups of a node are tried, and more of a lower priority until they would free enough
    /// capacity.
    /// </summary>
    private const int Neighbours = 6;

    /// <summary>Returns whether anything was improved.</summary>
    /// <param name="optimizer">Runs the searches.</param>
    /// <param name="groups">All placement groups of a problem, the most urgent first.</param>
    public static bool MakeRoom(Optimizer optimizer, List<PlacementGroup> groups)
    {
        var search = optimizer.State;
        var improved = false;
        var residents = Enumerable.Reverse(groups).SelectMany(group => group.Choices
            .Where(choice => choice.Needs is not null && choice.Best >= 0)
            .Select(choice => (choice.Best, Group: group)).Distinct())
            .ToLookup(one => one.Best, one => one.Group);
        foreach (var group in groups.Where(
            group => group.Choices.Exists(choice => choice.Needs is not null)))
        {
            var wanted = group.Choices.Where(choice => choice.Best < 0)
                .Aggregate(NodeSet.None, (nodes, choice) => nodes | choice.Allowed);
            while (wanted.Any && !group.Goals.TrueForAll(goal => goal.IsMet))
            {
                var node = search.BestOf(group.Choices[0], wanted);
                wanted -= NodeSet.Of(node);
                if (Neighbourhood(optimizer, group, node, residents[node]) is { Count: > 1 } some)
                {
                    improved |= optimizer.Improve(some);
                }
            }
        }

        return improved;
    }

    private static List<PlacementGroup> Neighbourhood(
        Optimizer optimizer, PlacementGroup group, int node, IEnumerable<PlacementGroup> residents)
    {
        var consumers = group.Choices.FindAll(choice => choice.Needs is not null);
        var missing = new int[consumers[0].Needs!.Length];
        Add(consumers.Where(choice => choice.Best != node && choice.Allowed.Has(node)), 1);
        List<PlacementGroup> some = [group];
        foreach (var other in residents.Where(other => other != group))
        {
            var yields = Ranking.PriorityOf(other.Urgency) < Ranking.PriorityOf(group.Urgency)
                && optimizer.State.Lack(missing, node) >= 0;
            // Priorities are respected even when the search budget is spent.
            if (!yields && (some.Count > Neighbours || optimizer.IsSpent))
            {
                break;
            }

            var there = other.Choices.FindAll(choice => choice.Best == node && choice.Needs is not null);
            if (there.Count > 0)
            {
                some.Add(other);
            }

            Add(there, -1);
        }

        return some;

        void Add(IEnumerable<Choice> choices, int sign)
        {
            foreach (var choice in choices)
            {
                for (var i = 0; i < missing.Length; i++)
                {
                    missing[i] = (int)Math.Clamp(
                        missing[i] + ((long)sign * choice.Needs![i]), int.MinValue, int.MaxValue);
                }
            }
        }
    }
}
