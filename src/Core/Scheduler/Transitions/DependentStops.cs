using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Reporting;
using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Transitions;

/// <summary>Stops or demotes the dependents of a resource for as long as that resource is not there.</summary>
internal static class DependentStops
{
    public static void Follow(ClusterState state, InstanceChange[] changes)
    {
        var open = new Queue<InstanceChange>(
            changes.Where(change => change.Instance.Active.Any && change.Instance.Declared.Orderings.Length > 0));
        while (open.TryDequeue(out var change))
        {
            var before = (change.Restarts, change.Demotions, change.IsLive, change.IsForced);
            foreach (var ordering in change.Instance.Declared.Orderings)
            {
                if (ordering.IsDependency)
                {
                    Follow(state, changes, change, ordering);
                }
            }

            if (before == (change.Restarts, change.Demotions, change.IsLive, change.IsForced))
            {
                continue;
            }

            foreach (var ordering in change.Instance.Declared.Successors.Where(ordering => ordering.IsDependency))
            {
                foreach (var then in state.TiedTo(change.Instance, ordering.Then))
                {
                    if (then.Active.Any)
                    {
                        open.Enqueue(changes[then.Index]);
                    }
                }
            }
        }
    }

    private static void Follow(ClusterState state, InstanceChange[] changes, InstanceChange then, Ordering ordering)
    {
        var kept = NodeSet.None;
        var keptCount = 0;
        var again = NodeSet.None;
        var healthy = NodeSet.None;
        var isForced = false;
        foreach (var declared in ordering.Firsts)
        {
            foreach (var instance in state.TiedTo(then.Instance, declared))
            {
                var first = changes[instance.Index];
                var isRole = ordering.FirstIsRole && declared.IsPromotable;
                var nodes = first.Kept(isRole);
                kept |= nodes;
                keptCount += nodes.Count;
                isForced = isForced || first.IsForced;
                again |= isRole ? first.Demotes & first.Promotes : first.Stops & first.Starts;
                healthy |= isRole ? instance.HealthyOn & instance.Promoted : instance.HealthyOn;
            }
        }

        // Without interleaving, each instance depends on all instances of the other clone.
        var needsAll = ordering.Enough == 0 && !ordering.IsPerNode && ordering.Then.Clone is not null;
        var cut = keptCount < Math.Max(1, ordering.Enough) || (needsAll && again.Any) ? NodeSet.All
            : ordering.IsLocal ? NodeSet.All - kept : ordering.Enough == 0 ? again : NodeSet.None;
        // A resource that migrates live needs the instance on its source node only until it has left.
        if (then.IsLive && ordering.IsLocal)
        {
            cut = NodeSet.All - healthy;
        }

        var user = then.Instance;
        cut &= state.Reachable & (ordering.ThenIsRole
            ? user.Promoted - user.PinnedPromoted
            : user.Active - user.Pinned - NodeSet.Of(user.MigratedFrom));
        if (cut.IsEmpty)
        {
            return;
        }

        var reason = new Reason(ReasonKind.FirstInterrupted, ordering.Firsts[0].Name, Constraint: ordering.Source)
        {
            Text = ordering.FirstIsRole ? "is promoted again"
                : again.Any ? "restarts"
                : healthy.Any ? "moves"
                : "starts",
        };
        then.IsForced |= isForced;
        if (ordering.ThenIsRole)
        {
            then.Demotions = then.Demotions.With(cut, reason);
        }
        else
        {
            then.Restarts = then.Restarts.With(cut, reason);
            then.IsLive = false;
        }
    }
}
