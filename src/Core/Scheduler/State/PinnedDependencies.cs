using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.Reporting;
using Microkernel.V1;

namespace Microkernel.Scheduling.State;

/// <summary>Pins unmanaged and blocked resources where they are, with all their dependencies.</summary>
internal static class PinnedDependencies
{
    public static void Pin(ClusterState state, IReadOnlySet<string> pinnedClones)
    {
        // Dependencies are transitive, also through a resource that is not active.
        var open = new Queue<(Instance User, NodeSet Nodes, bool IsPromoted)>();
        var undecided = new Queue<(Instance User, Instance Used, NodeSet Nodes, Ordering Order)>();
        var visited = new HashSet<(Instance, NodeSet, bool)>();
        foreach (var instance in state.Instances)
        {
            Settle(state, instance);
            if (instance.Pinned.Any)
            {
                open.Enqueue((instance, instance.Pinned, false));
            }

            if (instance.PinnedPromoted.Any)
            {
                open.Enqueue((instance, instance.PinnedPromoted, true));
            }

            foreach (var node in instance.Pinned & instance.RecordedOn)
            {
                if (instance.On(node) is { State: ObservedState.StopFailed } seen)
                {
                    foreach (var name in seen.DependsOn)
                    {
                        foreach (var used in state.InstancesOf(name))
                        {
                            Use(instance, used, NodeSet.Of(node), true, "started after it");
                        }
                    }
                }
            }
        }

        while (open.TryDequeue(out var use))
        {
            var (user, nodes, isPromoted) = use;
            foreach (var link in user.Declared.Colocations.Where(c => c.IsTogether && c.FollowerIsRole == isPromoted))
            {
                foreach (var used in state.TiedTo(user, link.Leader))
                {
                    Use(user, used, state.EquivalenceOf(link).Around(nodes), link.LeaderIsRole, link.Source);
                }
            }

            foreach (var ordering in user.Declared.Orderings.Where(o => o.IsDependency && o.ThenIsRole == isPromoted))
            {
                foreach (var used in ordering.Firsts.SelectMany(first => state.TiedTo(user, first).ToArray()))
                {
                    if (!ordering.IsLocal && used.Active.Count > 1)
                    {
                        undecided.Enqueue((user, used, nodes, ordering));
                    }
                    else
                    {
                        var usedOn = ordering.IsLocal ? nodes : Nearest(used, nodes, ordering.FirstIsRole);
                        Use(user, used, usedOn, ordering.FirstIsRole, ordering.Source);
                    }
                }
            }

            // A dependency that any copy can satisfy is decided last, to prefer a copy that is pinned already.
            while (open.Count == 0 && undecided.TryDequeue(out var any))
            {
                var usedOn = Nearest(any.Used, any.Nodes, any.Order.FirstIsRole);
                Use(any.User, any.Used, usedOn, any.Order.FirstIsRole, any.Order.Source);
            }
        }

        foreach (var instance in state.Instances.Where(instance => instance.Required.Nodes.Any))
        {
            Settle(state, instance);
        }

        void Use(Instance user, Instance used, NodeSet nodes, bool inRole, string source)
        {
            var reason = new Reason(ReasonKind.RequiredByPinned, user.Name, Constraint: source);
            // What has never run does not keep a failed dependency from its restart.
            var isIdle = user.Pinned.Any
                && user.Pinned.Each().All(node => user.RecordedOn.Has(node) && user.On(node).NeverRan);
            used.Required = used.Required.With(isIdle ? nodes - used.FailedOn : nodes, reason);
            if (visited.Add((used, nodes, false)))
            {
                open.Enqueue((used, nodes, false));
            }

            if (!inRole)
            {
                return;
            }

            used.RequiredPromoted |= nodes;
            if (visited.Add((used, nodes, true)))
            {
                open.Enqueue((used, nodes, true));
            }
        }

        // If any copy satisfies a dependency, the one on the dependent's node is pinned, or else a healthy one. The
        // choice must not depend on what the plan starts, or the next plan would unpin the copy.
        NodeSet Nearest(Instance used, NodeSet nodes, bool inRole)
        {
            var there = (inRole ? used.Promoted : used.Active) - Ending(state, used, ActionKind.Stop);
            var isSpread = !inRole && used.Resource is { IsAnonymous: true, Max: > 1 };
            var healthy = there & (isSpread ? used.Running : used.HealthyOn);
            if (nodes.Any && (nodes - healthy).IsEmpty)
            {
                return nodes;
            }

            if (!isSpread)
            {
                return healthy.IsEmpty ? there : (there & nodes)
                    | NodeSet.Of((healthy.Meets(used.Required.Nodes) ? healthy & used.Required.Nodes : healthy).First);
            }

            if (pinnedClones.Contains(used.Name))
            {
                return nodes | NodeSet.Of(used.Running.First);
            }

            used.NeedsOneCopy = true;
            return nodes;
        }
    }

    /// <summary>
    /// Returns where a copy, or its role, ends whatever is planned: by a fencing, or by an action under way.
    /// </summary>
    public static NodeSet Ending(ClusterState state, Instance instance, ActionKind kind) =>
        state.Fenced | (instance.Pending(kind) & state.Reachable);

    private static void Settle(ClusterState state, Instance instance)
    {
        var required = instance.Required.Nodes - NodeSet.Of(instance.MigratedFrom);
        if (!instance.Active.Meets(instance.Frozen.Nodes | required))
        {
            return;
        }

        instance.Pinned =
            (instance.Active & (instance.Frozen.Nodes | required)) - Ending(state, instance, ActionKind.Stop);
        instance.PinnedPromoted =
            (instance.Pinned & instance.Promoted & (instance.Frozen.Nodes | instance.RequiredPromoted))
            - Ending(state, instance, ActionKind.Demote);
    }
}
