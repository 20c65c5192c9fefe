using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Kernel.Transitions;

/// <summary>
/// Keeps a resource sticky between its stop and its start, if a plan has both on one node. The next plan would
/// otherwise place it afresh, perhaps on a node that neither the preview nor admission has looked at.
/// </summary>
internal sealed class RestartsInPlace
{
    private readonly HashSet<ResourceOnNode> _open = [];
    private bool _hasResumed;

    /// <summary>
    /// Takes over the restarts of the previous leader from the records. If a stop was part of a move instead, then the
    /// reason for that move has outweighed the same stickiness before.
    /// </summary>
    public void Resume(ClusterSnapshot snapshot)
    {
        if (_hasResumed)
        {
            return;
        }

        _hasResumed = true;
        _open.UnionWith(
            from pair in snapshot.Resources
            where pair.Value.StartSequence > 0 || ActiveState.IsPossible(pair.Value)
            group pair by pair.Key.Resource into copies
            let last = copies.MaxBy(copy => copy.Value.Since)
            where last.Value.LeftAt is null && copies.All(copy => copy.Value.State == RecordedState.Stopped)
            select last.Key);
    }

    public void Planned(Plan plan, ClusterSnapshot snapshot)
    {
        var stopped = plan.Actions.Where(action => action.Kind == ActionKind.Stop)
            .Select(action => new ResourceOnNode(action.Node, action.Resource))
            .Where(at => snapshot.Resources.GetValueOrDefault(at)
                is { State: RecordedState.Started } or { State: RecordedState.Failed, Unconfirmed: false });
        var placed = plan.Placements.Select(place => new ResourceOnNode(place.Node ?? "", place.Resource));

        // A changed definition is probed between the stop and the start, and has no start in the plan meanwhile.
        var probed = plan.Actions.Where(action => action.Kind == ActionKind.Probe).Select(action => action.Resource);
        var waiting = _open.Join(probed, at => at.Resource, resource => resource, (at, _) => at).ToList();
        _open.IntersectWith(plan.Actions.Select(one => new ResourceOnNode(one.Node, one.Resource)).Concat(waiting));
        _open.UnionWith(stopped.Intersect(placed));
    }

    public SchedulerInput ApplyTo(SchedulerInput input) => _open.Count == 0 ? input : input with
    {
        Nodes = [.. input.Nodes.Select(node => node with
        {
            Resources = [.. node.Resources.Select(seen => Marked(node.Name, seen))],
        })],
    };

    private ResourceObservation Marked(string node, ResourceObservation seen)
    {
        var hasStopped = seen is { State: ObservedState.Stopped or ObservedState.Unknown, Claimed: false };
        return hasStopped && _open.Contains(new(node, seen.Resource)) ? seen with { MustRestart = true } : seen;
    }
}
