using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.State;
using Microkernel.V1;
using ActionKind = Microkernel.Scheduling.Plans.ActionKind;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using PlannedAction = Microkernel.Scheduling.Plans.PlannedAction;

namespace Microkernel.Api.Impacts;

/// <summary>Finds the services that would run into what the drill or a driver has found on a node. Pure.</summary>
internal sealed class BlockedTakeovers(PlanComparison change, Findings findings)
{
    private static readonly Kind[] Placing = [Kind.Node, Kind.Location, Kind.Colocation];

    private ILookup<string, TakeoverObstacle> Obstacles => field ??= Standing().ToLookup(one => one.Resource);

    public Impact? Of(Interruption end) => (
        from obstacle in Obstacles[end.Resource]
        where obstacle.Node != end.Node || RestartNeedsConsent(end) || findings.Objections.Contains(obstacle)
        from arrival in change.ArrivalsAfter(end)
        where arrival.Node == obstacle.Node && !MayBeResolvedBefore(arrival, obstacle)
        select Describe(end, obstacle)).FirstOrDefault();

    /// <summary>A driver knows better than the scheduler why a service has no successor.</summary>
    public Impact? Explain(Interruption end) => (
        from obstacle in Obstacles[end.Resource]
        where obstacle.Node != end.Node && change.After.IsInService(obstacle.Node)
        select Describe(end, obstacle)).FirstOrDefault();

    private static Impact Describe(Interruption end, TakeoverObstacle obstacle)
    {
        var what = end.Node == obstacle.Node ? "start it again" : "take it over";
        return end.Lasts(
            ImpactCause.TakeoverObstacle,
            $"{obstacle.Node} cannot {what} ({obstacle.Code}): {obstacle.Reason}. Fix that first");
    }

    /// <summary>An edit may be the repair, but a change that also moves services must not count on that.</summary>
    private IEnumerable<TakeoverObstacle> Standing()
    {
        var reported = findings.Reported;
        var onlyEdits = Placing.All(kind => change.Before.OfKind(kind).SequenceEqual(change.After.OfKind(kind)));
        var definitions = onlyEdits
            ? change.After with { Obstacles = reported.Obstacles, Attributes = reported.Attributes }
            : reported;
        return TakeoverObstacles.Of(definitions).SelectMany(onNode => onNode).Concat(findings.Objections);
    }

    /// <summary>For other resources, a restart may be what removes the obstacle.</summary>
    private bool RestartNeedsConsent(Interruption end) =>
        AgentOf(end.Instance) is { } agent && change.After.Agents.Of(agent).RestartNeedsConsent;

    /// <summary>
    /// A driver sees its host as it is now. A resource of another kind that starts there first may bring what is
    /// missing, as a bridge for a guest.
    /// </summary>
    private bool MayBeResolvedBefore(PlannedAction arrival, TakeoverObstacle obstacle)
    {
        var ofDrivers = NodeAttributes.Obstacles(findings.Reported).Concat(findings.Objections);
        if (arrival.Kind == ActionKind.Promote || !ofDrivers.Contains(obstacle))
        {
            return false;
        }

        var earlier = arrival.After.ToHashSet();
        foreach (var action in change.Plan.Actions.Reverse().Where(action => earlier.Contains(action.Id)))
        {
            if (action.Kind == ActionKind.Start && action.Node == arrival.Node
                && AgentOf(action.Resource) != AgentOf(arrival.Resource))
            {
                return true;
            }

            earlier.UnionWith(action.After);
        }

        return false;
    }

    private string? AgentOf(string instance) => change.After.DeclarationOf(instance)?.Resource.Agent;
}
