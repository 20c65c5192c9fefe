using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.Reporting;
using Microkernel.Scheduling.State;
using Microkernel.V1;

namespace Microkernel.Scheduling.Transitions;

/// <summary>
/// Adds the preconditions of steps that share something: capacity on a node, the counts of a clone, or serialization.
/// </summary>
internal sealed class SharedLimitDependencies(ClusterState state, InstanceChange[] changes)
{
    public void Form(List<Step> fencings)
    {
        var moving = Array.FindAll(changes, change => change.Copies.Count > 0);
        for (var capacity = 0; capacity < state.Capacities.Length; capacity++)
        {
            ShareRoom(capacity, moving);
        }

        foreach (var resource in moving.Select(change => change.Instance.Resource).Distinct())
        {
            if (resource.Declared.Clone is not null)
            {
                ShareCounts(resource);
            }

            foreach (var ordering in resource.Declared.Orderings)
            {
                if (ordering.Kind == OrderKind.Serialize)
                {
                    Serialize(ordering);
                }
            }
        }

        foreach (var change in moving)
        {
            FollowHistory(change);
        }

        if (state.Cluster is { HasConcurrentFencing: true, ConcurrentFencing: false })
        {
            Chain(fencings);
        }

        if (state.Cluster.MigrationLimit > 0)
        {
            LimitMigrations(moving.Where(Migrates), (int)Math.Min(state.Cluster.MigrationLimit, int.MaxValue));
            return;
        }

        foreach (var alike in moving.Where(Migrates).GroupBy(change => change.Instance.Declared.Object.Resource.Agent))
        {
            var limit = state.Input.Agents.Declaring(alike.Key, traits => traits.MigrationLimit > 0).MigrationLimit;
            if (limit > 0)
            {
                LimitMigrations(alike, (int)Math.Min(limit, int.MaxValue));
            }
        }
    }

    /// <summary>Makes each arriving copy wait for as many departing copies as it needs to fit.</summary>
    /// <param name="free">What is free before any of them.</param>
    /// <param name="copies">For each copy: how much it takes, the step that frees that, and the step that takes
    /// it.</param>
    private static void Share(long free, IEnumerable<(long Amount, Step? Frees, Step? Takes)> copies)
    {
        var all = copies.Where(copy => copy.Amount > 0).ToList();
        // Stops wait for less than migrations do.
        var going = all.Where(copy => copy is { Frees: not null, Takes: null })
            .OrderBy(copy => copy.Frees!.Reason.Kind == ReasonKind.Migrated).ToList();
        var gone = 0;
        foreach (var (amount, frees, takes) in all.Where(copy => copy.Takes is not null)
            .OrderBy(copy => (copy.Frees is null, !copy.Takes!.IsUnderWay)))
        {
            // A copy that restarts keeps its share.
            if (frees is null)
            {
                free -= amount;
            }

            while (free < 0 && gone < going.Count)
            {
                free += going[gone++].Amount;
            }

            foreach (var copy in going.Take(gone))
            {
                takes!.Await(copy.Frees, DependencyStrength.Safety);
            }
        }
    }

    /// <summary>Runs the steps one after the other, beginning with those that are under way.</summary>
    private static void Chain(IEnumerable<Step?> steps)
    {
        var line = steps.OfType<Step>().OrderBy(step => !step.IsUnderWay).ToList();
        for (var i = 1; i < line.Count; i++)
        {
            foreach (var before in line.Take(i).Where((step, at) => step.IsUnderWay || at == i - 1))
            {
                line[i].Await(before, DependencyStrength.Optional);
            }
        }
    }

    private static bool Migrates(InstanceChange change) => change.IsLive || change.Instance.Destination >= 0;

    private static void LimitMigrations(IEnumerable<InstanceChange> migrating, int limit)
    {
        var migrations = migrating
            .SelectMany(change => change.Copies.Where(copy => copy.Started is not null))
            .Select(copy => (Begins: copy.Entering, Ends: copy.Started!, To: copy.Node))
            .OrderBy(one => one.Begins is { IsUnderWay: false });
        foreach (var line in migrations.SelectMany(one => new[] { (Node: one.To, One: one), (one.Ends.Node, One: one) })
            .GroupBy(end => end.Node, end => end.One).Select(ends => ends.ToList()))
        {
            for (var i = limit; i < line.Count; i++)
            {
                line[i].Begins?.Await(line[i - limit].Ends, DependencyStrength.Optional);
            }
        }
    }

    private void ShareRoom(int capacity, InstanceChange[] moving)
    {
        var used = new long[state.Nodes.Length];
        foreach (var instance in state.Instances)
        {
            foreach (var node in instance.Needs is null ? NodeSet.None : instance.Active)
            {
                used[node] += instance.Needs![capacity];
            }
        }

        foreach (var copies in moving.Where(change => change.Instance.Needs is not null)
            .SelectMany(change => change.Copies.Select(
                copy => (Copy: copy, Amount: (long)change.Instance.Needs![capacity]))).GroupBy(one => one.Copy.Node))
        {
            var free = state.CapacityOf(copies.Key, capacity) - used[copies.Key];
            Share(free, copies.Select(one => (one.Amount, one.Copy.Stopped, one.Copy.Entering)));
        }
    }

    private void ShareCounts(Resource resource)
    {
        // An instance that waits for its replacement stops last, and the replacement starts first.
        var last = resource.Declared.TopLevel.Members.SelectMany(member => state[member].Instances)
            .LastOrDefault(one => one.NeedsOneCopy)?.Running.First;
        var copies = resource.Instances.SelectMany(instance => changes[instance.Index].Copies)
            .OrderBy(copy => (copy.Node == last, last is null
                ? 0
                : LastInstanceGuard.RankOf(state, resource, copy.Node), copy.Node)).ToList();
        if (resource.IsAnonymous)
        {
            Count(resource.Max, NodeSet.All, false);
        }

        Count(resource.PromotedMax, NodeSet.All, true);
        foreach (var node in resource.IsUnique ? state.Reachable : NodeSet.None)
        {
            Count(resource.NodeMax, NodeSet.Of(node), false);
            Count(resource.PromotedNodeMax, NodeSet.Of(node), true);
        }

        if (!resource.Declared.Clone!.Ordered)
        {
            return;
        }

        Chain(copies.Select(copy => copy.Started));
        Chain(copies.Select(copy => copy.Promoted));
        Chain(Enumerable.Reverse(copies).Select(copy => copy.Stopped).Where(step => step?.Kind == ActionKind.Stop));

        void Count(int max, NodeSet nodes, bool isRole) => Share(
            max - resource.Instances.Sum(instance => ((isRole ? instance.Promoted : instance.Active) & nodes).Count),
            copies.Where(copy => nodes.Has(copy.Node)).Select(copy => isRole
                ? (1L, copy.Demoted, copy.Promoted is { IsUnderWay: false } promotion ? promotion : null)
                : (1L, copy.Stopped, copy.Entering)));
    }

    /// <summary>
    /// Makes one step of each pair wait for the other. If that closes a cycle, the two are ordered already.
    /// </summary>
    private void Serialize(Ordering ordering)
    {
        foreach (var (first, firstActivates) in StepsOf(ordering.Firsts[0]))
        {
            foreach (var (then, thenActivates) in StepsOf(ordering.Then))
            {
                if (then.IsUnderWay || (firstActivates && !thenActivates && !first.IsUnderWay))
                {
                    first.Await(then, DependencyStrength.Optional);
                }
                else
                {
                    then.Await(first, DependencyStrength.Optional);
                }
            }
        }

        IEnumerable<(Step Step, bool Activates)> StepsOf(DeclaredResource resource) => state[resource].Instances
            .SelectMany(instance => changes[instance.Index].Copies)
            .SelectMany(copy => new[] { copy.Busy, copy.Demoted, copy.Stopped, copy.Entering, copy.Promoted })
            .OfType<Step>()
            .Where(step => step.Kind != ActionKind.Fence).Distinct()
            .Select(step => (step, step.Kind is ActionKind.Start or ActionKind.Promote));
    }

    /// <summary>Stops copies in the reverse of the order in which they started, whatever is declared now.</summary>
    private void FollowHistory(InstanceChange change)
    {
        foreach (var copy in change.Copies.Where(copy => copy.Stopped is { Kind: ActionKind.Stop }
            && change.Instance.RecordedOn.Has(copy.Node)))
        {
            foreach (var name in change.Instance.On(copy.Node).DependsOn)
            {
                foreach (var instance in state.InstancesOf(name))
                {
                    // A dependency that migrates live leaves first.
                    if (changes[instance.Index].IsLive || changes[instance.Index].Find(copy.Node) is not { } below)
                    {
                        continue;
                    }

                    var outlastsRole = Array.Exists(change.Instance.Declared.Orderings, order =>
                        order is { FirstAction: ActionKind.Demote, ThenAction: ActionKind.Stop }
                        && order.Firsts.Contains(instance.Declared));
                    foreach (var step in (ReadOnlySpan<Step?>)[outlastsRole ? null : below.Demoted, below.Stopped])
                    {
                        step?.Await(copy.Stopped, DependencyStrength.History);
                    }
                }
            }
        }
    }
}
