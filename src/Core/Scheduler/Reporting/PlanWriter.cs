using Microkernel.Scheduling.Placing;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.State;
using Microkernel.Scheduling.Transitions;

namespace Microkernel.Scheduling.Reporting;

/// <summary>Writes a target placement and the transition to it as a plan.</summary>
internal sealed class PlanWriter(TargetPlacement target)
{
    private static readonly string OnlyNode = $"{new Reason(ReasonKind.OnlyNode)}";
    private static readonly string Stays = $"{new Reason(ReasonKind.Stays)}";
    private static readonly string WasPlaced = $"{new Reason(ReasonKind.WasPlaced)}";
    private static readonly string IsBest = $"{new Reason(ReasonKind.IsBest)}";

    private readonly List<Placement> _placements = new(target.State.Instances.Count);
    private readonly List<Notice> _notices = [.. target.State.Notices, .. target.Moves.Notices];

    public static Plan Write(TargetPlacement target, Transition transition)
    {
        var writer = new PlanWriter(target);
        foreach (var resource in target.State.Resources)
        {
            if (!resource.IsOrphan)
            {
                writer.Place(resource);
            }
        }

        writer._placements.Sort((a, b) => string.CompareOrdinal(a.Resource, b.Resource));
        var actions = new ActionWriter(target.State, transition, writer._notices).Write();
        return new Plan
        {
            Placements = writer._placements,
            Actions = actions,
            Notices = [.. writer._notices.Distinct()],
            Demands = DemandFinder.Find(target),
            UnhealthyNodes = target.State.Nodes.Where(node => node.WhyUnhealthy is not null)
                .ToDictionary(node => node.Name, node => $"{node.WhyUnhealthy}"),
            StandIns = StandInFinder.Find(target),
            FulfilledMoves = target.Moves.Fulfilled,
            FailedMoves = target.Moves.Failed,
            RecheckAt = target.State.RecheckAt,
            IsProvenBest = target.Model.Problems.TrueForAll(problem => problem.IsProven),
        };
    }

    private void Place(Resource resource)
    {
        var unpromoted = WhyNonePromoted(resource);
        foreach (var instance in resource.Instances)
        {
            var nodes = target.NodesOf(instance, false);
            var promoted = target.NodesOf(instance, true);
            if (!resource.IsAnonymous)
            {
                _placements.Add(At(instance.Name, nodes.First));
                continue;
            }

            // The members of a group have the same number on a node.
            var all = resource.Declared.TopLevel.Members.Aggregate(NodeSet.None, (sum, member) =>
                sum | target.NodesOf(target.State[member].Instances[0], false)).Each().ToList();
            for (var i = 0; i < Math.Max(resource.Max, all.Count); i++)
            {
                _placements.Add(At($"{instance.Name}:{i}", i < all.Count && nodes.Has(all[i]) ? all[i] : -1));
            }

            Placement At(string name, int node)
            {
                if (node < 0)
                {
                    return new Placement(name, null, $"{WhyNowhere(instance)}");
                }

                var why = WhyThere(instance, node);
                return new Placement(name, target.State.Nodes[node].Name,
                    unpromoted is null
                        ? why
                        : $"{new Reason(ReasonKind.NotPromoted) { Text = why, Cause = unpromoted }}",
                    promoted.Has(node));
            }
        }
    }

    private string WhyThere(Instance instance, int node) =>
        instance.Pinned.Has(node) ? $"{target.Bans.WhyPinned(instance, node)}"
            : target.Model.CandidatesOf(instance, false).Allowed.Count == 1 ? OnlyNode
            : instance.Declared.Colocations.FirstOrDefault(
                link => link is { IsTogether: true, FollowerRole: not V1.Role.Promoted }) is { } link
                ? $"{new Reason(ReasonKind.Follows, link.Leader.Name, Constraint: link.Source)}"
            : !instance.StickyOn.Has(node) ? IsBest
            : instance.RunsOn(node) ? Stays : WasPlaced;

    /// <summary>
    /// Adds a notice only if the resource itself is blocked: not if it waits for another, nor for a spare instance.
    /// </summary>
    private Reason WhyNowhere(Instance instance)
    {
        var why = target.Bans.Among(instance, false, NodeSet.All);
        if (target.Model.ChoiceSetOf(instance.Resource, false).PlacedCount > 0)
        {
            return why;
        }

        if (why.Kind is ReasonKind.MayRunOnLost or ReasonKind.MayRunOnUnmet)
        {
            _notices.Add(
                Notices.HeldUp(ActionKind.Start, instance.Resource.Name, target.Bans.BestBut(instance, why).Name, why));
        }
        else if (why.Kind is ReasonKind.NoNode or ReasonKind.Locked or ReasonKind.NeedEachOther)
        {
            _notices.Add(Notices.NoNode(instance.Resource.Name, why));
        }

        return why;
    }

    private Reason? WhyNonePromoted(Resource resource)
    {
        if (resource.PromotedMax == 0 || target.Model.ChoiceSetOf(resource, true).PlacedCount > 0
            || Array.Find(resource.Instances, one => target.NodesOf(one, false).Any) is not { } instance
            || target.Bans.WhyPinned(instance) is not null)
        {
            return null;
        }

        var why = target.Bans.Among(instance, true, target.NodesOf(instance, false));
        // Agents report their scores when they have started.
        if (!resource.Declared.StaysUnpromoted && instance.HealthyOn.Any
            && resource.Declared == resource.Declared.TopLevel.Members[0])
        {
            _notices.Add(Notices.NonePromoted(resource.Name, why));
        }

        return why;
    }
}
