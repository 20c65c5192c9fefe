using Microkernel.Scheduling.Placing;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.Reporting;
using Microkernel.Scheduling.State;
using Microkernel.Scheduling.Transitions;

namespace Microkernel.Scheduling;

/// <summary>
/// Decides whether a node that answers is fenced for a failed stop, by comparing the outcomes with and without that
/// (ADR 0070). The fencing must let the blocked resource run elsewhere, and must leave nothing else without a place.
/// No node is drained for a fencing that is known to fail.
/// </summary>
internal static class LastResort
{
    /// <summary>Returns the solution that blocks all such resources, or one that drains or fences a node.</summary>
    public static Solution Choose(Func<Escalation?, Solution> solve)
    {
        var blocked = solve(null);
        var state = blocked.Target.State;
        Escalation? spared = null;
        // The next plan judges a second node by what the first fencing has left.
        foreach (var stuck in state.Fenced.Any ? [] : state.FailedStops.GroupBy(one => one.Node, one => one.Instance))
        {
            var node = state.Nodes[stuck.Key];
            var names = string.Join(", ", stuck.Select(instance => instance.Name));
            var fenced = solve(new(node.Index, Fencing: new Reason(ReasonKind.LastResort, names)));
            if (!stuck.Any(instance => Gains(instance, blocked, fenced)))
            {
                continue;
            }

            if (state.Resources.Find(resource => Loses(resource, blocked.Target, fenced.Target)) is { } lost)
            {
                spared ??= new(node.Index, Reprieve: new Reason(ReasonKind.NoTakeover, lost.Name));
                continue;
            }

            if (node.Seen.FencingObstacle is { Length: > 0 } obstacle)
            {
                spared ??= new(node.Index, Reprieve: new Reason(ReasonKind.CannotBeFenced) { Text = obstacle });
                continue;
            }

            var drained = solve(new(node.Index, Drain: new Reason(ReasonKind.DrainedForFencing, names, node.Name)));
            return drained.Transition.Steps.Exists(step => IsPartOfDrain(step, node.Index)) ? drained : fenced;
        }

        return spared is null ? blocked : solve(spared);
    }

    private static bool Gains(Instance stuck, Solution blocked, Solution fenced) =>
        ActivationsOf(stuck, fenced).Except(ActivationsOf(stuck, blocked)).Any();

    /// <summary>Its starts and promotions that wait for nothing but the plan.</summary>
    private static IEnumerable<(ActionKind, int)> ActivationsOf(Instance stuck, Solution solution) =>
        from step in solution.Transition.Steps
        where step is { Kind: ActionKind.Start or ActionKind.Promote, Obstacle: null, HeldBy: null }
            && step.Instance!.Declared == stuck.Declared && step.Instance.Unprobed.IsEmpty
        select (step.Kind, step.Node);

    /// <summary>A clone can spare an instance, but not its last one, nor its last primary.</summary>
    private static bool Loses(Resource resource, TargetPlacement blocked, TargetPlacement fenced)
    {
        var twin = fenced.State.Resources[resource.Index];
        return !resource.IsOrphan && resource.Instances.Any(instance => instance.StopReason is null)
            && (IsLost(isRole: false) || IsLost(isRole: true));

        bool IsLost(bool isRole) =>
            resource.Instances.Any(one => (blocked.NodesOf(one, isRole) - one.FailedToStartOn).Any)
            && !twin.Instances.Any(one => (fenced.NodesOf(one, isRole) - Doubted(fenced.State, one, isRole)).Any);
    }

    /// <summary>Where it has failed to start, or a check says that it would.</summary>
    private static NodeSet Doubted(ClusterState state, Instance instance, bool isRole) =>
        (instance.FailedToStartOn | state.Where(node => node.Seen.Avoided.ContainsKey(instance.Declared.Name)))
        - (isRole ? instance.Promoted : instance.Running);

    /// <summary>
    /// The drain is bounded by the timeouts of these steps, since what fails to stop is blocked, and what has failed to
    /// start is not waited for. A start is waited for because its failure may show that the node is still needed.
    /// </summary>
    private static bool IsPartOfDrain(Step step, int node) => step is { Obstacle: null, HeldBy: null }
        && (step.Node == node
            || step is { Kind: ActionKind.Start or ActionKind.Promote, Instance.HasFailures: false });
}

/// <summary>A target placement, and the transition to it.</summary>
internal sealed record Solution(TargetPlacement Target, Transition Transition);
