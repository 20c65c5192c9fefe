using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.Reporting;
using Microkernel.Scheduling.Rules;
using Microkernel.Scheduling.State;
using Microkernel.V1;

namespace Microkernel.Scheduling.Transitions;

/// <summary>Adds the preconditions that come from orderings and colocations.</summary>
internal sealed class ConstraintDependencies(ClusterState state, InstanceChange[] changes)
{
    /// <summary>
    /// A start looks past at most this many inactive dependents. Its wait is optional, and a chain of dependents has
    /// quadratic cost.
    /// </summary>
    private const int PassedMax = 8;

    private List<InstanceChange> Claimed => field ??= [.. changes.Where(change => change.Instance.Claimed.Any)];

    /// <summary>Makes a step wait for the actions that orderings put before its action on a node.</summary>
    public void AwaitFirsts(Step step, ActionKind action, int node)
    {
        foreach (var ordering in step.Instance!.Declared.Orderings)
        {
            if (ordering.ThenAction != action || ordering.Kind == OrderKind.Serialize)
            {
                continue;
            }

            var scope = ordering.IsPerNode ? NodeSet.Of(node) : NodeSet.All;
            var strength = ordering.Kind == OrderKind.Mandatory && !ordering.IsNeed
                ? DependencyStrength.Order
                : DependencyStrength.Optional;
            foreach (var first in ordering.Firsts)
            {
                foreach (var instance in ordering.Enough > 0 ? [] : state.TiedTo(step.Instance, first))
                {
                    foreach (var copy in changes[instance.Index].Copies)
                    {
                        if (!scope.Has(copy.Node))
                        {
                            continue;
                        }

                        step.Await(copy.After(ordering.FirstAction), strength);
                        step.Await(copy.Busy, DependencyStrength.Optional);
                    }
                }
            }

            if (ordering.IsNeed)
            {
                AwaitEnough(step, ordering, node);
            }
        }
    }

    /// <summary>
    /// Makes a start wait while a node that its locations prefer is probed, since it would move there a moment later.
    /// It does not wait for a node on which a probe has failed to run.
    /// </summary>
    public void AwaitPreferredNodes(Step step)
    {
        var declared = step.Instance!.Declared;
        if (declared.Locations.Length == 0 || step.Instance.Resource.Max >= state.Reachable.Count)
        {
            return;
        }

        foreach (var at in state.Where(node => node.Seen.Condition == NodeCondition.Joining
            && ScoreOn(node) > ScoreOn(state.Nodes[step.Node])
            && !state.Input.Holds.Any(hold => hold.Node == node.Name && hold.Kind == ActionKind.Probe)))
        {
            AwaitClaims(step, at);
        }

        long ScoreOn(State.Node node) => declared.Locations.Where(one => one.Counts)
            .SelectMany(one => Locations.On(state, declared, one.Location.Location, node))
            .Sum(one => one.IsForRole ? 0L : one.Score);
    }

    /// <summary>
    /// Makes a step wait until anti-colocated resources have left its node, and colocated ones all other nodes.
    /// </summary>
    public void AwaitPartners(Step step, bool isRole, int node)
    {
        var declared = step.Instance!.Declared;
        foreach (var link in declared.Colocations)
        {
            Await(link, link.FollowerRole, link.Leader, link.LeaderRole);
        }

        foreach (var link in declared.Followers)
        {
            Await(link, link.LeaderRole, link.Follower, link.FollowerRole);
        }

        void Await(Colocation link, Role own, DeclaredResource other, Role role)
        {
            var isForRole = own == Role.Promoted;
            if (isForRole != isRole)
            {
                return;
            }

            var near = state.EquivalenceOf(link).Around(NodeSet.Of(node));
            var scope = link.IsApart ? near : link.IsTogether && IsSingle(declared, own) && IsSingle(other, role)
                ? NodeSet.All - near
                : NodeSet.None;
            var strength = own == Role.Unpromoted || role == Role.Unpromoted ? DependencyStrength.Optional
                : link.IsTogether && (declared.Clone ?? other.Clone) is not null ? DependencyStrength.Order
                : DependencyStrength.Safety;
            foreach (var instance in scope.IsEmpty ? [] : state.TiedTo(step.Instance, other))
            {
                var partner = changes[instance.Index];
                // Its role on one node depends on what its other copies turn out to be.
                step.AwaitProbes(
                    partner, role is Role.Promoted or Role.Unpromoted ? scope | instance.Claimed : scope);
                // Two resources that migrate live cannot arrive at the same instant.
                if (link.IsTogether && step.Kind == ActionKind.MigrateTo && IsMigrating(partner))
                {
                    continue;
                }

                foreach (var copy in partner.Copies)
                {
                    if (scope.Has(copy.Node))
                    {
                        step.Await(role == Role.Promoted ? copy.Demoted : copy.Stopped, strength);
                    }
                }
            }
        }
    }

    /// <summary>
    /// Makes a step wait until the dependents of its resource or role have stopped, or are known not to run.
    /// </summary>
    public void AwaitDependents(Step step, bool isRole, Reach reach)
    {
        var declared = step.Instance!.Declared;
        var activates = step.Kind is ActionKind.Start or ActionKind.Promote;
        foreach (var link in declared.Followers)
        {
            foreach (var follower in link.IsTogether && !activates && (!isRole || link.LeaderIsRole)
                ? state.TiedTo(step.Instance, link.Follower)
                : [])
            {
                AwaitBusy(step, changes[follower.Index], NodeSet.Of(step.Node));
            }
        }

        if (declared.Successors.Length == 0)
        {
            return;
        }

        // The search continues through an inactive dependent to the resources that depend on it.
        var open = new Stack<(Instance First, bool IsRole, bool IsLocal)>([(step.Instance, isRole, true)]);
        var visited = new HashSet<Instance>();
        while (open.TryPop(out var below))
        {
            foreach (var ordering in below.First.Declared.Successors)
            {
                if (!ordering.IsActivation || (below.IsRole && !ordering.FirstIsRole)
                    || (activates && !ordering.IsDependency))
                {
                    continue;
                }

                if (reach == Reach.Local && !ordering.IsLocal)
                {
                    continue;
                }

                var isLocal = reach == Reach.Local || (below.IsLocal && ordering.IsPerNode);
                foreach (var then in state.TiedTo(below.First, ordering.Then))
                {
                    var scope = isLocal ? NodeSet.Of(step.Node) : NodeSet.All;
                    if (!AwaitDependent(step, ordering, changes[then.Index], scope, activates)
                        && ordering.IsDependency && (!activates || visited.Count < PassedMax) && visited.Add(then))
                    {
                        open.Push((then, ordering.ThenIsRole, isLocal));
                    }
                }
            }
        }
    }

    private static bool IsMigrating(InstanceChange change) =>
        change.IsLive || (change.Instance.MigratedFrom >= 0 && change.Kept(false).Any);

    /// <summary>Makes a step wait for one dependent. Returns whether that covers the indirect dependents too.</summary>
    private static bool AwaitDependent(Step step, Ordering ordering, InstanceChange then, NodeSet scope, bool activates)
    {
        if (!activates)
        {
            AwaitBusy(step, then, scope);
        }

        if (!ordering.IsSymmetrical)
        {
            return true;
        }

        if (!activates)
        {
            step.AwaitProbes(then, scope & (then.ProbesBeforeStops | NodeSet.Of(step.Node)));
        }

        // A dependent that also migrates does so afterwards, and finds this resource on the target node.
        if (IsMigrating(then) && (activates || step.Kind == ActionKind.MigrateTo))
        {
            return true;
        }

        var strength = ordering.Kind == OrderKind.Mandatory && !activates
            ? DependencyStrength.Order
            : DependencyStrength.Optional;
        foreach (var copy in then.Copies)
        {
            if (scope.Has(copy.Node))
            {
                step.Await(ordering.ThenIsRole ? copy.Demoted : copy.Stopped, strength);
            }
        }

        var there = ordering.ThenIsRole ? then.Instance.Promoted : then.Instance.Active;
        // A fencing, or a stop that is under way, has waited for nothing.
        return there.Meets(scope) && then.Copies.TrueForAll(copy => !scope.Has(copy.Node)
            || (ordering.ThenIsRole
                ? copy.Demoted
                : copy.Stopped) is not ({ Kind: ActionKind.Fence } or { IsUnderWay: true }));
    }

    private static void AwaitBusy(Step step, InstanceChange other, NodeSet scope)
    {
        foreach (var copy in other.Copies)
        {
            if (scope.Has(copy.Node) || copy.Busy?.Kind == ActionKind.MigrateTo)
            {
                step.Await(copy.Busy, DependencyStrength.Safety);
            }
        }
    }

    private void AwaitClaims(Step step, int node) =>
        Claimed.ForEach(change => step.AwaitProbes(change, change.Instance.Claimed & NodeSet.Of(node)));

    private bool IsSingle(DeclaredResource resource, Role role) =>
        (role == Role.Promoted ? state[resource].PromotedMax : state[resource].Max) == 1;

    /// <summary>Makes a step wait until enough instances of its dependency are active.</summary>
    private void AwaitEnough(Step step, Ordering ordering, int node)
    {
        var scope = ordering.IsLocal && ordering.Enough <= 1 ? NodeSet.Of(node) : NodeSet.All;
        var missing = Math.Max(1, ordering.Enough);
        var coming = new List<Step>();
        var joining = new List<int>();
        foreach (var declared in ordering.Firsts)
        {
            foreach (var instance in state.TiedTo(step.Instance!, declared))
            {
                var first = changes[instance.Index];
                var isRole = ordering.FirstIsRole && declared.IsPromotable;
                foreach (var at in (isRole ? first.TargetRole : first.Target) & scope)
                {
                    if (first.Find(at)?.After(isRole ? ActionKind.Promote : ActionKind.Start) is { } activation)
                    {
                        coming.Insert(at == node ? 0 : coming.Count, activation);
                    }
                    else if (instance.HealthyOn.Has(at) && state.Nodes[at].Seen.Condition == NodeCondition.Joining)
                    {
                        joining.Add(at);
                    }
                    else if (instance.HealthyOn.Has(at))
                    {
                        missing--;
                    }
                }
            }
        }

        // Nothing leaves a node until its claims are probed. The dependency may move then, and restart this again.
        foreach (var at in joining.Take(missing))
        {
            AwaitClaims(step, at);
        }

        missing -= joining.Count;
        foreach (var activation in coming.Take(missing))
        {
            step.Await(activation, DependencyStrength.Safety);
        }

        if (coming.Count < missing)
        {
            step.Obstacle ??= new Reason(
                ReasonKind.FirstNotThere, ordering.Firsts[0].Name, state.Nodes[node].Name,
                ordering.Source)
            { InRole = ordering.FirstIsRole };
        }
    }
}

/// <summary>Which dependents a step waits for.</summary>
internal enum Reach
{
    All,

    /// <summary>Only those that use the instance on its node.</summary>
    Local,
}
