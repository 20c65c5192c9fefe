using Microkernel.Model;
using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Reporting;
using Microkernel.Scheduling.Rules;
using Microkernel.Scheduling.State;
using Microkernel.V1;

namespace Microkernel.Scheduling.Placing;

/// <summary>
/// Computes the allowed nodes and scores of each instance from its locations, its status and the health of nodes.
/// </summary>
internal sealed class CandidateFinder(ClusterState state)
{
    private readonly int[] _health = [.. state.Nodes.Select(node => node.Health)];
    private readonly int[] _zeros = new int[state.Nodes.Length];
    private readonly NodeSet _notUnfenced = state.Where(node => !node.Seen.Unfenced);
    private readonly Located?[] _located = new Located?[state.Resources.Count];
    private readonly Avoidance _avoidance = new(state);
    private Located? _plain;

    public CandidateNodes ToRun(Instance instance)
    {
        var declared = instance.Declared;
        var located = LocatedOf(instance.Resource);
        var steady = instance.Steady;
        var bans = NodeReasons.None;
        var cannotRestartOn = NodeSet.None;
        if (instance.StopReason is { } stopReason)
        {
            bans = bans.With(NodeSet.All, stopReason);
        }

        bans = bans.With(instance.Frozen, NodeSet.All).With(instance.Bans, NodeSet.All).With(located.Bans, NodeSet.All);
        // Without quorum, a running resource may continue or move, but no further resource starts.
        if (!state.MayAct && declared.Spec.Requires != Requires.Nothing
            && (declared.Clone is not null || instance.StickyOn.IsEmpty))
        {
            bans = bans.With(NodeSet.All - instance.StickyOn, new Reason(ReasonKind.NoQuorum));
        }

        foreach (var node in state.Usable - bans.Nodes)
        {
            if (located.Scores[node] >= 0)
            {
                continue;
            }

            cannotRestartOn |= NodeSet.Of(node);
            var score = ScoreOfTopLevel(instance, node);
            if (score < 0)
            {
                bans = bans.With(node, new Reason(ReasonKind.BelowZero));
            }
        }

        bans = bans.With(instance.StartBans, NodeSet.All - steady);
        cannotRestartOn |= instance.StartBans.Nodes;
        foreach (var (elsewhere, reason) in AwayFromPinnedFollowers(instance, false))
        {
            BanStart(elsewhere, reason);
        }

        if (instance.StartWaits is { } waits)
        {
            BanStart(instance.CanMigrate ? steady : NodeSet.All, waits);
        }

        if (steady.Any || declared.Spec.Requires == Requires.Unfencing)
        {
            Prefer(NodeSet.All - (_notUnfenced - steady), ReasonKind.NodeNotUnfenced);
        }

        Prefer(NodeSet.Of(instance.Destination), ReasonKind.MigratesElsewhere);
        var scores = declared.Clone is null ? _avoidance.Lower(instance, located.Scores) : located.Scores;
        return new CandidateNodes(state.Usable - bans.Nodes, bans, scores)
        {
            LocationBans = located.Bans,
            CannotRestartOn = cannotRestartOn,
        };

        void BanStart(NodeSet nodes, Reason reason)
        {
            bans = bans.With(nodes - steady, reason);
            cannotRestartOn |= nodes;
        }

        void Prefer(NodeSet nodes, ReasonKind others)
        {
            if (nodes != NodeSet.All && nodes.Meets(state.Usable - bans.Nodes))
            {
                bans = bans.With(NodeSet.All - nodes, new Reason(others));
            }
        }
    }

    /// <summary>The members of a group are promoted together: their scores count as one, for the first.</summary>
    public CandidateNodes ToPromote(Instance instance, CandidateNodes run)
    {
        var declared = instance.Declared;
        var promoted = instance.SteadyPromoted;
        var bans = NodeReasons.None.With(instance.Frozen, NodeSet.All)
            .With(instance.Pinned - instance.HealthyOn, new Reason(ReasonKind.FailedAndPinned));
        if (declared.StaysUnpromoted)
        {
            bans = bans.With(NodeSet.All, new Reason(ReasonKind.StaysUnpromoted));
        }

        if (!state.MayAct && declared.Spec.Requires != Requires.Nothing)
        {
            bans = state.Input.Configuration.Cluster.NoQuorumPolicy == NoQuorumPolicy.Freeze
                ? bans.With(NodeSet.All - instance.Promoted, new Reason(ReasonKind.NoQuorum))
                : bans.With(NodeSet.All, new Reason(ReasonKind.NoQuorumPolicy) { Text = "demote" });
        }

        if (state.Input.Forming)
        {
            bans = bans.With(NodeSet.All - promoted, new Reason(ReasonKind.Forming));
        }

        foreach (var hidden in instance.Resource.Instances.Select(sibling => sibling.MayRunUnseen).OfType<Reason>())
        {
            bans = bans.With(NodeSet.All - promoted, hidden);
        }

        bans = bans.With(instance.RoleBans, NodeSet.All).With(LocatedOf(instance.Resource).RoleBans, NodeSet.All);
        foreach (var (elsewhere, reason) in AwayFromPinnedFollowers(instance, true))
        {
            bans = bans.With(elsewhere - promoted, reason);
        }

        // A failed copy's score dates from before its failure, and so may its data.
        var healthy = instance.Resource.Instances.Sum(one => ((one.HealthyOn & one.Promoted) - one.FailedOn).Count);
        if (healthy >= instance.Resource.PromotedMax)
        {
            bans = bans.With(instance.FailedOn, new Reason(ReasonKind.Failed) { Text = "failed" });
        }

        var scores = new int[state.Nodes.Length];
        var reported = new int[state.Nodes.Length];
        var cannotRestartOn = NodeSet.None;
        if (instance.Resource.ToleratedPromotions() > 0)
        {
            var tooMany = new Reason(ReasonKind.TooMany) { Number = instance.Resource.PromotedMax, InRole = true };
            bans = bans.With(NodeSet.All - promoted, tooMany);
            cannotRestartOn = NodeSet.All;
        }

        foreach (var node in declared == declared.TopLevel.Members[0] ? state.Usable : NodeSet.None)
        {
            int? agentScore = null;
            var located = 0;
            foreach (var member in declared.TopLevel.Members.Select(member => state.TiedTo(instance, member)[0]))
            {
                located = Scores.Add(located, LocatedOf(member.Resource).RoleScores[node]);
                if (member.RecordedOn.Has(node) && member.On(node).PromotionScore is { } score)
                {
                    agentScore = Scores.Add(agentScore ?? 0, score);
                }
            }

            var sum = Scores.Add(agentScore ?? -1, located);
            if (agentScore is null && sum == -1 && promoted.Has(node) && IsRoleColocated(declared))
            {
                cannotRestartOn |= NodeSet.Of(node);
            }
            else if (sum < 0)
            {
                var kind = agentScore is null ? ReasonKind.NoPromotionScore : ReasonKind.PromotionBelowZero;
                var seen = state.Nodes[node].Seen;
                bans = bans.With(node, agentScore < 0 && seen.Avoided.TryGetValue(declared.Name, out var why)
                    ? new Reason(ReasonKind.Unfit) { Text = $"{seen.Name} {why}" }
                    : new Reason(kind));
            }

            // INFINITY for the role outweighs INFINITY for running; among nodes that have only that, the agent decides.
            scores[node] = (sum < Scores.Infinity ? sum : 2 * sum) + run.Scores[node];
            reported[node] = sum - located;
        }

        // The agent's scores say which copy has the newest data, so a role avoids a node only while it has another.
        var lowered = promoted.Any ? _avoidance.LowerRole(instance, scores) : scores;
        var isPrimaryUseless = promoted.Each().Any(node => lowered[node] < scores[node]);
        scores = lowered;
        foreach (var node in isPrimaryUseless ? NodeSet.None : state.Usable)
        {
            if (declared == declared.TopLevel.Members[0] && FailedPrimary.IsOn(state, instance, node, reported[node]))
            {
                // Like the agent's own score, this ends with a move that an operator asks for.
                reported[node] += FailedPrimary.Score - scores[node];
                scores[node] = FailedPrimary.Score;
            }
        }

        return new CandidateNodes(((run.Allowed | instance.Pinned) & state.Usable) - bans.Nodes, bans, scores)
        {
            LocationBans = LocatedOf(instance.Resource).RoleBans,
            CannotRestartOn = cannotRestartOn,
            Reported = reported,
            RoleStickiness = RoleStickiness(declared),
        };
    }

    /// <summary>
    /// An unmanaged resource cannot move, so a resource that it is colocated with may start only on its node.
    /// </summary>
    private IEnumerable<(NodeSet Elsewhere, Reason Reason)> AwayFromPinnedFollowers(Instance instance, bool isRole) =>
        instance.Declared.Followers.Length == 0 || (isRole ? instance.Resource.PromotedMax : instance.Resource.Max) > 1
            ? [] :
        from link in instance.Declared.Followers
        where link.IsTogether && link.LeaderIsRole == isRole
        from follower in state[link.Follower].Instances
        let pinned = link.FollowerIsRole ? follower.PinnedPromoted : follower.Pinned
        where pinned.Any
        select (NodeSet.All - state.EquivalenceOf(link).Around(pinned), new Reason(
            ReasonKind.PinnedFollower, follower.Name, Constraint: link.Source));

    /// <summary>
    /// A negative score bans a node only if the total is negative: that of the whole group, its optional colocations,
    /// and the stickiness of all resources that would have to leave with it.
    /// </summary>
    private int ScoreOfTopLevel(Instance instance, int node)
    {
        var score = instance.Declared.TopLevel.Members.Select(member => LocatedOf(state[member]).Scores[node])
            .Concat(instance.Declared.Colocations.Where(link => link is { Score: > 0, IsTogether: false })
                .Select(link => link.Score))
            .Where(own => own > Scores.MinusInfinity).Aggregate(0, Scores.Add);
        if (instance.Steady.Has(node))
        {
            score = Scores.Add(score, LocationsOf(DependentsOf(instance.Declared), node));
        }

        var open = new Queue<Instance>([instance]);
        var visited = new HashSet<Instance>();
        while (score < 0 && open.TryDequeue(out var next))
        {
            if (!next.Steady.Has(node) || (next != instance && next.Correction.Leaves.Has(node)) || !visited.Add(next))
            {
                continue;
            }

            if (next != instance)
            {
                next.Supporting |= NodeSet.Of(node);
            }

            score = Scores.Add(score, Math.Max(0, next.Declared.Stickiness));
            foreach (var link in next.Declared.Followers.Where(link =>
                link is { IsTogether: true, Attribute: "", FollowerRole: Role.Started, LeaderRole: Role.Started }))
            {
                foreach (var follower in state.TiedTo(next, link.Follower))
                {
                    if (follower.StopReason is null
                        && !(follower.Bans.Nodes | LocatedOf(follower.Resource).Bans.Nodes).Has(node))
                    {
                        open.Enqueue(follower);
                    }
                }
            }
        }

        return score;
    }

    private static bool IsRoleColocated(DeclaredResource declared) => declared.TopLevel.Members.Any(member =>
        member.Colocations.Any(link => link is { Score: > 0, FollowerRole: Role.Promoted }
            && link.Leader.TopLevel != declared.TopLevel)
        || member.Followers.Any(link => link is { Score: > 0, LeaderRole: Role.Promoted }
            && link.Follower.TopLevel != declared.TopLevel));

    /// <summary>
    /// Returns the other resources that must be where a group or resource runs, in whichever role, and have influence.
    /// </summary>
    private static List<DeclaredResource> DependentsOf(DeclaredResource declared)
    {
        var all = declared.TopLevel.Members.ToList();
        var visited = declared.TopLevel.Members.ToHashSet();
        for (var i = 0; i < all.Count; i++)
        {
            foreach (var link in all[i].Followers)
            {
                if (link is { IsTogether: true, LeaderRole: Role.Started, Influence: true }
                    && visited.Add(link.Follower))
                {
                    all.Add(link.Follower);
                }
            }
        }

        return all[declared.TopLevel.Members.Length..];
    }

    private int LocationsOf(List<DeclaredResource> resources, int node) =>
        resources.Aggregate(0, (sum, one) => Scores.Add(sum, Math.Max(0, LocatedOf(state[one]).Scores[node])));

    /// <summary>
    /// The promoted role inherits the stickiness and the location preferences of its clone's dependents.
    /// </summary>
    private int[]? RoleStickiness(DeclaredResource declared)
    {
        if (declared != declared.TopLevel.Members[0] || DependentsOf(declared) is not [_, ..] dependents)
        {
            return null;
        }

        var stickiness = dependents.Where(one => one is { Clone: null, Disabled: null })
            .Aggregate(0, (sum, one) => Scores.Add(sum, Math.Max(0, one.Stickiness)));
        return Array.ConvertAll(state.Nodes, node => Scores.Add(stickiness, LocationsOf(dependents, node.Index)));
    }

    /// <summary>Resources without locations share one result.</summary>
    private Located LocatedOf(Resource resource)
    {
        if (resource.Declared is { Locations: [], Spec.AllowUnhealthyNodes: false })
        {
            return _plain ??= Locate(resource.Declared);
        }

        return _located[resource.Index] ??= Locate(resource.Declared);
    }

    private Located Locate(DeclaredResource declared)
    {
        var health = declared.Spec.AllowUnhealthyNodes ? _zeros : _health;
        var scores = declared.Locations.Length == 0 ? health : (int[])health.Clone();
        var roleScores = declared.Locations.Length == 0 ? _zeros : new int[health.Length];
        var bans = NodeReasons.None;
        var roleBans = NodeReasons.None;
        var named = NodeSet.None;
        foreach (var (location, counts) in declared.Locations)
        {
            foreach (var node in state.Nodes)
            {
                if (location.Location.Rules.Count == 0 && location.Location.Node != node.Name)
                {
                    continue;
                }

                foreach (var (score, isForRole) in Locations.On(state, declared, location.Location, node))
                {
                    var sums = isForRole ? roleScores : scores;
                    if (counts)
                    {
                        sums[node.Index] = Scores.Add(sums[node.Index], score);
                    }

                    if (!isForRole || score > 0)
                    {
                        named |= NodeSet.Of(node.Index);
                    }

                    if (score > Scores.MinusInfinity)
                    {
                        continue;
                    }

                    var ban = new Reason(ReasonKind.Location, Constraint: location.Name());
                    if (isForRole)
                    {
                        roleBans = roleBans.With(node.Index, ban);
                    }
                    else
                    {
                        bans = bans.With(node.Index, ban);
                    }
                }
            }
        }

        foreach (var node in state.Usable)
        {
            if (scores[node] <= Scores.MinusInfinity)
            {
                var kind = health[node] < 0 ? ReasonKind.Unhealthy : ReasonKind.BelowZero;
                bans = bans.With(node, new Reason(kind));
            }
        }

        if (state.Cluster is { HasSymmetric: true, Symmetric: false })
        {
            bans = bans.With(NodeSet.All - named, new Reason(ReasonKind.NotOptedIn));
        }

        if (declared.Locations.Any(one => one.Location.Location.Discovery == ResourceDiscovery.Exclusive))
        {
            bans = bans.With(NodeSet.All - Locations.Discovered(state, declared), new Reason(ReasonKind.NotDiscovered));
        }

        return new Located(scores, bans, roleScores, roleBans);
    }

    private sealed record Located(int[] Scores, NodeReasons Bans, int[] RoleScores, NodeReasons RoleBans);
}
