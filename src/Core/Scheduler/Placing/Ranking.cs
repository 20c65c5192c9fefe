using Microkernel.Model;
using Microkernel.Scheduling.Placing.Search;
using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Placing;

/// <summary>Ranks resources for when not all can run: by priority, then by tier, then by position.</summary>
internal static class Ranking
{
    private const int Tiers = 8;
    private const long Never = long.MaxValue;

    private enum Tier
    {
        /// <summary>It runs and may stay.</summary>
        Staying,

        /// <summary>It would have to give way to its own follower, or is that follower.</summary>
        Leading,

        /// <summary>It stays on a node where its score is INFINITY.</summary>
        Anchored,

        /// <summary>It runs and has to leave.</summary>
        Leaving,

        New,
    }

    /// <summary>Returns the priority that a rank stands for.</summary>
    public static long PriorityOf(long rank) => -(rank >> 3);

    /// <summary>Sets the goals of a problem's placement groups.</summary>
    /// <param name="problem">The problem.</param>
    /// <param name="stays">Whether a choice can stay where it is.</param>
    public static void Rank(PlacementProblem problem, Func<Choice, bool> stays)
    {
        foreach (var group in problem.Groups)
        {
            group.Goals.Clear();
            foreach (var choiceSet in group.ChoiceSets)
            {
                AddCounts(group, choiceSet, stays);
            }

            foreach (var choice in group.Choices)
            {
                AddAnchors(group, choice);
            }
        }

        if (problem.Rules.Count > 0)
        {
            PutLeadersFirst(problem);
        }

        foreach (var group in problem.Groups)
        {
            foreach (var choice in group.Choices)
            {
                if (choice is { IsRequested: true, Allowed.Any: true })
                {
                    choice.Set.Urgency = long.MinValue;
                    group.Goals.Add(new Goal(choice.Set, long.MinValue, 0, choice, choice.Allowed));
                }
            }

            group.Urgency = Never;
            foreach (var choiceSet in group.ChoiceSets)
            {
                group.Urgency = Math.Min(group.Urgency, choiceSet.Urgency);
            }
        }
    }

    private static long RankOf(ChoiceSet choiceSet, Tier tier) =>
        (-(long)choiceSet.Resource.Declared.Priority * Tiers) + (int)tier;

    private static void AddCounts(PlacementGroup group, ChoiceSet choiceSet, Func<Choice, bool> stays)
    {
        var pinned = 0;
        var staying = 0;
        var running = 0;
        var possible = 0;
        foreach (var choice in choiceSet.Choices)
        {
            if (choice.Allowed.IsEmpty)
            {
                continue;
            }

            possible++;
            pinned += choice.IsPinned ? 1 : 0;
            staying += stays(choice) ? 1 : 0;
            running += choice.StickyOn.Any ? 1 : 0;
        }

        choiceSet.Urgency = Never;
        for (var count = pinned + 1; count <= Math.Min(possible, choiceSet.Max); count++)
        {
            var rank = RankOf(choiceSet, count <= staying ? Tier.Staying : count <= running ? Tier.Leaving : Tier.New);
            group.Goals.Add(new Goal(choiceSet, rank, count));
            choiceSet.Urgency = Math.Min(choiceSet.Urgency, rank);
        }
    }

    private static void AddAnchors(PlacementGroup group, Choice choice)
    {
        foreach (var node in choice.IsRole ? NodeSet.None : choice.StickyOn & choice.Allowed)
        {
            if (choice.ScoreOn(node) < Scores.Infinity || IsAvoided(group, choice, node))
            {
                continue;
            }

            group.Goals.Add(
                new Goal(choice.Set, RankOf(choice.Set, Tier.Anchored), 0, choice, NodeSet.Of(node)));
            choice.Set.Urgency = Math.Min(choice.Set.Urgency, group.Goals[^1].Rank);
        }
    }

    /// <summary>
    /// Even INFINITY does not anchor a resource if another member of its placement group is banned from the node, has
    /// a negative score there or is a primary that has failed there, and can run elsewhere.
    /// </summary>
    private static bool IsAvoided(PlacementGroup group, Choice anchored, int node) =>
        group.Choices.Exists(choice => choice.Set.Max == 1 && choice != anchored
            && (choice.Allowed - NodeSet.Of(node)).Any
            && (choice.IsRole
                ? choice.NodeScores[node] == FailedPrimary.Score
                : !choice.Allowed.Has(node) || choice.NodeScores[node] < 0));

    /// <summary>
    /// A resource never yields to its own follower. The leader of an anti-colocation therefore gets the rank of the
    /// most urgent resource that depends on the follower, and those resources are ranked behind it.
    /// </summary>
    private static void PutLeadersFirst(PlacementProblem problem)
    {
        var links = problem.Rules.Where(rule => rule is NeedRule or ApartRule)
            .SelectMany(IEnumerable<(ChoiceSet, ChoiceSet, bool)> (rule) =>
            rule is NeedRule && rule.Leader.Except is { } role
                ? [(rule.Follower.Root, rule.Leader.Root, false), (rule.Follower.Root, role, true)]
            : [(rule.Follower.Root, rule.Leader.Root, rule is ApartRule)])
                .ToList<(ChoiceSet Follower, ChoiceSet Leader, bool Repels)>();
        var lifts = new Dictionary<ChoiceSet, long>();
        Spread(Enumerable.Reverse(links), link =>
        {
            var rank = link.Follower.Urgency;
            if (link.Repels && rank != Never)
            {
                rank += (rank & (Tiers - 1)) == (int)Tier.Staying ? 1 : 0;
                lifts[link.Leader] = Math.Min(rank, lifts.GetValueOrDefault(link.Leader, Never));
            }

            if (rank >= link.Leader.Urgency)
            {
                return false;
            }

            link.Leader.Urgency = rank;
            return true;
        });
        if (lifts.Count == 0)
        {
            return;
        }

        Rerank(goal => Math.Min(goal.Rank, lifts.GetValueOrDefault(goal.ChoiceSet, Never)));
        var lasts = problem.Groups.SelectMany(group => group.Goals)
            .Where(goal => lifts.ContainsKey(goal.ChoiceSet))
            .GroupBy(goal => goal.ChoiceSet).ToDictionary(goals => goals.Key, goals => goals.Max(goal => goal.Rank));
        var floors = new Dictionary<ChoiceSet, long>();
        Spread(links, link =>
        {
            var last = link.Repels ? lasts.GetValueOrDefault(link.Leader, long.MinValue) : long.MinValue;
            var floor = Math.Max(FloorOf(link.Leader), last);
            if (floor <= FloorOf(link.Follower))
            {
                return false;
            }

            floors[link.Follower] = floor;
            return true;
        });
        Rerank(goal => Math.Max(goal.Rank, FloorOf(goal.ChoiceSet)));

        long FloorOf(ChoiceSet choiceSet) => floors.GetValueOrDefault(choiceSet, long.MinValue);

        void Rerank(Func<Goal, long> rankOf)
        {
            foreach (var goals in problem.Groups.Select(group => group.Goals))
            {
                for (var i = 0; i < goals.Count; i++)
                {
                    goals[i] = goals[i] with { Rank = rankOf(goals[i]) };
                }
            }
        }
    }

    /// <summary>Repeats until nothing changes. It ends because each change moves a rank in one direction.</summary>
    private static void Spread<T>(IEnumerable<T> links, Func<T, bool> changes)
    {
        for (var isOpen = true; isOpen;)
        {
            isOpen = links.Aggregate(false, (changed, link) => changes(link) | changed);
        }
    }
}
