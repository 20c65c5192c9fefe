using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling;

/// <summary>
/// A retry never interrupts what works. This compares the plans with and without the starts and promotions that have
/// failed before, whichever score, constraint or capacity would make them displace something.
/// </summary>
internal static class Retries
{
    /// <summary>Each costs a plan. The others stay withheld while any retry would do harm.</summary>
    private const int WeighedMax = 8;

    public static Solution Choose(Func<IReadOnlyList<Retry>, Solution> solve)
    {
        var free = solve([]);
        var withheld = Retry.AllDue(free.Target.State).ToList();
        if (withheld.Count == 0 || Interruptions(free) == 0)
        {
            return free;
        }

        var best = solve(withheld);
        if (Interruptions(best) >= Interruptions(free))
        {
            return free;
        }

        foreach (var retry in withheld.Count > 1 ? withheld.Take(WeighedMax).ToList() : [])
        {
            var next = solve([.. withheld.Except([retry])]);
            if (Interruptions(next) <= Interruptions(best))
            {
                withheld.Remove(retry);
                best = next;
            }
        }

        return best;
    }

    private static int Interruptions(Solution solution) => solution.Transition.Steps.Count(step =>
        step is { Kind: ActionKind.Stop or ActionKind.Demote, Instance: { } one } && one.HealthyOn.Has(step.Node));
}
