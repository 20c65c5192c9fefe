using Microkernel.Kernel.State;
using Microkernel.Model;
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
        var known = DatedIn(before).Select(one => one.Location).ToHashSet();
        if (DatedIn(after).All(one => known.Contains(one.Location)))
        {
            return [];
        }

        var withoutNodeNow = WithoutNode(plan);
        // A daily rule that was there before would use up the plans before a new one begins.
        var earlier = DatedIn(after).Where(one => known.Contains(one.Location)).ToList();
        var withOnlyNew = after.With(earlier.Select(one => StoreOperations.Delete(ObjectCodec.Key(one))));
        foreach (var at in ChangesOf(after).Union(earlier.Count > 0 ? ChangesOf(withOnlyNew) : []))
        {
            if (WithoutNode(planAt(after, at)).Except(withoutNodeNow).ToList() is [_, ..] stranded
                && stranded.Except(WithoutNode(planAt(before, at))).ToList() is [_, ..] caused)
            {
                return [new($"from {at:u} on, a rule about the time would leave {string.Join(", ", caused)} no node")];
            }
        }

        return [];

        IEnumerable<DateTimeOffset> ChangesOf(ClusterSnapshot snapshot)
        {
            var next = plan?.RecheckAt;
            for (var made = 0; made < PlansMax && next is { } at; made++, next = planAt(snapshot, at)?.RecheckAt)
            {
                yield return at;
            }
        }
    }

    private static IEnumerable<V1.Object> DatedIn(ClusterSnapshot snapshot) =>
        snapshot.OfKind(Kind.Location).Where(one => one.Location.Rules.Any(rule => IsDated(rule.When)));

    private static bool IsDated(V1.Rule? rule) =>
        rule is not null && rule.Terms.Any(term => term.Date is not null || IsDated(term.Rule));

    private static List<string> WithoutNode(Plan? plan) => plan is null
        ? []
        : [.. plan.Demands.Where(demand => demand.Value.Shortfall is not null).Select(demand => demand.Key).Order()];
}
