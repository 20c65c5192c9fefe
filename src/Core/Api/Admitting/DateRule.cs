using Microkernel.Kernel.State;
using Microkernel.Scheduling.Plans;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Admitting;

/// <summary>A new rule about the time is also judged by what it will do when that time comes.</summary>
internal static class DateRule
{
    /// <summary>Enough for a week of a rule that begins and ends each day.</summary>
    private const int PlansMax = 16;

    /// <param name="before">The store now.</param>
    /// <param name="after">The store as the change would leave it.</param>
    /// <param name="plan">The plan for the changed state now.</param>
    /// <param name="planAt">Plans for a state at a time.</param>
    public static IEnumerable<Objection> Check(
        ClusterSnapshot before, ClusterSnapshot after, Plan? plan, Func<ClusterSnapshot, DateTimeOffset, Plan?> planAt)
    {
        if (!DatedIn(after).Except(DatedIn(before)).Any())
        {
            return [];
        }

        var withoutNodeNow = WithoutNode(plan);
        for (var made = 0; made < PlansMax && plan?.RecheckAt is { } at; made++)
        {
            plan = planAt(after, at);
            if (WithoutNode(plan).Except(withoutNodeNow).ToList() is [_, ..] stranded
                && stranded.Except(WithoutNode(planAt(before, at))).ToList() is [_, ..] caused)
            {
                return [new($"from {at:u} on, a rule about the time would leave {string.Join(", ", caused)} no node")];
            }
        }

        return [];
    }

    private static IEnumerable<V1.LocationSpec> DatedIn(ClusterSnapshot snapshot) =>
        snapshot.OfKind(Kind.Location).Select(one => one.Location)
            .Where(location => location.Rules.Any(rule => IsDated(rule.When)));

    private static bool IsDated(V1.Rule? rule) =>
        rule is not null && rule.Terms.Any(term => term.Date is not null || IsDated(term.Rule));

    private static List<string> WithoutNode(Plan? plan) => plan is null
        ? []
        : [.. plan.Demands.Where(demand => demand.Value.Shortfall is not null).Select(demand => demand.Key).Order()];
}
