using Microkernel.Scheduling.Placing;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.Reporting;
using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Transitions;

/// <summary>The steps from the current state to the target placement, each after those that it waits for.</summary>
internal sealed class Transition
{
    private readonly Sequencer _sequencer = new();
    private readonly Dictionary<(ActionKind, string, string), Reason> _holds = [];

    public Transition(TargetPlacement target)
    {
        var state = target.State;
        var maker = new StepMaker(target);
        Changes = [.. state.Instances.Select(instance => new InstanceChange(instance, target))];
        DependentStops.Follow(state, Changes);
        var steps = maker.Make(Changes);
        steps.ForEach(new StepPreconditions(target, Changes, maker.Fencings).Guard);
        new SharedLimitDependencies(state, Changes).Form(maker.Fencings);
        foreach (var hold in state.Input.Holds.OrderBy(hold => hold.Reason, StringComparer.Ordinal))
        {
            _holds.TryAdd((hold.Kind, hold.Node, hold.Resource), new Reason(ReasonKind.Held) { Text = hold.Reason });
        }

        foreach (var step in steps)
        {
            if (!step.IsUnderWay)
            {
                step.HeldBy ??= HoldOn(step.Kind, state.Nodes[step.Node].Name, step.Instance?.Name ?? "");
            }
        }

        Probed = Array.FindAll(Changes, change => change.Probes.Any);
        Unreplaced =
        [
            .. Changes.Where(change => change.Instance.NeedsOneCopy && !LastInstanceGuard.Arrange(state, change))
                .Select(change => change.Instance),
        ];
        Steps = _sequencer.Order(steps);
        Unreplaced.AddRange(_sequencer.Unreplaced);
    }

    /// <summary>Gets the steps in order. Fencings wait for nothing but each other, and are the first.</summary>
    public List<Step> Steps { get; }

    /// <summary>Gets the change of each instance.</summary>
    public InstanceChange[] Changes { get; }

    /// <summary>Gets the instances whose live migration causes a cycle.</summary>
    public List<Instance> CannotMigrate => _sequencer.CannotMigrate;

    /// <summary>Gets the changes that have probes.</summary>
    public InstanceChange[] Probed { get; }

    /// <summary>
    /// Gets the clones that would stop entirely although an unmanaged or blocked resource needs them.
    /// </summary>
    public List<Instance> Unreplaced { get; }

    /// <summary>Returns why the leader cannot dispatch an action now; null if it can.</summary>
    public Reason? HoldOn(ActionKind kind, string node, string resource) =>
        _holds.Count == 0 ? null : _holds.GetValueOrDefault((kind, node, resource));
}
