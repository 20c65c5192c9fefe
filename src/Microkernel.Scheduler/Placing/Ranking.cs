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

        /// <summary>It keeps a node that is worth INFINITY to it.</summary>
        Anchored,

        /// <summary>It runs and has to leave.</summary>
        Leaving,

        New,
    }

    /// <summary>Returns the priority that a rank stands for.</summary>
    public static long PriorityOf(long rank) => -(rank >> 3);

    /// <summary>Gives the families of a problem their goals.</summary>
    /// <param name="problem">The problem.</param>
    /// <param name="stays">Whether a choice can stay where it is.</param>
    public static void Rank(PlacementProblem problem, Func<Choice, bool> stays)
    {
        foreach (var placementGroup in problem.Families)
        {
            placementGroup.Goals.Clear();
            foreach (var choiceSet in placementGroup.ChoiceSets)
            {
                AddCounts(placementGroup, choiceSet, stays);
            }

            foreach (var choice in placementGroup.Choices)
            {
                AddAnchors(placementGroup, choice);
            }
        }

        if (problem.Rules.Count > 0)
        {
            PutLeadersFirst(problem);
        }

        foreach (var placementGroup in problem.Families)
        {
            foreach (var choice in placementGroup.Choices)
            {
                if (choice is { IsUrged: true, Allowed.Any: true })
                {
                    placementGroup.Goals.Add(
                        new Goal(choice.Set, choice.Set.Urgency = long.MinValue, 0, choice, choice.Allowed));
                }
            }

            placementGroup.Urgency = Never;
            foreach (var choiceSet in placementGroup.ChoiceSets)
            {
                placementGroup.Urgency = Math.Min(placementGroup.Urgency, choiceSet.Urgency);
            }
        }
    }

    private static long RankOf(ChoiceSet choiceSet, Tier tier) =>
        (-(long)choiceSet.Resource.Declared.Priority * Tiers) + (int)tier;

    private static void AddCounts(PlacementGroup placementGroup, ChoiceSet choiceSet, Func<Choice, bool> stays)
    {
        var (held, staying, running, possible) = (0, 0, 0, 0);
        foreach (var choice in choiceSet.Choices)
        {
            if (choice.Allowed.IsEmpty)
            {
                continue;
            }

            possible++;
            held += choice.IsHeld ? 1 : 0;
            staying += stays(choice) ? 1 : 0;
            running += choice.Home.Any ? 1 : 0;
        }

        choiceSet.Urgency = Never;
        for (var count = held + 1; count <= Math.Min(possible, choiceSet.Max); count++)
        {
            var rank = RankOf(choiceSet, count <= staying ? Tier.Staying : count <= running ? Tier.Leaving : Tier.New);
            placementGroup.Goals.Add(new Goal(choiceSet, rank, count));
            choiceSet.Urgency = Math.Min(choiceSet.Urgency, rank);
        }
    }

    private static void AddAnchors(PlacementGroup placementGroup, Choice choice)
    {
        foreach (var node in choice.IsRole ? NodeSet.None : choice.Home & choice.Allowed)
        {
            if (choice.ScoreOn(node) < Scores.Infinity || IsShunned(placementGroup, choice, node))
            {
                continue;
            }

            placementGroup.Goals.Add(
                new Goal(choice.Set, RankOf(choice.Set, Tier.Anchored), 0, choice, NodeSet.Of(node)));
            choice.Set.Urgency = Math.Min(choice.Set.Urgency, placementGroup.Goals[^1].Rank);
        }
    }

    /// <summary>
    /// Even INFINITY gives way where a member of the family can run elsewhere, and there not or only for its
    /// stickiness.
    /// </summary>
    private static bool IsShunned(PlacementGroup placementGroup, Choice anchored, int node) =>
        placementGroup.Choices.Exists(choice => choice is { IsRole: false, Set.Max: 1 } && choice != anchored
            && (choice.Allowed - NodeSet.Of(node)).Any && (!choice.Allowed.Has(node) || choice.NodeScores[node] < 0));

    /// <summary>
    /// A resource never gives way to its own follower. What repels a follower is therefore lifted to the rank of the
    /// most urgent that depends on that follower, and those are put behind it.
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

            return rank < link.Leader.Urgency && (link.Leader.Urgency = rank) == rank;
        });
        if (lifts.Count == 0)
        {
            return;
        }

        Rerank(goal => Math.Min(goal.Rank, lifts.GetValueOrDefault(goal.Party, Never)));
        var lasts = problem.Families.SelectMany(placementGroup => placementGroup.Goals)
            .Where(goal => lifts.ContainsKey(goal.Party))
            .GroupBy(goal => goal.Party).ToDictionary(goals => goals.Key, goals => goals.Max(goal => goal.Rank));
        var floors = new Dictionary<ChoiceSet, long>();
        Spread(links, link =>
        {
            var floor = Math.Max(FloorOf(link.Leader), link.Repels
                ? lasts.GetValueOrDefault(link.Leader, long.MinValue)
                : long.MinValue);
            return floor > FloorOf(link.Follower) && (floors[link.Follower] = floor) == floor;
        });
        Rerank(goal => Math.Max(goal.Rank, FloorOf(goal.Party)));

        long FloorOf(ChoiceSet choiceSet) => floors.GetValueOrDefault(choiceSet, long.MinValue);

        void Rerank(Func<Goal, long> rankOf)
        {
            foreach (var goals in problem.Families.Select(placementGroup => placementGroup.Goals))
            {
                for (var i = 0; i < goals.Count; i++)
                {
                    goals[i] = goals[i] with { Rank = rankOf(goals[i]) };
                }
            }
        }
    }

    private static void Spread<T>(IEnumerable<T> links, Func<T, bool> changes)
    {
        for (var isOpen = true; isOpen;)
        {
            isOpen = links.Aggregate(false, (changed, link) => changes(link) | changed);
        }
    }
}
