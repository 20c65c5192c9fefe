using Microkernel.Scheduling.Placing;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.Reporting;
using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Transitions;

/// <summary>Adds the preconditions of each kind of action: the steps that must be done before it.</summary>
internal sealed class StepPreconditions(TargetPlacement target, InstanceChange[] changes, List<Step> fencings)
{
    private readonly ClusterState _state = target.State;
    private readonly ConstraintDependencies _constraints = new(target.State, changes);
    private readonly Dictionary<PlacementProblem, List<InstanceChange>> _probed = [];

    private readonly ILookup<string, Instance> _orphans = target.State.Instances
        .Where(instance => instance.Resource.IsOrphan).ToLookup(orphan => orphan.Name.Split(':')[0]);

    private NodeSet[] FencingScopes => field ??= FencingScope.Of(_state);

    public void Guard(Step step)
    {
        if (step.IsUnderWay || step.Instance is null)
        {
            return;
        }

        var change = changes[step.Instance.Index];
        switch (step.Kind)
        {
            case ActionKind.Start:
                Start(step, change);
                break;
            case ActionKind.Promote:
                Promote(step, change);
                break;
            case ActionKind.MigrateTo:
                GuardDeactivation(step, change);
                GuardActivation(step, change, step.Peer);
                break;
            case ActionKind.MigrateFrom:
                RequireUnfenced(step, step.Node);
                break;
            // Nothing depends on what a migration leaves on its source node.
            case ActionKind.Demote or ActionKind.Stop when step.Reason.Kind != ReasonKind.Migrated
                || change.Kept(false).IsEmpty:
                GuardDeactivation(step, change);
                break;
        }
    }

    private void Start(Step step, InstanceChange change)
    {
        step.Obstacle ??= change.Instance.StartWaits;
        if (!change.Instance.Resource.IsAnonymous)
        {
            foreach (var copy in change.Copies)
            {
                step.Await(copy.Stopped, DependencyStrength.Safety);
            }
        }

        GuardActivation(step, change, step.Node);
        AwaitSiblings(step, copy => copy.Stopped);
        _constraints.AwaitPreferredNodes(step);
    }

    /// <summary>
    /// What was started before a resource became a globally unique clone, or ceased to be one, is the same service
    /// under another name. The role of a clone is also shared with the instances that it no longer has.
    /// </summary>
    private void AwaitFormerInstances(Step step, Instance instance, bool isRole)
    {
        var resource = instance.Declared.Name;
        var rivals = _orphans[resource].Where(one => isRole || one.Name == resource || instance.Name == resource);
        foreach (var former in rivals)
        {
            var change = changes[former.Index];
            step.AwaitProbes(change, NodeSet.All);
            change.Copies.ForEach(copy => step.Await(copy.Stopped, DependencyStrength.Safety));
            var remains = isRole ? former.PinnedPromoted : former.Pinned;
            if ((remains | (former.Claimed & _state.Unreachable)) is { Any: true } nodes)
            {
                var node = _state.Nodes[nodes.First];
                var cause = former.Frozen.At(node) ?? node.Because(ReasonKind.MayRunOnLost);
                step.Obstacle ??= new Reason(ReasonKind.WaitsFor, former.Name) { Cause = cause };
            }
        }
    }

    private void Promote(Step step, InstanceChange change)
    {
        foreach (var sibling in change.Instance.Resource.Instances)
        {
            step.Obstacle ??= sibling.MayRunUnseen;
            AwaitCrashedPrimary(step, sibling);
            if (sibling != change.Instance)
            {
                step.AwaitProbes(changes[sibling.Index], NodeSet.All);
            }
        }

        GuardActivation(step, change, step.Node);
        AwaitSiblings(step, copy => copy.Demoted);
        AwaitSiblings(step, copy => copy.Stopped);
        AwaitSiblings(step, copy => copy.Started);
    }

    /// <summary>A sole primary that has ended by itself keeps its claim on the role until it is stopped.</summary>
    private void AwaitCrashedPrimary(Step step, Instance sibling)
    {
        var copies = sibling.Resource.PromotedMax == 1 ? sibling.Active & sibling.RecordedOn : NodeSet.None;
        foreach (var node in copies.Each().Where(node => sibling.On(node).LostRole))
        {
            step.Await(changes[sibling.Index].Find(node)?.Stopped, DependencyStrength.Safety);
            if (sibling.Pinned.Has(node))
            {
                var cause = sibling.Frozen.At(_state.Nodes[node]) ?? sibling.Required.At(_state.Nodes[node]);
                step.Obstacle ??= new Reason(ReasonKind.WaitsFor, sibling.Name) { Cause = cause };
            }
        }
    }

    /// <summary>The target of a migration can be probed only after its source is off.</summary>
    private bool LeavesFencedNode(Instance instance) => _state.Where(node =>
        (instance.RecordedOn & _state.Fenced).Has(node.Index) && instance.On(node.Index).MigratingTo is not null).Any;

    /// <summary>Adds the preconditions that starts, promotions and incoming migrations share.</summary>
    private void GuardActivation(Step step, InstanceChange change, int node)
    {
        step.AwaitProbes(change, NodeSet.All);
        foreach (var fencing in fencings)
        {
            var mayHoldIt = FencingScopes[change.Instance.Resource.Index].Has(fencing.Node);
            if ((mayHoldIt && change.Instance.Declared.NeedsFencing) || LeavesFencedNode(change.Instance))
            {
                step.Await(fencing, DependencyStrength.Safety);
            }
        }

        RequireUnfenced(step, node);
        var isRole = step.Kind == ActionKind.Promote;
        AwaitFormerInstances(step, change.Instance, isRole);
        _constraints.AwaitFirsts(step, isRole ? ActionKind.Promote : ActionKind.Start, node);
        _constraints.AwaitPartners(step, isRole, node);
        // Dependents that run without it stop first, or the next plan would not know that they need a restart.
        if (step.Kind != ActionKind.MigrateTo)
        {
            _constraints.AwaitDependents(step, isRole, change.Kept(isRole).IsEmpty ? Reach.All : Reach.Local);
        }
    }

    private void GuardDeactivation(Step step, InstanceChange change)
    {
        var instance = change.Instance;
        var isRole = step.Kind == ActionKind.Demote;
        _constraints.AwaitDependents(step, isRole, Reach.All);
        _constraints.AwaitFirsts(step, isRole ? ActionKind.Demote : ActionKind.Stop, step.Node);
        // An instance that is being promoted may be copying its data from this one.
        AwaitSiblings(step, copy => copy.Busy is { Kind: ActionKind.Promote } ? copy.Busy : null);
        if (step.Kind == ActionKind.Stop)
        {
            AwaitSiblings(step, copy => copy.Demoted is { Kind: ActionKind.Demote } ? copy.Demoted : null);
        }

        // The placement assumes that unprobed resources are stopped. Nothing healthy stops on that assumption.
        if (!change.IsForced)
        {
            foreach (var other in ProbedAround(instance))
            {
                step.AwaitProbes(other, NodeSet.All);
            }
        }
        else if (instance.Restarts.At(_state.Nodes[step.Node])?.Kind == ReasonKind.MigrationInterrupted)
        {
            step.AwaitProbes(change, NodeSet.All);
        }
        else if (instance.Steady.Has(step.Node))
        {
            // A copy that is found in maintenance keeps what it needs running, and then this stop may be in vain.
            var maintained = _state.Where(node => node.Seen.Maintenance);
            ProbedAround(instance).ForEach(other => step.AwaitProbes(
                other, other.Instance.Claimed & (other.Instance.Declared.Managed ? maintained : NodeSet.All)));
        }
    }

    private void RequireUnfenced(Step step, int node)
    {
        if (!_state.Nodes[node].Seen.Unfenced)
        {
            step.HeldBy = _state.Nodes[node].Because(ReasonKind.NodeNotUnfenced);
        }
    }

    /// <summary>Instances of a clone with roles or notifications act in phases: demote, stop, start, promote.</summary>
    private void AwaitSiblings(Step step, Func<Copy, Step?> phase)
    {
        if (step.Instance!.Declared.Clone is not ({ Notify: true } or { Promotable: not null }))
        {
            return;
        }

        foreach (var sibling in step.Instance.Resource.Instances)
        {
            foreach (var copy in changes[sibling.Index].Copies)
            {
                step.Await(phase(copy), DependencyStrength.Optional);
            }
        }
    }

    private List<InstanceChange> ProbedAround(Instance instance)
    {
        var problem = target.Model.ProblemOf(instance.Resource);
        if (!_probed.TryGetValue(problem, out var probed))
        {
            probed = [.. problem.Groups.SelectMany(group => group.ChoiceSets)
                .Select(choiceSet => choiceSet.Resource).Distinct()
                .SelectMany(resource => resource.Instances).Select(one => changes[one.Index])
                .Where(change => change.Probes.Any)];
            _probed[problem] = probed;
        }

        return probed;
    }
}
