using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Placing;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Reporting;

/// <summary>
/// Finds the <see cref="Demand"/> for each resource. Only what an operator has declared lowers it; every other reason
/// for a missing instance is an obstacle.
/// </summary>
internal sealed class DemandFinder(TargetPlacement target)
{
    private readonly Dictionary<(DeclaredResource Resource, bool IsRole), Shortfall> _unwanted = Unwanted(target.State);
    private readonly ShortfallFinder _shortfalls = new(target);

    public static Dictionary<string, Demand> Find(TargetPlacement target)
    {
        var finder = new DemandFinder(target);
        return target.State.Resources.Where(resource => !resource.IsOrphan
                && (resource.Declared.Clone is not null || target.NodesOf(resource.Instances[0], false).IsEmpty))
            .ToDictionary(resource => resource.Name, finder.WithShortfall);
    }

    private Demand WithShortfall(Resource resource)
    {
        var unplaced = ShortfallOf(resource, isRole: false);
        return DemandFor(resource) with
        {
            IsPlaced = unplaced is null,
            Shortfall = unplaced ?? (resource.Declared.IsPromotable ? ShortfallOf(resource, isRole: true) : null),
        };
    }

    private Shortfall? ShortfallOf(Resource resource, bool isRole) =>
        Array.Exists(resource.Instances, one => target.NodesOf(one, isRole).Any)
            ? null
            : _unwanted.GetValueOrDefault((resource.Declared, isRole)) ?? _shortfalls.Of(resource, isRole);

    private Demand DemandFor(Resource resource)
    {
        if (_unwanted.ContainsKey((resource.Declared, false)))
        {
            return new Demand(0, 0, resource.Max == 0
                ? "its clone allows no instance"
                : $"{target.Bans.Among(resource.Instances[0], false, NodeSet.All)}");
        }

        var (instances, obstacle) = Count(resource, isRole: false, NodeSet.All);
        if (resource.PromotedMax == 0 || _unwanted.ContainsKey((resource.Declared, true)))
        {
            return new Demand(instances, 0, $"{obstacle}");
        }

        var running = resource.Instances.Aggregate(NodeSet.None, (all, one) => all | target.NodesOf(one, false));
        var (promoted, againstRole) = running.Any ? Count(resource, isRole: true, running) : (1, null);
        return new Demand(instances, promoted, $"{againstRole ?? obstacle}", $"{WhyNoSuccessor(resource)}");
    }

    private (int Wanted, Reason? Obstacle) Count(Resource resource, bool isRole, NodeSet nodes)
    {
        var max = isRole ? resource.PromotedMax : resource.Max;
        var placed = resource.Instances.Sum(one => target.NodesOf(one, isRole).Count);
        var spare = resource.Instances.MinBy(one => target.NodesOf(one, isRole).Count)!;
        if (placed == 0)
        {
            return (1, target.Bans.Among(spare, isRole, nodes));
        }

        var obstacles = Eligible(spare, isRole, nodes - target.NodesOf(spare, isRole))
            .Select(node => target.Bans.At(spare, isRole, node) ?? node.Because(ReasonKind.OthersComeFirst))
            .Where(reason => !IsDeclared(reason)).Take(max - placed).ToList();
        return (placed + obstacles.Count, obstacles.FirstOrDefault());
    }

    private Reason? WhyNoSuccessor(Resource resource)
    {
        var obstacles = (
            from instance in resource.Instances
            from node in Eligible(instance, true, target.NodesOf(instance, false) - target.NodesOf(instance, true))
            select target.Bans.Own(instance, true, node)).ToList();
        return obstacles.Contains(null) ? null : obstacles.FirstOrDefault();
    }

    /// <summary>Leaves out the nodes where it would not be even if they were well.</summary>
    private IEnumerable<Node> Eligible(Instance instance, bool isRole, NodeSet nodes) => target.State.Nodes.Where(
        node => nodes.Has(node.Index)
            && node.Seen is { Witness: false, Standby: false, Leaving: false, Maintenance: false }
            && !IsDeclared(target.Model.CandidatesOf(instance, isRole).Bans.At(node)));

    public static bool IsDeclared(Reason? reason) => reason?.Kind
        is ReasonKind.ClusterInMaintenance or ReasonKind.Unmanaged or ReasonKind.PinnedFollower
        or ReasonKind.Location or ReasonKind.BelowZero or ReasonKind.NotOptedIn or ReasonKind.NotDiscovered
        or ReasonKind.Apart or ReasonKind.LeaderElsewhere or ReasonKind.FirstNotThere or ReasonKind.AnotherInstance;

    /// <summary>The resources and promoted roles that are switched off, and all that cannot be without them.</summary>
    private static Dictionary<(DeclaredResource, bool), Shortfall> Unwanted(ClusterState state)
    {
        var found = new Dictionary<(DeclaredResource, bool), Shortfall>();
        var open = new Queue<(DeclaredResource Resource, bool IsRole, Shortfall Why)>(
            from resource in state.Resources
            let isOff = state.Cluster.StopAllResources || resource.Declared.Disabled is not null || resource.Max == 0
            where isOff || resource.Declared.StaysUnpromoted
                || resource is { Declared.IsPromotable: true, PromotedMax: 0 }
            select (resource.Declared, !isOff, new Shortfall(resource.Name, ShortfallCause.Disabled)));
        while (open.TryDequeue(out var next))
        {
            if (!found.TryAdd((next.Resource, next.IsRole), next.Why))
            {
                continue;
            }

            var followers = next.Resource.Followers.Where(link => link.IsTogether && link.LeaderIsRole == next.IsRole)
                .Select(link => (link.Follower, link.FollowerIsRole));
            var successors = next.Resource.Successors
                .Where(order => order.IsNeed && order.Firsts.All(one => found.ContainsKey((one, order.FirstIsRole))))
                .Select(order => (order.Then, order.ThenIsRole));
            foreach (var (dependent, isRole) in followers.Concat(successors).Append((next.Resource, true)))
            {
                open.Enqueue((dependent, isRole, next.Why));
            }
        }

        return found;
    }
}
