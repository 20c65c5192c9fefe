using Microkernel.Kernel.State;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Impacts;

/// <summary>Names the cause for a service that a change leaves without a node. Pure.</summary>
internal sealed class LostPlaces(PlanComparison change)
{
    private readonly ClusterSnapshot _before = change.Before, _after = change.After;
    private readonly bool _takesLastHost = Drains.TakesLastHost(change.Before, change.After);
    private readonly Lazy<bool> _resizes = new(() => ExpectedNeeds.Of(change.Before, change.After).Any());
    private readonly Lazy<int> _highestPriority =
        new(() => change.After.OfKind(Kind.Resource).Max(one => PriorityOf(one, change.After)));

    /// <summary>Returns null where only the next probes or starts will tell.</summary>
    public Impact? Of(Interruption end, Shortfall shortfall)
    {
        if (_takesLastHost && shortfall.Cause != ShortfallCause.Disabled)
        {
            return end.Lasts(
                ImpactCause.NodeUnavailable,
                "no other node can run resources now. Bring one back first, shut all down with 'mkctl cluster stop'");
        }

        if (CauseOf(end, shortfall) is not { } cause)
        {
            return null;
        }

        var obstacle = change.Plan.Demands.GetValueOrDefault(shortfall.Resource)?.Obstacle;
        var through = shortfall.Resource == end.Resource ? "" : $"{shortfall.Resource} is needed, and ";
        return end.Lasts(cause, $"{through}{obstacle}{AdviceFor(cause)}");
    }

    private ImpactCause? CauseOf(Interruption end, Shortfall shortfall) => shortfall.Cause switch
    {
        ShortfallCause.NotKnown => null,
        ShortfallCause.Disabled when IsNewDependency(end, shortfall) => ImpactCause.Constrained,
        ShortfallCause.Disabled => shortfall.Resource == end.Resource ? ImpactCause.Requested : ImpactCause.Dependent,
        ShortfallCause.Reserved => ImpactCause.Pinned,
        ShortfallCause.Drained when IsPinned(shortfall) => ImpactCause.Pinned,
        ShortfallCause.Drained or ShortfallCause.NodeUnavailable => ImpactCause.NodeUnavailable,
        ShortfallCause.NoRoom when _resizes.Value => ImpactCause.Outgrown,
        ShortfallCause.NoRoom when GivesWay(shortfall.Resource) => ImpactCause.GivesWay,
        ShortfallCause.NoRoom => ImpactCause.NoRoom,
        ShortfallCause.ReplicaNotReady when AwaitsScores(shortfall.Resource) => null,
        ShortfallCause.ReplicaNotReady => ImpactCause.ReplicaNotReady,
        ShortfallCause.FailedThere => ImpactCause.FailedThere,
        ShortfallCause.NodeLost => ImpactCause.NodeLost,
        _ => ImpactCause.Constrained,
    };

    private static string AdviceFor(ImpactCause cause) => cause switch
    {
        ImpactCause.Requested or ImpactCause.Dependent or ImpactCause.Pinned or ImpactCause.GivesWay => "",
        ImpactCause.NoRoom or ImpactCause.Outgrown => ". Ask for less, or make room first",
        ImpactCause.ReplicaNotReady => ". Wait until it is in sync",
        ImpactCause.FailedThere => ". Fix that first and run 'mkctl cleanup'",
        ImpactCause.NodeLost => ". Wait for that node, confirm that it is off with 'mkctl fence confirm'",
        _ => ". Fix that first",
    };

    private bool IsNewDependency(Interruption end, Shortfall shortfall) => shortfall.Resource != end.Resource
        && (_before.Find(Kind.Resource, shortfall.Resource) is not { } old || _before.IsDisabled(old));

    private bool IsPinned(Shortfall shortfall) =>
        shortfall.Nodes.All(node => _before.IsInService(node) && !change.Fences(node))
        && Pins.AreDeclared(shortfall, _after);

    /// <summary>A lower priority is the declared consent to stop where there is not room for all.</summary>
    private bool GivesWay(string resource) => _after.Find(Kind.Resource, resource) is { } next
        && next.Resource.Utilization.Equals(_before.Find(Kind.Resource, resource)?.Resource.Utilization)
        && PriorityOf(next, _after) < _highestPriority.Value;

    private static int PriorityOf(V1.Object resource, ClusterSnapshot snapshot) =>
        resource.Resource.Priority != 0 ? resource.Resource.Priority : snapshot.GroupOf(resource)?.Priority ?? 0;

    /// <summary>A primary that restarts in place, or a new clone, reports its score once it has started.</summary>
    private bool AwaitsScores(string resource)
    {
        var restarts = change.ActionsOf(resource, ActionKind.Stop).Where(stop => change.Plan.Placements
            .Any(place => place.Node == stop.Node && InstanceNames.ResourceOf(place.Resource) == resource));
        var starts = change.ActionsOf(resource, ActionKind.Start).Concat(restarts).Select(one => one.Node).ToList();
        return starts.Count > 0 && change.CopiesOf(resource).All(copy => !copy.IsOfRole || starts.Contains(copy.Node));
    }
}
