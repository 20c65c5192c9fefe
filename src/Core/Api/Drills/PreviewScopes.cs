using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Scheduling.Messages;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Drills;

/// <summary>
/// Chooses the hosts whose loss is planned before a change is answered. Each costs a plan, and the drill that follows
/// within seconds covers all of them. Pure.
/// </summary>
internal static class PreviewScopes
{
    private const int HostsMax = 3;

    /// <summary>
    /// Whether a change cannot take a failover away: it moves nothing, and only says whom to notify, how often to
    /// look, or how much a resource likes to stay. The scheduler weighs that last, once all have a place.
    /// </summary>
    public static bool IsNeedless(ClusterSnapshot before, Plan? plan, IEnumerable<Object> changed) =>
        plan is { Actions.Count: 0 } && changed.All(next => next.SpecCase == Kind.Alert
            || (next.SpecCase == Kind.Resource && before.Find(Kind.Resource, next.Name()) is { } old
                && old.Metadata.Annotations.Equals(next.Metadata.Annotations)
                && WithoutTuning(old.Resource).Equals(WithoutTuning(next.Resource))));

    /// <summary>Returns null, which means the whole cluster, where the planner has failed.</summary>
    public static PreviewScope? Of(
        ClusterSnapshot snapshot, Plan? plan, IReadOnlyList<Object> changed, IEnumerable<ObjectReference> deleted)
    {
        if (plan is null)
        {
            return null;
        }

        var names = changed.SelectMany(NamesIn)
            .SelectMany(name => snapshot.Find(Kind.Group, name)?.Group.Members ?? [name]).ToHashSet();
        var known = plan.Placements.Select(place => InstanceNames.ResourceOf(place.Resource));
        // The snapshot lacks what a dry run declares.
        var takesRoom = changed.Concat(names.Select(snapshot.DeclarationOf)).Any(TakesRoom)
            || snapshot.Resources.Notable.Any(pair => pair.Value.Utilization.Count > 0);
        var concernsAll = deleted.Any() || !names.IsSubsetOf(known) || takesRoom;
        var hosts =
            from place in plan.Placements
            where place.Node is not null
            group place by place.Node into host
            let named = host.Where(place => names.Contains(InstanceNames.ResourceOf(place.Resource))).ToList()
            where concernsAll || named.Count > 0
            orderby named.Exists(place => place.Promoted) descending, named.Count descending, host.Count() descending
            select host.Key;
        return new PreviewScope { Hosts = { hosts.Take(HostsMax) }, Plan = PlanMessages.Of(plan) };

        // That may be the room which the failover of another host needs.
        bool TakesRoom(Object? declared) => declared?.Resource is { } spec
            && (spec.Utilization.Count > 0 || snapshot.Agents.Of(spec.Agent).UtilizationParameters.Count > 0);
    }

    private static ResourceSpec WithoutTuning(ResourceSpec spec)
    {
        var rest = new ResourceSpec(spec);
        if (Math.Abs(spec.Stickiness) < Scores.Infinity)
        {
            rest.ClearStickiness();
        }

        rest.Operations.Clear();
        rest.Operations.Add(spec.Operations.Where(one => one.Operation != Operation.Monitor));
        return rest;
    }

    /// <summary>The resources and groups that an object is about; an empty name for the cluster as a whole.</summary>
    private static IEnumerable<string> NamesIn(Object changed) => changed.SpecCase switch
    {
        Kind.Resource => [changed.Name()],
        Kind.Group => changed.Group.Members,
        Kind.Location => [changed.Location.Resource],
        Kind.Colocation => ConstraintPairs.Of(changed.Colocation).SelectMany(Both),
        Kind.Order => ConstraintPairs.Of(changed.Order).SelectMany(Both),
        _ => [""],
    };

    private static string[] Both((string One, string Other) pair) => [pair.One, pair.Other];
}
