using Microkernel.Model.Validation;
using Microkernel.Scheduling.Tests.Worlds;

namespace Microkernel.Scheduling.Tests.Properties;

public class PlanProperties
{
    [Fact]
    public void Worlds_AsTheyAreGenerated_AreValid() => Trials.Check(Trials.Count / 10, tape =>
        WorldGenerator.Make(tape) is var world && ObjectValidator.ValidateSet([.. world.Objects]) is [var problem, ..] ? $"{problem}\n{world}" : null);

    [Fact]
    public void Plan_CarriedOutInAnyOrderItAllows_KeepsEveryRuleAtEachStep() => Check(tape =>
    {
        var world = WorldGenerator.Make(tape);
        var plan = Scheduler.Plan(world.Input());
        var broken = new Watch(world, plan).Play(tape);
        return broken is null ? null : $"{broken}\n{WorldGenerator.Make(tape.Rewound())}{PlanText.Of(plan)}";
    });

    /// <summary>The leader plans anew while orders are carried out: what waited for them waits on.</summary>
    [Fact]
    public void Plan_WhileAnActionIsUnderWay_BeginsNothingThatWaitsForIt() => Check(tape =>
    {
        var world = WorldGenerator.Make(tape);
        var plan = Scheduler.Plan(world.Input());
        var ready = plan.Actions.Where(a => a is
        {
            After.Count: 0, UnderWay: false,
            Kind: ActionKind.Start or ActionKind.Stop or ActionKind.Promote or ActionKind.Demote,
        }).ToList();
        if (ready.Count == 0)
        {
            return null;
        }

        var begun = ready[tape.Below(ready.Count)];
        var waiting = new HashSet<int> { begun.Id };
        foreach (var action in plan.Actions.Where(a => a.After.Any(waiting.Contains)))
        {
            waiting.Add(action.Id);
        }

        world.Begin(begun);
        var next = Scheduler.Plan(world.Input());
        var early = next.Actions.FirstOrDefault(a => a is { After.Count: 0, UnderWay: false }
            && plan.Actions.Any(w => w.Id != begun.Id && waiting.Contains(w.Id) && (w.Kind, w.Resource, w.Node) == (a.Kind, a.Resource, a.Node)));
        return early is null ? null
            : $"{world}{PlanText.Of(plan)}while {begun.Kind} {begun.Resource} on {begun.Node} is under way:\n{PlanText.Of(next)}";
    });

    [Fact]
    public void Plan_AfterThePlanIsCarriedOut_IsEmpty() => Check(tape =>
    {
        var world = WorldGenerator.Make(tape);
        var story = "";
        var last = 0;
        for (var round = 0; ; round++)
        {
            var plan = Scheduler.Plan(world.Input());
            story += $"plan {round + 1}:\n{PlanText.Of(plan)}";
            if (plan.Actions.Count == 0)
            {
                return null;
            }

            // A wish that is fulfilled ends, and what else was drawn along may go back. Where nobody had looked before,
            // agents tell only then who may be promoted. What an order needs only for a start is free once that is done.
            last = world.Moves.Count > 0 || plan.FulfilledMoves.Count > 0 || plan.Actions.Any(a => a.Kind == ActionKind.Probe
                || (a.Kind == ActionKind.Start && world.Declared.Values.Any(o => o.Order is { Kind: V1.OrderKind.Mandatory, Symmetrical: false } order
                    && world.WholeOf(order.Then) == world.WholeOf(a.Resource.Split(':')[0])))) ? 1 : last;
            if (round > last)
            {
                return WorldGenerator.Make(tape.Rewound()) + story;
            }

            foreach (var action in plan.Actions)
            {
                world.Apply(action);
            }

            world.Moves.RemoveAll(plan.FulfilledMoves.Contains);
        }
    });

    [Fact]
    public void Plan_InputInAnotherOrder_IsTheSame() => Check(tape =>
    {
        var world = WorldGenerator.Make(tape);
        var input = world.Input();
        var plan = PlanText.Of(Scheduler.Plan(input));
        var other = PlanText.Of(Scheduler.Plan(input with
        {
            Nodes = Mixed(input.Nodes.Select(n => n with { Resources = Mixed(n.Resources, tape) }), tape),
            Moves = Mixed(input.Moves, tape),
            Configuration = ClusterConfiguration.FromObjects(Mixed(world.Objects, tape)),
        }));
        return plan == other ? null : $"{world}first:\n{plan}shuffled:\n{other}";
    });

    [Fact]
    public void Explain_AnyResource_TellsThePlacementOfThePlan() => Check(tape =>
    {
        var world = WorldGenerator.Make(tape);
        var input = world.Input();
        var placements = Scheduler.Plan(input).Placements;
        if (placements.Count == 0)
        {
            // A clone has no instances where all nodes are witnesses.
            return null;
        }

        var placement = tape.Of([.. placements]);
        var explained = Scheduler.Explain(input, placement.Resource);
        return explained.Placement == placement && explained.Nodes.Count == world.Nodes.Count ? null
            : $"{world}{placement}, explained as {explained.Placement}";
    });

    private static List<T> Mixed<T>(IEnumerable<T> items, Tape tape)
    {
        var list = items.ToList();
        tape.Shuffle(list);
        return list;
    }

    private static void Check(Func<Tape, string?> broken) => Trials.Check(Trials.Count, broken);
}
