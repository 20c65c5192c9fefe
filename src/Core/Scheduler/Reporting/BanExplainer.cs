using Microkernel.Scheduling.Placing;
using Microkernel.Scheduling.State;
using Microkernel.V1;

namespace Microkernel.Scheduling.Reporting;

/// <summary>
/// Finds what keeps an instance off a node, or from the promoted role there, with all else placed as it is.
/// </summary>
internal sealed class BanExplainer(TargetPlacement target)
{
    /// <summary>A chain of dependencies is followed this far to see whether it is a cycle.</summary>
    private const int ChainMax = 8;

    private ClusterState State => target.State;

    private PlacementModel Model => target.Model;

    /// <summary>Returns why it is banned from a node regardless of other resources; null if it is not.</summary>
    public Reason? Own(Instance instance, bool isRole, Node node) => instance.StopReason ?? node.Obstacle
        ?? Model.CandidatesOf(instance, isRole).Bans.At(node)
        ?? (target.Moves?.TakesFrom(Model.ChoiceSetOf(instance.Resource, isRole), node.Index) == true
            ? node.Because(ReasonKind.MovedByOperator)
            : null);

    /// <summary>Returns what keeps it from a node; null if another node is merely better.</summary>
    public Reason? At(Instance instance, bool isRole, Node node) => Own(instance, isRole, node)
        ?? (isRole ? OfStoppedMember(instance, node) : null)
        ?? OfLeaders(instance, isRole, node) ?? OfCounts(instance, isRole, node) ?? OfFollowers(instance, isRole, node);

    /// <summary>Returns what keeps it from all of some nodes.</summary>
    public Reason Among(Instance instance, bool isRole, NodeSet nodes)
    {
        if (WhyPinned(instance) is { } pinned)
        {
            return pinned;
        }

        var each = State.Nodes.Where(node => nodes.Has(node.Index) && !(node.Seen.Witness && nodes.Count > 1))
            .Select(node => At(instance, isRole, node) ?? node.Because(ReasonKind.OthersComeFirst)).ToList();
        if (each.Find(reason => reason.IsOfLeader) is { } ofLeader)
        {
            return IsCycle(instance, ofLeader) ? ofLeader with { Kind = ReasonKind.NeedEachOther } : ofLeader;
        }

        if (each.Find(reason => reason.IsOfAllNodes) is { } ofAll)
        {
            return ofAll;
        }

        return instance.StopReason ?? (each is [var one] && nodes.Count == 1 ? one
            : new Reason(isRole ? ReasonKind.NoNodeToPromote : ReasonKind.NoNode) { Causes = each });
    }

    /// <summary>
    /// Returns the best of the nodes that it is kept from by a reason that <see cref="Among"/> gave for all.
    /// </summary>
    public Node BestBut(Instance instance, Reason reason) =>
        State.Nodes.Where(node => Own(instance, false, node) == reason).MinBy(node => (
            (OfLeaders(instance, false, node) ?? OfRoom(instance, false, node)) is not null,
            -Model.CandidatesOf(instance, false).Scores[node.Index], target.Search.LoadOf(node.Index)))!;

    /// <summary>Returns why nothing at all is done with it; null where something may be.</summary>
    public Reason? WhyPinned(Instance instance) =>
        instance.Frozen.Nodes == NodeSet.All || (instance.Pinned.Any && instance.Resource.Max == 1)
            ? WhyPinned(instance, Math.Max(0, instance.Pinned.First)) : null;

    public Reason? WhyPinned(Instance instance, int node) => node >= State.Nodes.Length ? null
        : new Reason(ReasonKind.UnmanagedOrBlocked)
        {
            Cause = instance.Frozen.At(State.Nodes[node]) ?? instance.Required.At(State.Nodes[node]),
        };

    /// <summary>Returns why it leaves a node, or gives up its role there.</summary>
    public Reason ToLeave(Instance instance, bool isRole, Node node, NodeSet arrivals)
    {
        if (isRole && !instance.Declared.IsPromotable)
        {
            return instance.StopReason ?? new Reason(ReasonKind.NotPromotable);
        }

        var choiceSet = Model.ChoiceSetOf(instance, isRole);
        var own = Own(instance, isRole, node);
        if (choiceSet.Placed.IsEmpty && !isRole && !instance.Resource.IsAnonymous)
        {
            return Among(instance, false, NodeSet.All);
        }

        if (arrivals.IsEmpty || choiceSet.Choices is not [var choice])
        {
            return At(instance, isRole, node) ?? node.Because(ReasonKind.OthersComeFirst);
        }

        var there = choice.ScoreOn(choice.Best);
        var here = choice.ScoreOn(node.Index);
        var cause = own ?? (there > here
            ? new Reason(ReasonKind.ScoreIsHigher, Node: node.Name)
            : null)
            ?? OfLeaders(instance, isRole, node) ?? OfFollowers(instance, isRole, node)
            ?? OfRoom(instance, isRole, node)
            ?? new Reason(ReasonKind.BetterForOthers);
        return new Reason(isRole ? ReasonKind.RoleMoves : ReasonKind.MovesTo, Node: State.NamesOf(arrivals))
        {
            Cause = cause,
        };
    }

    private Reason? OfStoppedMember(Instance instance, Node node)
    {
        var last = State.TiedTo(instance, instance.Declared.TopLevel.Members[^1])[0];
        return target.NodesOf(last, false).Has(node.Index)
            ? null
            : new Reason(ReasonKind.DoesNotRunThere, last == instance ? "it" : last.Name, node.Name);
    }

    private Reason? OfLeaders(Instance instance, bool isRole, Node node)
    {
        foreach (var link in instance.Declared.Colocations.Where(link => link.FollowerIsRole == isRole))
        {
            var leader = Model.ChoiceSetOf(instance, link.Leader, link.LeaderRole);
            var inRole = link.LeaderIsRole;
            var placed = leader.Placed;
            var reason = new Reason(ReasonKind.Apart, link.Leader.Name, node.Name, link.Source) { InRole = inRole };
            var isNear = State.EquivalenceOf(link).Around(placed).Has(node.Index);
            if (link.IsApart && isNear)
            {
                return reason;
            }

            if (!link.IsTogether || isNear)
            {
                continue;
            }

            return placed.IsEmpty ? reason with { Kind = ReasonKind.LeaderNowhere }
                : reason with { Kind = ReasonKind.LeaderElsewhere, Text = State.NamesOf(placed) };
        }

        foreach (var ordering in instance.Declared.Orderings.Where(ordering => ordering.IsNeed
            && ordering.ThenIsRole == isRole))
        {
            var firsts = Model.FirstsOf(instance, ordering);
            var reason = new Reason(ReasonKind.FirstNowhere, string.Join(
                " or ", ordering.Firsts.Select(first => first.Name)), node.Name, ordering.Source)
            {
                InRole = ordering.FirstIsRole,
                Number = ordering.Enough,
            };
            if (firsts.PlacedCount < Math.Max(1, ordering.Enough))
            {
                return reason;
            }

            if (ordering.IsPerNode && !firsts.Placed.Has(node.Index))
            {
                return reason with { Kind = ReasonKind.FirstNotThere };
            }
        }

        return null;
    }

    private Reason? OfCounts(Instance instance, bool isRole, Node node)
    {
        var choiceSet = Model.ChoiceSetOf(instance.Resource, isRole);
        var others = choiceSet.Choices.FindAll(choice => choice.Best >= 0
            && (instance.Resource.IsAnonymous || choice.Instance != instance));
        return others.Count(choice => choice.Best == node.Index) >= choiceSet.NodeMax
            ? node.Because(ReasonKind.AnotherInstance)
            : others.Count >= choiceSet.Max ? new Reason(ReasonKind.TooMany) { Number = choiceSet.Max, InRole = isRole }
            : OfRoom(instance, isRole, node);
    }

    private Reason? OfRoom(Instance instance, bool isRole, Node node)
    {
        if (isRole || instance.Needs is not { } needs)
        {
            return null;
        }

        var lack = target.Search.Lack(needs, node.Index);
        return lack < 0 ? null : node.Because(ReasonKind.NoRoom) with
        {
            Text = State.Capacities[lack],
            Number = needs[lack],
            Other = Math.Max(0, target.Search.RoomOn(node.Index, lack)),
        };
    }

    private Reason? OfFollowers(Instance instance, bool isRole, Node node)
    {
        foreach (var link in instance.Declared.Followers.Where(link => link.IsApart && link.LeaderIsRole == isRole))
        {
            if (State.EquivalenceOf(link).Around(Model.ChoiceSetOf(instance, link.Follower, link.FollowerRole).Placed)
                .Has(node.Index))
            {
                return new Reason(ReasonKind.Apart, link.Follower.Name, node.Name, link.Source)
                {
                    InRole = link.FollowerIsRole,
                };
            }
        }

        foreach (var colocated in Model.GroupOf(instance.Resource).Choices)
        {
            if (colocated.Best >= 0 && colocated.Set.Max == 1 && !colocated.Allowed.Has(node.Index)
                && colocated.Instance != instance)
            {
                return new Reason(ReasonKind.ColocatedIsBanned, colocated.Instance.Name, node.Name)
                {
                    Cause = Own(colocated.Instance, colocated.IsRole, node),
                };
            }
        }

        return null;
    }

    private bool IsCycle(Instance start, Reason reason)
    {
        for (var hops = 0; hops < ChainMax && reason.IsOfLeader; hops++)
        {
            if (State.Input.Configuration.ByName.GetValueOrDefault(reason.Resource) is not { } declared
                || State[declared].Instances is not [var next, ..]
                || Model.CandidatesOf(next, reason.InRole).Allowed is not { Any: true } allowed)
            {
                return false;
            }

            if (declared == start.Declared)
            {
                return true;
            }

            reason = OfLeaders(next, reason.InRole, State.Nodes[allowed.First])
                ?? new Reason(ReasonKind.OthersComeFirst);
        }

        return false;
    }
}
