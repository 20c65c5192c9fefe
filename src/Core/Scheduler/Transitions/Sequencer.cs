using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.Reporting;
using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Transitions;

/// <summary>Sorts steps topologically, and breaks cycles.</summary>
internal sealed class Sequencer
{
    private readonly List<(Step Step, int Next)> _path = [];

    /// <summary>Gets the instances whose live migration causes a cycle.</summary>
    public List<Instance> CannotMigrate { get; } = [];

    /// <summary>Gets the clones whose last instance cannot wait for another.</summary>
    public List<Instance> Unreplaced { get; } = [];

    /// <summary>Returns the sorted steps. A step that waits for a blocked step is blocked too.</summary>
    public List<Step> Order(List<Step> steps)
    {
        var ordered = new List<Step>(steps.Count);
        foreach (var root in steps)
        {
            if (root.Visit == Visit.NotYet)
            {
                Enter(root);
            }

            while (_path.Count > 0)
            {
                var (step, next) = _path[^1];
                if (next == (step.Waits?.Count ?? 0))
                {
                    _path.RemoveAt(_path.Count - 1);
                    step.Visit = Visit.Done;
                    ordered.Add(step);
                    continue;
                }

                var (before, strength) = step.Waits![next];
                if (before.Visit == Visit.NotYet)
                {
                    Enter(before);
                }
                else if (before.Visit == Visit.OnPath)
                {
                    Break(before);
                }
                else
                {
                    if (strength != DependencyStrength.Optional && before.Obstacle is { } obstacle)
                    {
                        step.Obstacle ??= before.Instance == step.Instance || obstacle.Kind == ReasonKind.WaitsFor
                            ? obstacle
                            : new Reason(ReasonKind.WaitsFor, before.Instance!.Name) { Cause = obstacle };
                    }

                    _path[^1] = (step, next + 1);
                }
            }
        }

        Invariant.Holds(ordered.Count == steps.Count, "each step is sorted exactly once");
        return ordered;
    }

    private void Enter(Step step)
    {
        step.Visit = Visit.OnPath;
        _path.Add((step, 0));
    }

    /// <summary>
    /// Drops an optional dependency, or else a live migration, or else the weakest ordering. If safety requires all
    /// dependencies of the cycle, none of its steps is planned.
    /// </summary>
    private void Break(Step again)
    {
        var from = _path.FindLastIndex(one => one.Step == again);
        var cycle = Enumerable.Range(from, _path.Count - from).ToList();
        var weakest = cycle.MinBy(at => (StrengthAt(at), _path[at].Step.Kind != ActionKind.MigrateTo));
        var migrations = cycle.FindAll(at => _path[at].Step.Kind == ActionKind.MigrateTo);
        if (StrengthAt(weakest) != DependencyStrength.Optional && migrations.Count > 0)
        {
            weakest = migrations.MinBy(at => _path[at].Step.Instance!.Declared.Priority);
            CannotMigrate.Add(_path[weakest].Step.Instance!);
        }

        var (step, next) = _path[weakest];
        if (StrengthAt(weakest) == DependencyStrength.Safety)
        {
            step.Obstacle ??= new Reason(ReasonKind.Cycle, step.Waits![next].Step.Instance!.Name);
        }

        if (StrengthAt(weakest) == DependencyStrength.Replacement)
        {
            Unreplaced.Add(step.Instance!);
        }

        step.Waits!.RemoveAt(next);
        foreach (var (above, _) in _path.Skip(weakest + 1))
        {
            above.Visit = Visit.NotYet;
        }

        _path.RemoveRange(weakest + 1, _path.Count - weakest - 1);

        DependencyStrength StrengthAt(int at) => _path[at].Step.Waits![_path[at].Next].Strength;
    }
}
