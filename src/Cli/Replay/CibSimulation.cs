using Microkernel.Model;
using Microkernel.Scheduling;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Replay;

/// <summary>Plays a saved state as a running cluster would: plans, carries the plan out, and plans again until it is at
/// rest. Every action succeeds.</summary>
public static class CibSimulation
{
    private const int PlansMax = 20;

    /// <summary>Returns what is done, and the state that it leads to.</summary>
    /// <param name="cib">The CIB: configuration and status, as XML.</param>
    /// <param name="options">What happens before, and when it is.</param>
    /// <exception cref="System.Xml.XmlException">It is no XML.</exception>
    /// <exception cref="FormatException">It is no CIB, or an option names what is not there.</exception>
    public static SimulationResult Run(string cib, CibSimulationOptions options)
    {
        var (plans, end) = Play(SavedCluster.Read(cib, options));
        var actions = plans.SelectMany(p => p.Actions).ToList();
        return new SimulationResult(
            StateReport.Nodes(end.Input.Nodes),
            [.. actions.Where(a => a.Kind == ActionKind.Fence).Select(a => a.Node).Order(StringComparer.Ordinal)],
            end.Places(),
            [
                .. actions.Select(
                    a => new SimulatedAction(ActionNames.Of(a.Kind), SavedObjects.Bare(a.Resource), a.Node, a.Reason)),
                .. StateReport.Shutdowns(end.Objects, end.Input.Nodes),
            ])
        {
            Notes = plans[^1].Actions.Count == 0 ? end.Notes
                : [.. end.Notes, $"the cluster is not at rest after {PlansMax} plans"],
        };
    }

    /// <summary>Returns what is done, with what each step waits for. A mark stands between two plans.</summary>
    /// <inheritdoc cref="Run"/>
    public static IReadOnlyList<PlannedStep> Steps(string cib, CibSimulationOptions options)
    {
        var (plans, end) = Play(SavedCluster.Read(cib, options));
        var steps = new List<PlannedStep>();
        foreach (var plan in plans.Where(p => p.Actions.Count > 0))
        {
            if (steps.Count > 0)
            {
                steps.Add(new PlannedStep(
                    steps.Count + 1, "plan again", "", "", IsMark: true, "the plan before is carried out",
                    [.. steps.Select(s => s.Number).Except(steps.SelectMany(s => s.After))]));
            }

            var before = steps.Count;
            steps.AddRange(plan.Actions.Select(a => new PlannedStep(
                before + a.Id, a.Kind == ActionKind.Probe ? "probe" : ActionNames.Of(a.Kind), a.Resource, a.Node,
                IsMark: false, a.Reason,
                a.After.Count == 0 && before > 0 ? [before] : [.. a.After.Select(id => before + id)])));
        }

        foreach (var shutdown in StateReport.Shutdowns(end.Objects, end.Input.Nodes))
        {
            steps.Add(new PlannedStep(
                steps.Count + 1, "do_shutdown", "", shutdown.Node, IsMark: false, shutdown.Reason,
                [.. steps.Where(s => s.Operation == "stop" && s.Node == shutdown.Node).Select(s => s.Number)]));
        }

        return steps;
    }

    /// <summary>Tells what decides where the parts of a resource, group or clone go.</summary>
    /// <param name="saved">The state.</param>
    /// <param name="name">A resource, an instance as "web:1", a group, a clone or a tag.</param>
    public static SavedExplanation Explain(SavedCluster saved, string name)
    {
        ArgumentNullException.ThrowIfNull(saved);
        var parts = saved.Objects.PartsOf(name).ToList();
        var explanations = Scheduler.Plan(saved.Input).Placements
            .Where(p => p.Resource == name || parts.Contains(SavedObjects.Bare(p.Resource)))
            .OrderBy(p => parts.IndexOf(SavedObjects.Bare(p.Resource)))
            .Select(p => Scheduler.Explain(saved.Input, p.Resource)).ToList();
        var notices = explanations.Where(e => e.Placement.Node is not null).SelectMany(e => e.Notices);
        return new SavedExplanation(
            [.. explanations.Select(ChoiceOf)],
            [.. notices.Select(n => n.Message).Distinct()],
            saved.Notes,
            [.. saved.Objects.Names]);
    }

    private static (List<Plan> Plans, SavedCluster End) Play(SavedCluster state)
    {
        var plans = new List<Plan>();
        if (state.Input is { Quorate: false, Forming: false }
            && state.Objects.Cluster.NoQuorumPolicy == V1.NoQuorumPolicy.Fence)
        {
            plans.Add(SelfFencing(state.Input));
            state = state.After(plans[0].Actions);
        }

        // Even an empty first plan may be followed by another: operations that were under way end meanwhile.
        while (plans.Count < 2 || (plans[^1].Actions.Count > 0 && plans.Count < PlansMax))
        {
            plans.Add(Scheduler.Plan(state.Input));
            state = state.After(plans[^1].Actions);
        }

        return (plans, state);
    }

    // The nodes do this by their watchdogs, without any scheduler.
    private static Plan SelfFencing(SchedulerInput input) => new()
    {
        Actions =
        [
            .. input.Nodes.Where(n => n.Condition == NodeCondition.Online).Select((node, i) => new PlannedAction
            {
                Id = i + 1,
                Kind = ActionKind.Fence,
                Node = node.Name,
                Reason = "there is no quorum, and the policy is to fence",
            }),
        ],
        Placements = [],
        Notices = [],
        FulfilledMoves = [],
    };

    private static PlacementChoice ChoiceOf(Explanation why) => new(
        why.Placement.Resource,
        why.Placement.Node,
        why.Placement.Node is null ? why.Placement.Reason : "",
        [.. why.Nodes.Select(WorthOf)]);

    // Scripts find a location among the parts of the score, and any other ban in CannotRun.
    private static NodeWorth WorthOf(NodeScore node)
    {
        var cannotRun = node.CannotRun ?? node.Contributions.FirstOrDefault(
            c => c.Score == Scores.MinusInfinity
                && !c.Reason.StartsWith("location ", StringComparison.Ordinal))?.Reason;
        var parts = node.Contributions.Where(c => c.Reason != cannotRun);
        return new(node.Node, node.Score, cannotRun, [.. parts.Select(c => $"{Scores.Format(c.Score)} by {c.Reason}")]);
    }
}
