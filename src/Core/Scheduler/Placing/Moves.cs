using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Placing.Search;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.Reporting;
using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Placing;

/// <summary>
/// Grants the moves that operators asked for, unless one would stop something else or be undone at once.
/// </summary>
internal sealed class Moves(TargetPlacement target)
{
    private readonly Dictionary<ChoiceSet, NodeSet> _granted = [];

    public List<RequestedMove> Fulfilled { get; } = [];

    /// <summary>Gets why some of those have ended without success, by resource.</summary>
    public Dictionary<string, string> Failed { get; } = [];

    public List<Notice> Notices { get; } = [];

    private ClusterState State => target.State;

    /// <summary>Returns whether a granted move takes a resource or its role away from a node.</summary>
    public bool TakesFrom(ChoiceSet choiceSet, int node) =>
        _granted.TryGetValue(choiceSet, out var wanted) && !wanted.Has(node);

    public void Consider(RequestedMove request)
    {
        if (State.Input.Configuration.MembersOf(request.Resource) is not [var first, ..] members)
        {
            Notices.Add(Microkernel.Scheduling.Reporting.Notices.MoveOfNothing(request));
            Fulfilled.Add(request);
            return;
        }

        var resource = State[first];
        var isRole = first.IsPromotable;
        var wanted = request.To is null ? NodeSet.All - NodeSet.Of(State.NodeNamed(request.AwayFrom)?.Index ?? -1)
            : NodeSet.Of(State.NodeNamed(request.To)?.Index ?? -1);
        // A failed copy still has its old promotion score, so a healthy promoted copy is not demoted for it.
        var copies = members.SelectMany(member => State[member].Instances)
            .Where(_ => isRole && resource.Instances.Any(instance => instance.SteadyPromoted.Any)).ToList();
        var fit = copies.Aggregate(wanted, (nodes, instance) => nodes - (instance.Restarts.Nodes - instance.HealthyOn));
        var refusal = first.Clone is not null && !isRole ? new Reason(ReasonKind.CloneHasNoPlace)
            : wanted.IsEmpty ? new Reason(ReasonKind.NoSuchNode)
            : fit.IsEmpty ? copies.Select(instance => instance.Restarts.At(State.Nodes[wanted.First]))
                .First(reason => reason is not null)
            : Try(target.Model.ChoiceSetOf(resource, isRole), isRole, fit, request.To is null);
        var isThere = (first.Clone is null || isRole)
            && resource.Instances.Any(instance => Settled(instance, isRole).Meets(wanted))
            && (request.To is not null || resource.Instances.All(
                instance => ((isRole ? instance.Promoted : instance.Active) - wanted).IsEmpty));
        // The request lasts until the last member has arrived, which would else stay behind or pull the others back.
        var haveArrived = members.SelectMany(member => State[member].Instances).All(instance =>
            (target.NodesOf(instance, isRole) - Settled(instance, isRole)).IsEmpty && instance.MigratedFrom < 0);
        if (isThere && (refusal is not null || haveArrived))
        {
            Fulfilled.Add(request);
            // A group whose first member has arrived goes back if a later one fails to start.
            var stays = resource.Instances.Any(instance => target.NodesOf(instance, isRole).Meets(wanted));
            if (refusal is not null && !stays)
            {
                Failed[request.Resource] = $"{refusal}";
            }
        }
        else if (refusal is not null)
        {
            Notices.Add(Microkernel.Scheduling.Reporting.Notices.MoveImpossible(request, refusal));
        }
    }

    private static NodeSet Settled(Instance instance, bool isRole) => isRole
        ? instance.SteadyPromoted - instance.Pending(ActionKind.Promote)
        : instance.Steady - instance.Pending(ActionKind.Start) - NodeSet.Of(instance.Destination);

    /// <summary>Restricts a choice set to some nodes, or returns why that is refused and changes nothing.</summary>
    private Reason? Try(ChoiceSet choiceSet, bool isRole, NodeSet wanted, bool isAway)
    {
        var problem = target.Model.ProblemOf(choiceSet.Resource);
        var free = choiceSet.Choices.FindAll(choice => !choice.IsPinned);
        var bound = isAway ? free : [.. free.Where(choice => choice.Allowed.Meets(wanted))
            .OrderByDescending(choice => target.NodesOf(choice.Instance, false).Meets(wanted)).Take(1)];
        var before = problem.Save();
        var counts = problem.Groups.SelectMany(f => f.ChoiceSets).ToDictionary(p => p, p => p.PlacedCount);
        Reason? refusal = null;
        problem.Supposing(() =>
        {
            Bind();
            refusal = IsGranted()
                ? Loss(choiceSet, counts)
                : target.Bans.Among(choiceSet.Resource.Instances[0], isRole, wanted);
        });
        var after = problem.Save();
        if (refusal is null)
        {
            problem.Supposing(() =>
            {
                problem.Arrive();
                // Agents give the promoted instance their highest score, so the reported scores will change with the
                // move.
                foreach (var choice in free)
                {
                    if (target.Model.CandidatesOf(choice.Instance, isRole).Reported is { } reported)
                    {
                        choice.NodeScores = [.. choice.NodeScores.Zip(reported, (score, part) => score - part)];
                    }
                }

                var placed = choiceSet.Placed;
                Solve();
                if (!IsGranted())
                {
                    refusal = new Avoidance(State).Against(choiceSet.Resource, placed)
                        ?? new Reason(ReasonKind.WouldGoBack, Node: State.NamesOf(choiceSet.Placed))
                        {
                            Text = State.NamesOf(placed),
                        };
                }
            });
        }

        problem.Restore(refusal is null ? after : before);
        if (refusal is not null)
        {
            return refusal;
        }

        // Later requests and explanations build on this move.
        foreach (var choice in bound)
        {
            choice.Allowed &= wanted;
            choice.IsRequested = bound.Count == 1;
        }

        if (isAway || choiceSet.Max == 1)
        {
            _granted[choiceSet] = wanted;
        }

        return null;

        bool IsGranted() => choiceSet.Placed.Meets(wanted) && (!isAway || (choiceSet.Placed - wanted).IsEmpty);

        void Bind()
        {
            foreach (var choice in bound)
            {
                choice.Allowed &= wanted;
                choice.IsRequested = bound.Count == 1;
            }

            Solve();
        }

        void Solve()
        {
            problem.Optimizer.Refill(problem.Choices.Count);
            problem.Solve();
        }
    }

    /// <summary>
    /// Returns a resource that could not run after the move: one of its placement group, or one that runs now.
    /// </summary>
    private Reason? Loss(ChoiceSet moved, Dictionary<ChoiceSet, int> counts)
    {
        var group = target.Model.GroupOf(moved.Resource);
        var lost = counts.Where(count => count.Key.PlacedCount < count.Value).Select(count => count.Key)
            .Where(choiceSet => group.ChoiceSets.Contains(choiceSet)
                || choiceSet.Choices.Exists(choice => choice.StickyOn.Any)).MinBy(choiceSet => choiceSet.Position);
        if (lost?.Choices.Find(choice => choice.Best < 0) is not { } choice)
        {
            return null;
        }

        return new Reason(ReasonKind.WouldStop, choice.Instance.Name)
        {
            Cause = target.Bans.At(choice.Instance, choice.IsRole, State.Nodes[moved.Placed.First]),
        };
    }
}
