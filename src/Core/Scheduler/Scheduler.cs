using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Placing;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.Reporting;
using Microkernel.Scheduling.State;
using Microkernel.Scheduling.Transitions;

namespace Microkernel.Scheduling;

/// <summary>
/// Decides what runs where. Pure and deterministic: the same input gives the same plan, however its lists are sorted.
/// It works in three steps: the current state, the target placement, and the transition between them.
/// </summary>
public static class Scheduler
{
    /// <summary>Plans the next transition.</summary>
    /// <exception cref="ArgumentException">There are more than 64 nodes, a node is there twice, or a resource was seen
    /// twice on a node.</exception>
    public static Plan Plan(SchedulerInput input) => Decide(input).Plan;

    /// <summary>Explains why a resource is where the plan puts it.</summary>
    /// <param name="input">What the plan depends on.</param>
    /// <param name="resource">A declared resource, or an instance of a clone as "web:1"; for the name of a group or
    /// clone its first part.</param>
    /// <exception cref="ArgumentException">No such resource, or the input is not valid.</exception>
    public static Explanation Explain(SchedulerInput input, string resource)
    {
        var (plan, target) = Decide(input);
        return new Explainer(target, plan).Explain(resource);
    }

    internal static (Plan Plan, TargetPlacement Target) Decide(SchedulerInput input)
    {
        ArgumentNullException.ThrowIfNull(input);
        var (target, transition) =
            LastResort.Choose(escalation => Retries.Choose(withheld => Solve(input, escalation, withheld)));
        return (PlanWriter.Write(target, transition), target);
    }

    /// <summary>
    /// Repeats the three steps until the transition contradicts nothing that the placement assumed. Only the
    /// corrections pass from one round to the next; <see cref="Corrections.RoundsMax"/> says why the rounds end.
    /// </summary>
    private static Solution Solve(SchedulerInput input, Escalation? escalation, IReadOnlyList<Retry> withheld)
    {
        var corrections = Corrections.None;
        for (var round = 1; ; round++)
        {
            var state = ClusterStateReader.Read(input, corrections, escalation);
            foreach (var retry in withheld)
            {
                retry.Withhold(state);
            }

            var target = new TargetPlacement(state);
            var transition = new Transition(target);
            if (CorrectionFinder.Find(corrections, target, transition) is not { } next)
            {
                return new Solution(target, transition);
            }

            Invariant.Holds(round < Corrections.RoundsMax(state), "each round adds a correction");
            corrections = next;
        }
    }
}
