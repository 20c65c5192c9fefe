using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Impacts;

/// <summary>The plans with and without a change. The latter is made only if something seems to be wrong.</summary>
internal sealed class PlanComparison(ClusterSnapshot before, ClusterSnapshot after, Plan plan, Lazy<Plan?> earlier)
{
    private readonly ILookup<string, PlannedAction> _actions = ByResource(plan);

    public ClusterSnapshot Before => before;

    public ClusterSnapshot After => after;

    public Plan Plan => plan;

    /// <summary>Those of the plan with the change, stops first.</summary>
    public IReadOnlyList<Interruption> Interruptions =>
        field ??= [.. Planned().Concat(Fenced()).OrderBy(one => one.IsOfRole).Concat(OnTheirWay()).Distinct()];

    private ILookup<string, PlannedAction> EarlierActions => field ??= ByResource(earlier.Value);

    /// <summary>The state to plan with: what is sure to follow a change within moments is part of it.</summary>
    public static ClusterSnapshot Expected(ClusterSnapshot before, ClusterSnapshot after)
    {
        var lost =
            from node in after.OfKind(Kind.Node)
            let hasNoHost = node.Node.Addresses.Count == 0 && !after.Members.ContainsKey(node.Name())
            where (hasNoHost && after.Cluster.StartupFencing) || Fences(before, after, node.Name())
            let member = after.Members.GetValueOrDefault(node.Name()) ?? new()
            select KeyValuePair.Create(node.Name(), new MemberRecord(member) { State = MemberState.Unclean });
        var expected = after with { Members = after.Members.SetItems(lost) };
        return ExpectedNeeds.Of(before, after).ToDictionary(ObjectCodec.Key) is { Count: > 0 } sized
            ? expected with { Objects = after.Objects.SetItems(sized) }
            : expected;
    }

    /// <summary>Whether the change asks for a node to be fenced that is online.</summary>
    public bool Fences(string node) => Fences(before, after, node);

    public IEnumerable<PlannedAction> ActionsOf(string resource, ActionKind kind) =>
        _actions[resource].Where(action => action.Kind == kind);

    /// <summary>The actions that bring a service back.</summary>
    public IEnumerable<PlannedAction> ArrivalsAfter(Interruption end) => _actions[end.Resource].Where(action =>
        end.IsOfRole
            ? action.Kind == ActionKind.Promote
            : action.Kind is ActionKind.Start or ActionKind.MigrateFrom && action.Resource == end.Instance);

    /// <summary>Why the plan has no place for what ends; null if it has one.</summary>
    public Shortfall? ShortfallOf(Interruption end) => ShortfallIn(plan, end);

    public bool HadPlace(Interruption end) => ShortfallIn(earlier.Value, end) is null;

    public bool HappensAnyway(Interruption end) => EarlierActions[end.Resource].Any(action => EndOf(action) == end);

    /// <summary>The copies of a resource that run well.</summary>
    public IEnumerable<Interruption> CopiesOf(string resource) => Copies[resource];

    private ILookup<string, Interruption> Copies => field ??= (
        from copy in ActiveState.Anywhere(after)
        where copy.Value.State == RecordedState.Started
        from isOfRole in new[] { false, copy.Value.Promoted }.Distinct()
        select new Interruption(copy.Key.Resource, copy.Key.Node, isOfRole)).ToLookup(one => one.Resource);

    private static bool Fences(ClusterSnapshot before, ClusterSnapshot after, string node) =>
        after.FenceRequests.ContainsKey(node) && !before.FenceRequests.ContainsKey(node)
        && before.Members.GetValueOrDefault(node)?.State == MemberState.Online;

    private static Shortfall? ShortfallIn(Plan? plan, Interruption end) =>
        plan?.Demands.GetValueOrDefault(end.Resource) is { } demand && (end.IsOfRole || !demand.IsPlaced)
            ? demand.Shortfall
            : null;

    private static ILookup<string, PlannedAction> ByResource(Plan? plan) =>
        (plan?.Actions ?? []).ToLookup(action => InstanceNames.ResourceOf(action.Resource));

    private static Interruption? EndOf(PlannedAction action) => action.Kind is ActionKind.Stop or ActionKind.Demote
        ? new(action.Resource, action.Node, action.Kind == ActionKind.Demote)
        : null;

    private IEnumerable<Interruption> Planned() => plan.Actions.Select(EndOf).OfType<Interruption>().Where(end =>
        after.Resources.GetValueOrDefault(new(end.Node, end.Instance))?.State == RecordedState.Started);

    private IEnumerable<Interruption> Fenced() =>
        from node in after.FenceRequests.Keys.Where(Fences)
        from copy in Copies.SelectMany(all => all)
        where copy.Node == node
        select copy;

    /// <summary>The services that lose their place between the stop and the start of a move.</summary>
    private IEnumerable<Interruption> OnTheirWay() =>
        from demand in plan.Demands
        where demand.Value is { Instances: > 0, IsPlaced: false }
        from node in before.Members.Keys
        where before.Resources.GetValueOrDefault(new(node, demand.Key)) is { StartSequence: > 0, Failures: 0 }
        from start in EarlierActions[demand.Key]
        where start.Kind == ActionKind.Start && start.Node != node
        select new Interruption(start.Resource, start.Node, IsOfRole: false);
}
