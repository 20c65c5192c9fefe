using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Impacts;

/// <summary>The plans with and without a change. The latter is made only if something seems to be wrong.</summary>
internal sealed class PlanComparison(ClusterSnapshot before, ClusterSnapshot after, Plan plan, Lazy<Plan?> earlier)
{
    public ClusterSnapshot Before => before;

    public ClusterSnapshot After => after;

    public Plan Plan => plan;

    /// <summary>Those of the plan with the change, stops first.</summary>
    public IReadOnlyList<Interruption> Interruptions =>
        field ??= [.. Planned().Concat(Fenced()).OrderBy(one => one.IsOfRole).Concat(Displaced()).Distinct()];

    private Prospects With => field ??= new(plan, Copies);

    private Prospects Without => field ??= new(earlier.Value, Copies);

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
        With.Actions[resource].Where(action => action.Kind == kind);

    /// <summary>The actions that bring a service back.</summary>
    public IEnumerable<PlannedAction> ArrivalsAfter(Interruption end) => With.Actions[end.Resource].Where(action =>
        end.IsOfRole
            ? action.Kind == ActionKind.Promote
            : action.Kind is ActionKind.Start or ActionKind.MigrateFrom && action.Resource == end.Instance);

    /// <summary>Why the plan has no place for what ends; null if it has one.</summary>
    public Shortfall? ShortfallOf(Interruption end) => With.ShortfallOf(end);

    /// <summary>Whether it is being stopped for good, with or without the change.</summary>
    public bool IsLostAnyway(Interruption end) => Without.ShortfallOf(end) is not null && HappensAnyway(end);

    public bool HappensAnyway(Interruption end) => Without.Actions[end.Resource].Any(action => EndOf(action) == end);

    /// <summary>Whether it runs, or its start has begun.</summary>
    public bool IsUp(Interruption end) =>
        RecordOf(end) is { State: RecordedState.Started } or { Pending: PendingOrder.Start };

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

    private ResourceRecord? RecordOf(Interruption end) =>
        after.Resources.GetValueOrDefault(new(end.Node, end.Instance));

    private static Interruption? EndOf(PlannedAction action) => action.Kind is ActionKind.Stop or ActionKind.Demote
        ? new(action.Resource, action.Node, action.Kind == ActionKind.Demote)
        : null;

    private IEnumerable<Interruption> Planned() => plan.Actions.Select(EndOf).OfType<Interruption>().Where(IsUp);

    private IEnumerable<Interruption> Fenced() =>
        from node in after.FenceRequests.Keys.Where(Fences)
        from copy in Copies.SelectMany(all => all)
        where copy.Node == node
        select copy;

    /// <summary>
    /// A service that is starting counts as running, also while it recovers, moves or waits for its turn. These are the
    /// places that it would have reached without the change. Nobody expects the start of an unmanaged resource.
    /// </summary>
    private IEnumerable<Interruption> Displaced() =>
        from next in after.OfKind(Kind.Resource)
        where after.IsManaged(next) && before.Find(Kind.Resource, next.Name()) is { } old && !before.IsDisabled(old)
        from place in LostPlacesOf(next.Name()).Concat(DivertedStartsOf(next.Name()))
        select place;

    private IEnumerable<Interruption> LostPlacesOf(string resource) =>
        plan.Demands.GetValueOrDefault(resource)?.Shortfall is null
            ? []
            : Without.PlacesOf(resource).Where(place => With.ShortfallOf(place) is not null);

    private IEnumerable<Interruption> DivertedStartsOf(string resource) =>
        With.StartsOf(resource).Any() && Copies[resource].All(copy => RecordOf(copy)?.Pending == PendingOrder.Stop)
            ? Without.StartsOf(resource).Except(With.StartsOf(resource))
            : [];
}
