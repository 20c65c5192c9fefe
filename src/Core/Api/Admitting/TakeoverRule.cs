using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;
using TakeoverObstacle = Microkernel.V1.TakeoverObstacle;

namespace Microkernel.Api.Admitting;

/// <summary>No change leaves what runs well to a node that is known to be unable to take it over.</summary>
internal sealed class TakeoverRule(Plan plan, Lazy<Plan?> earlierPlan)
{
    /// <summary>Drivers check their hosts each second, and their report has to reach the store.</summary>
    private static readonly TimeSpan ReportDelay = TimeSpan.FromSeconds(2);

    public async Task<Objection?> CheckAsync(
        ClusterSnapshot after, IEnumerable<IObstacleSource> sources, ClusterTracker tracker, TimeProvider time,
        CancellationToken ct)
    {
        if (Check(after) is null)
        {
            return null;
        }

        var reports = NodeAttributes.Obstacles(after).Any() ? Task.Delay(ReportDelay, time, ct) : Task.CompletedTask;
        foreach (var source in sources)
        {
            if (await source.FindAsync(ct) is { } found)
            {
                after = after with { Obstacles = after.Obstacles.SetItem(source.Name, found) };
            }
        }

        await reports;
        return Check(after with { Attributes = tracker.Current.Attributes });
    }

    private Objection? Check(ClusterSnapshot after) => (
        from obstacle in TakeoverObstacles.Of(after).SelectMany(onNode => onNode)
        from end in plan.Actions
        where end.Kind is ActionKind.Stop or ActionKind.Demote
            && InstanceNames.ResourceOf(end.Resource) == obstacle.Resource
            && (end.Node != obstacle.Node || RestartNeedsConsent(end, after))
            && after.Resources.GetValueOrDefault(new(end.Node, end.Resource))?.State == RecordedState.Started
            && (RunsInto(obstacle, end, after) || (HasNoSuccessor(end) && IsInService(obstacle.Node, after)))
            && earlierPlan.Value?.Actions.Any(anyway => ActionKey.Of(anyway) == ActionKey.Of(end)) != true
        let outlook = end.Node == obstacle.Node
            ? $"would stop, and {end.Node} cannot start it again"
            : $"would leave {end.Node}, and {obstacle.Node} cannot take it over"
        select new Objection($"{end.Resource} {outlook} ({obstacle.Code}): {obstacle.Reason}. Fix that first"))
        .FirstOrDefault();

    /// <summary>For other resources, a restart may be what removes the obstacle.</summary>
    private static bool RestartNeedsConsent(PlannedAction end, ClusterSnapshot after) =>
        after.DeclarationOf(end.Resource) is { } declared
        && after.Agents.Of(declared.Resource.Agent).RestartNeedsConsent;

    private bool RunsInto(TakeoverObstacle obstacle, PlannedAction end, ClusterSnapshot after) => plan.Actions.Any(
        arrival => arrival.Kind is ActionKind.Start or ActionKind.Promote or ActionKind.MigrateFrom
            && arrival.Node == obstacle.Node && arrival.Resource == end.Resource
            && !MayBeResolvedBefore(arrival, obstacle, after));

    /// <summary>
    /// A driver sees its host as it is now. A resource of another kind that starts there first may bring what is
    /// missing, as a bridge for a guest.
    /// </summary>
    private bool MayBeResolvedBefore(PlannedAction arrival, TakeoverObstacle obstacle, ClusterSnapshot after)
    {
        if (arrival.Kind == ActionKind.Promote || !NodeAttributes.Obstacles(after).Contains(obstacle))
        {
            return false;
        }

        var earlier = arrival.After.ToHashSet();
        foreach (var action in plan.Actions.Reverse().Where(action => earlier.Contains(action.Id)))
        {
            if (action.Kind == ActionKind.Start && action.Node == arrival.Node && AgentOf(action) != AgentOf(arrival))
            {
                return true;
            }

            earlier.UnionWith(action.After);
        }

        return false;

        string? AgentOf(PlannedAction action) => after.DeclarationOf(action.Resource)?.Resource.Agent;
    }

    /// <summary>Whether what ends is still wanted and has no place, as when no other copy may be promoted.</summary>
    private bool HasNoSuccessor(PlannedAction end)
    {
        var resource = InstanceNames.ResourceOf(end.Resource);
        var demand = plan.Demands.GetValueOrDefault(resource);
        var places = plan.Placements.Where(place =>
            place.Node is not null && InstanceNames.ResourceOf(place.Resource) == resource);
        return end.Kind == ActionKind.Demote
            ? demand?.Promoted > 0 && !places.Any(place => place.Promoted)
            : demand?.Instances > 0 && !places.Any();
    }

    private static bool IsInService(string node, ClusterSnapshot after) =>
        after.Members.GetValueOrDefault(node)?.State == MemberState.Online && !EmptyNodeRule.IsDrained(after, node);
}
