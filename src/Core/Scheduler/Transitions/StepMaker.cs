using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Placing;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.Reporting;
using Microkernel.Scheduling.State;
using Operation = Microkernel.V1.Operation;

namespace Microkernel.Scheduling.Transitions;

/// <summary>Makes the steps that changes take, each after the one before it on its node.</summary>
internal sealed class StepMaker(TargetPlacement placement)
{
    private static readonly Reason AlreadyUnderWay = new(ReasonKind.AlreadyUnderWay);
    private static readonly Reason Wanted = new(ReasonKind.Wanted);

    private readonly ClusterState _state = placement.State;
    private readonly List<Step> _deactivations = [];
    private readonly List<Step> _activations = [];

    public List<Step> Fencings { get; } = [];

    /// <summary>Returns all steps: fencings first, then deactivations, then activations.</summary>
    public List<Step> Make(InstanceChange[] changes)
    {
        foreach (var node in _state.Fenced.Each().Select(node => _state.Nodes[node]))
        {
            Fencings.Add(
                new Step(ActionKind.Fence, null, node.Index, node.Fencing!) { IsUnderWay = node.Seen.FenceUnderWay });
        }

        foreach (var change in changes)
        {
            Make(change);
        }

        return [.. Fencings, .. _deactivations, .. _activations];
    }

    private void Make(InstanceChange change)
    {
        var instance = change.Instance;
        foreach (var node in instance.Active & _state.Fenced)
        {
            var copy = change.On(node);
            copy.Stopped = Fencings.Find(fencing => fencing.Node == node);
            if (instance.Promoted.Has(node))
            {
                copy.Demoted = copy.Stopped;
            }
        }

        foreach (var node in instance.RecordedOn & _state.Reachable)
        {
            if (instance.On(node).Pending is { } pending and not ActionKind.Probe)
            {
                Continue(change, node, pending);
            }
        }

        if (change.IsLive)
        {
            Migrate(change, instance.Steady.First, change.Target.First);
        }
        else if (instance.MigratedFrom >= 0 && change.Stops.Has(instance.MigratedFrom) && change.Kept(false).Any)
        {
            Migrate(change, instance.MigratedFrom, change.Kept(false).First);
        }

        foreach (var node in change.Demotes)
        {
            Demote(change, node);
        }

        foreach (var node in change.Stops)
        {
            var copy = change.On(node);
            copy.Stopped ??= Add(change, ActionKind.Stop, node, WhyEnds(change, false, node));
            if (instance.Promoted.Has(node))
            {
                copy.Demoted ??= copy.Stopped;
            }

            copy.Started = null;
        }

        foreach (var node in change.IsLive ? NodeSet.None : change.Starts)
        {
            var start = Add(change, ActionKind.Start, node, WhyStarts(change, node));
            change.On(node).Entering = start;
            change.On(node).Started = start;
        }

        foreach (var node in change.Promotes)
        {
            change.On(node).Promoted = Add(change, ActionKind.Promote, node, new Reason(ReasonKind.BestToPromote));
        }

        foreach (var node in (instance.Reloads & change.Target) - change.Stops - instance.Frozen.Nodes)
        {
            Add(change, ActionKind.Reload, node, new Reason(ReasonKind.Reloadable));
        }
    }

    private void Continue(InstanceChange change, int node, ActionKind pending)
    {
        var instance = change.Instance;
        var copy = change.On(node);
        var peer = pending == ActionKind.MigrateFrom ? instance.MigratedFrom : pending != ActionKind.MigrateTo ? -1
            : instance.Destination < 0 && change.IsLive ? change.Target.First : instance.Destination;
        copy.Busy = new Step(pending, instance, node, AlreadyUnderWay) { IsUnderWay = true, Peer = peer };
        _deactivations.Add(copy.Busy);
        if (pending == ActionKind.Stop)
        {
            copy.Stopped = copy.Busy;
        }

        if (pending == ActionKind.Demote)
        {
            copy.Demoted = copy.Busy;
        }

        if (pending is ActionKind.Start or ActionKind.MigrateFrom)
        {
            copy.Started = copy.Busy;
        }

        if (pending == ActionKind.Promote)
        {
            copy.Promoted = copy.Busy;
        }
    }

    /// <summary>Adds the remaining steps of a live migration, up to the stop on its source node.</summary>
    private void Migrate(InstanceChange change, int from, int to)
    {
        var source = change.On(from);
        var target = change.On(to);
        var reason = new Reason(ReasonKind.MigratesLive, Node: _state.Nodes[from].Name)
        {
            Text = _state.Nodes[to].Name,
        };
        if (change.IsLive)
        {
            target.Entering = source.Busy is { Kind: ActionKind.MigrateTo }
                ? source.Busy
                : Add(change, ActionKind.MigrateTo, from, reason with
                {
                    Cause = placement.Bans.ToLeave(change.Instance, false, _state.Nodes[from], change.Target).Cause,
                }, to);
        }

        var arrival = target.Busy;
        if (arrival is null && (change.IsLive || change.Instance.Destination == to))
        {
            arrival = Add(change, ActionKind.MigrateFrom, to, reason, from);
        }

        arrival?.Await(target.Entering, DependencyStrength.Safety);
        source.Stopped ??= Add(change, ActionKind.Stop, from, _state.Nodes[to].Because(ReasonKind.Migrated));
        source.Stopped.Await(arrival, DependencyStrength.Safety);
        // Both are waited for, also where the stop is under way already.
        target.Started = source.Stopped.IsUnderWay && arrival is not null ? arrival : source.Stopped;
    }

    private void Demote(InstanceChange change, int node)
    {
        var copy = change.On(node);
        var seen = change.Instance.On(node);
        copy.Promoted = null;
        // A stop works in either role. A second demotion would fail again, and that of a mere replica would tell the
        // other instances that they have lost their primary.
        var isLeftToStop = change.Stops.Has(node)
            && (seen.RoleUnknown || seen is { State: ObservedState.Failed, LastFailure.Operation: Operation.Demote });
        if (copy.Stopped is null && !isLeftToStop)
        {
            copy.Demoted ??= Add(change, ActionKind.Demote, node, WhyEnds(change, !change.Stops.Has(node), node));
        }
    }

    private Step Add(InstanceChange change, ActionKind kind, int node, Reason reason, int peer = -1)
    {
        Invariant.Holds(_state.Reachable.Has(node), "resources are acted on only on reachable nodes");
        var step = new Step(kind, change.Instance, node, reason) { Peer = peer };
        var copy = change.On(node);
        foreach (var before in (ReadOnlySpan<Step?>)[copy.Busy, copy.Demoted, copy.Stopped, copy.Started])
        {
            step.Await(before, DependencyStrength.Safety);
        }

        if (change.Instance.Known.Has(node))
        {
            step.AwaitProbes(change, NodeSet.Of(node));
        }

        (kind is ActionKind.Start or ActionKind.Promote or ActionKind.Reload ? _activations : _deactivations).Add(step);
        return step;
    }

    private Reason WhyEnds(InstanceChange change, bool isRole, int index)
    {
        var instance = change.Instance;
        var node = _state.Nodes[index];
        if ((isRole ? change.TargetRole : change.Target).Has(index))
        {
            return (isRole ? change.Demotions : change.Restarts).At(node)!;
        }

        var own = (isRole ? instance.Demotions : instance.Restarts).At(node);
        return own is not null && (own.Kind == ReasonKind.Doubtful || placement.Bans.Own(instance, false, node) is null)
            ? own
            : placement.Bans.ToLeave(instance, isRole, node, isRole ? change.Promotes : change.Starts);
    }

    private Reason WhyStarts(InstanceChange change, int node)
    {
        if (change.Stops.Has(node) && change.Instance.StickyOn.Has(node))
        {
            return new Reason(ReasonKind.Restarted);
        }

        var left = change.Instance.Active - change.Target;
        if (left.IsEmpty
            || (change.Instance.Resource.IsAnonymous && change.Target.Count < change.Instance.Resource.Max))
        {
            return Wanted;
        }

        return _state.Nodes[left.First].Because(
            _state.Fenced.Has(left.First) ? ReasonKind.RanOnFenced : ReasonKind.MovesFrom);
    }
}
