using Microkernel.Model;
using Microkernel.Scheduling.Placing;
using Microkernel.Scheduling.Placing.Search;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.Rules;
using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Reporting;

/// <summary>
/// Computes the score of each node for a resource, by placing all again with the resource pinned there: either a rule
/// forbids that, or the scores of the resource and of those that it moves add up to no more than the plan's.
/// </summary>
internal sealed class Explainer(TargetPlacement target, Plan plan)
{
    private readonly Avoidance _avoidance = new(target.State);

    private ClusterState State => target.State;

    public Explanation Explain(string name)
    {
        var bare = name.Split(':')[0];
        var placements = plan.Placements;
        var declared = State.Input.Configuration.MembersOf(bare) is [var first, ..] ? first : null;
        var full = declared?.Name + (declared?.Clone is null || name != bare ? name[bare.Length..] : ":0");
        if (declared is null || placements.FirstOrDefault(one => one.Resource == full) is not { } placement)
        {
            throw new ArgumentException($"There is no resource {name}.", nameof(name));
        }

        var resource = State[declared];
        var instance = resource.IsUnique
            ? Array.Find(resource.Instances, one => one.Name == full)!
            : resource.Instances[0];
        var placed = State.NodeNamed(placement.Node)?.Index ?? -1;
        var parts = Parts(instance, placed);
        var nodes = State.Nodes.Select(node => new NodeScore(
            node.Name, parts[node.Index].Select(part => part.Score).Aggregate(0, Scores.Add), node.Obstacle?.ToString(),
            target.Search.LoadOf(node.Index) - (node.Index == placed ? 1 : 0), parts[node.Index]));
        return new Explanation(
            placement,
            [.. nodes.OrderBy(node => (node.Node != placement.Node, node.CannotRun is not null, -node.Score))],
            [.. plan.Actions.Where(action => action.Resource == instance.Name)],
            [.. plan.Notices.Where(notice => notice.Resource == instance.Name || notice.Resource == declared.Name
                || notice.Resource == declared.TopLevel.Name)]);
    }

    private static ScoreContribution Part(long score, Reason reason) =>
        new((int)Math.Clamp(score, Scores.MinusInfinity, Scores.Infinity), $"{reason}");

    private List<ScoreContribution>[] Parts(Instance instance, int placed)
    {
        var parts = Array.ConvertAll(State.Nodes, node =>
            OwnParts(instance, node, node.Index != placed && target.NodesOf(instance, false).Has(node.Index)).ToList());
        var problem = target.Model.ProblemOf(instance.Resource);
        var choice = target.Model.ChoiceSetOf(instance, false).Choices is [{ IsPinned: false } one] ? one : null;
        var outcomes = new Dictionary<int, Dictionary<object, ScoreContribution>>();
        if (placed >= 0)
        {
            outcomes[placed] = ScoresOfOthers(problem, instance);
        }

        foreach (var node in State.Nodes.Where(node => node.Index != placed && node.Obstacle is null))
        {
            var obstacle = choice is null || !choice.Allowed.Has(node.Index)
                ? target.Bans.WhyPinned(instance) ?? target.Bans.At(instance, false, node)
                : Try(problem, choice, node, outcomes);
            if (obstacle is { Kind: not ReasonKind.Location })
            {
                parts[node.Index].Add(Part(Scores.MinusInfinity, obstacle));
            }
        }

        // What is the same wherever the resource goes explains nothing.
        foreach (var (node, outcome) in outcomes)
        {
            parts[node].AddRange(outcome.Where(part => part.Value.Score != 0
                && (part.Key is Preference own && own.Follower.Resource == instance.Resource
                    || outcomes.Values.Any(other => other[part.Key].Score != part.Value.Score)))
                        .Select(part => part.Value));
        }

        return parts;
    }

    private IEnumerable<ScoreContribution> OwnParts(Instance instance, Node node, bool isOfSibling)
    {
        var declared = instance.Declared;
        foreach (var (location, counts) in declared.Locations)
        {
            foreach (var (score, isForRole) in Locations.On(State, declared, location.Location, node))
            {
                if (!isForRole && (counts || score <= Scores.MinusInfinity))
                {
                    yield return Part(score, new Reason(ReasonKind.LocationScore, Constraint: location.Name()));
                }
            }
        }

        if (node.Health != 0 && !declared.Spec.AllowUnhealthyNodes)
        {
            yield return Part(node.Health, node.Because(ReasonKind.Health));
        }

        if (declared.Clone is null && _avoidance.Why(instance, node.Index) is { } why)
        {
            yield return new ScoreContribution(Avoidance.Penalty, $"{node.Name} {why}");
        }

        if (instance.StickyOn.Has(node.Index) && !isOfSibling && declared.Stickiness > 0)
        {
            var kind = instance.RunsOn(node.Index) ? ReasonKind.Stickiness : ReasonKind.EarlierPlace;
            yield return Part(declared.Stickiness, new Reason(kind));
        }
    }

    /// <summary>
    /// Places all with a choice pinned on a node. Returns what forbids that, or notes the scores that it leads to.
    /// </summary>
    private Reason? Try(
        PlacementProblem problem, Choice choice, Node node,
        Dictionary<int, Dictionary<object, ScoreContribution>> outcomes)
    {
        var before = problem.Save();
        var named = target.Bans.At(choice.Instance, false, node);
        var counts = problem.Groups.SelectMany(group => group.ChoiceSets)
            .Select(choiceSet => (ChoiceSet: choiceSet, choiceSet.PlacedCount)).ToList();
        Reason? obstacle = null;
        problem.Supposing(() =>
        {
            choice.Allowed = NodeSet.Of(node.Index);
            choice.IsRequested = true;
            problem.Optimizer.Refill(problem.Choices.Count);
            problem.Solve();
        });
        if (choice.Best != node.Index)
        {
            obstacle = named ?? node.Because(ReasonKind.OthersComeFirst);
        }
        else if (counts.Find(count => count.ChoiceSet.PlacedCount < count.PlacedCount).ChoiceSet
            ?.Choices.Find(c => c.Best < 0) is { } lost)
        {
            obstacle = named ?? new Reason(ReasonKind.WouldStop, lost.Instance.Name)
            {
                Cause = target.Bans.At(lost.Instance, lost.IsRole, node),
            };
        }
        else
        {
            outcomes[node.Index] = ScoresOfOthers(problem, choice.Instance);
        }

        problem.Restore(before);
        return obstacle;
    }

    private Dictionary<object, ScoreContribution> ScoresOfOthers(PlacementProblem problem, Instance instance)
    {
        var scores = new Dictionary<object, ScoreContribution>();
        foreach (var choices in problem.Choices.Where(c => c.Instance != instance || c.IsRole)
            .GroupBy(c => (c.Instance, c.IsRole)))
        {
            scores[choices.Key] = Part(choices.Sum(choice => (long)choice.ScoreOn(choice.Best)), new Reason(
                choices.Key.IsRole ? ReasonKind.PromotionScore : ReasonKind.ScoreOfOther, choices.Key.Instance.Name,
                State.NamesOf(target.NodesOf(choices.Key.Instance, choices.Key.IsRole))));
        }

        foreach (var preference in problem.Rules.OfType<Preference>())
        {
            scores[preference] = Part(preference.Score, new Reason(
                ReasonKind.PreferenceScore, preference.Source.Follower.Name, Constraint: preference.Source.Source)
            { Text = preference.Source.Leader.Name });
        }

        return scores;
    }
}
