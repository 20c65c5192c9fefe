using System.Runtime.CompilerServices;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Transitions;

/// <summary>Converts the contents of the store into the scheduler's input.</summary>
internal sealed class SchedulerInputs
{
    private static readonly Dictionary<string, string> NoAttributes = [];
    private static readonly HashSet<ActionKey> NoActions = [];

    /// <summary>By the objects that it was compiled from, so that the leader's plans and the API's share it.</summary>
    private static readonly ConditionalWeakTable<object, Compiled> Configurations = [];

    private readonly AttributeDampening _dampening = new();

    /// <summary>Whether a change of an attribute is to count later, which no change of the store tells of.</summary>
    public bool IsAnythingHeldBack => _dampening.IsHolding;

    /// <summary>What a plan depends on.</summary>
    /// <param name="snapshot">The store.</param>
    /// <param name="quorate">Whether this node is in touch with a quorum.</param>
    /// <param name="underWay">Actions that have not ended.</param>
    /// <param name="now">The time of day.</param>
    /// <param name="uptime">The monotonic clock, for who builds more than one input.</param>
    public SchedulerInput Build(
        ClusterSnapshot snapshot, bool quorate, IReadOnlyCollection<ActionKey> underWay, DateTimeOffset now,
        TimeSpan uptime = default)
    {
        var reported = _dampening.Settle(snapshot, uptime);
        var byResource = underWay.GroupBy(key => key.Resource).ToDictionary(keys => keys.Key, keys => keys.ToHashSet());
        var needed = NeededNodes.Of(snapshot);
        var obstacles = TakeoverObstacles.Of(snapshot);
        return new SchedulerInput
        {
            Time = now,
            Quorate = quorate,
            Forming = ClusterFormation.Waits(snapshot) || WaitsAfterRestore(snapshot),
            Configuration = ConfigurationOf(snapshot),
            Agents = snapshot.Agents,
            Nodes =
            [
                .. snapshot.OfKind(Object.SpecOneofCase.Node).Select(node => NodeOf(
                    snapshot, node, reported.GetValueOrDefault(node.Name()) ?? NoAttributes, byResource, now))
                    .Select(one => one with { Avoided = AvoidedOn(snapshot, one.Name, obstacles[one.Name]) })
                    .Select(one => needed.ContainsKey(one.Name) ? one with { Standby = false, Leaving = false } : one),
            ],
            Moves =
            [
                .. snapshot.Moves.Select(move => new RequestedMove(
                    move.Key, move.Value.To.Length > 0 ? move.Value.To : null,
                    move.Value.To.Length > 0 ? null : move.Value.From)),
            ],
        };
    }

    /// <summary>A witness is waited for without a limit, which must not keep a lost host from being fenced.</summary>
    private static bool WaitsAfterRestore(ClusterSnapshot snapshot)
    {
        var isAnyLost = snapshot.Members.Values.Any(member => member.State == MemberState.Unclean);
        return snapshot.OfKind(Object.SpecOneofCase.Node).Any(node =>
            StoreHistory.IsUnmet(snapshot.Members.GetValueOrDefault(node.Name()))
            && (snapshot.RunsResources(node.Name()) || !isAnyLost));
    }

    public static ClusterConfiguration ConfigurationOf(ClusterSnapshot snapshot)
    {
        if (!Configurations.TryGetValue(snapshot.Objects, out var known)
            || !ReferenceEquals(known.Deletions, snapshot.Deletions))
        {
            known = new Compiled(snapshot.Deletions, ClusterConfiguration.FromObjects(snapshot.Planned));
            Configurations.AddOrUpdate(snapshot.Objects, known);
        }

        return known.Configuration;
    }

    /// <summary>
    /// Whether something that may be active has not been looked at by this core of the node, or since a refresh. A
    /// group whose first member is not known and whose second is active must not be taken apart for that.
    /// </summary>
    private static bool IsAnythingInDoubt(ClusterSnapshot snapshot, string node) =>
        snapshot.Resources.NotableOn(node).Any(pair => Claims.IsMade(pair.Value)
            && !Claims.IsCurrent(snapshot, pair.Key, pair.Value)
            && snapshot.DeclarationOf(pair.Key.Resource) is not null);

    private static Dictionary<string, string> AvoidedOn(
        ClusterSnapshot snapshot, string node, IEnumerable<TakeoverObstacle> obstacles)
    {
        var avoided = obstacles.DistinctBy(obstacle => obstacle.Resource)
            .ToDictionary(obstacle => obstacle.Resource, obstacle => $"cannot take it over: {obstacle.Reason}");
        foreach (var obstacle in obstacles.Where(obstacle => obstacle.Code == TakeoverObstacles.NoLink))
        {
            avoided[NodeObservation.EvenIfRunning(obstacle.Resource)] = $"cannot serve it: {obstacle.Reason}";
        }

        if (LateRequests.MayHit(snapshot, node))
        {
            avoided[""] = LateRequests.Reason;
        }

        return avoided;
    }

    private NodeObservation NodeOf(
        ClusterSnapshot snapshot, Object node, Dictionary<string, string> reported,
        Dictionary<string, HashSet<ActionKey>> underWay, DateTimeOffset now)
    {
        var name = node.Name();
        var attributes = NodeAttributes.Merge(node, reported.Select(one => (one.Key, one.Value)));
        var member = snapshot.Members.GetValueOrDefault(name) ?? new MemberRecord();
        var report = snapshot.Reports.GetValueOrDefault(name);
        var busy = underWay.Values.SelectMany(keys => keys).Where(key => key.Node == name)
            .Select(key => key.Resource).ToHashSet();
        var plain = ObservationCache.Of(snapshot).PlainOn(snapshot, name, member, attributes);
        var isStandby = node.Node.Standby || snapshot.Removals.ContainsKey(name);
        return new NodeObservation
        {
            Name = name,
            Id = node.Node.Id,
            Condition = member.State switch
            {
                // A core that started again is met again, and looks at all that may be active there, before it gets
                // actions.
                MemberState.Online =>
                    report?.Incarnation == member.Incarnation && !IsAnythingInDoubt(snapshot, name)
                        ? NodeCondition.Online
                        : NodeCondition.Joining,
                MemberState.Unclean => NodeCondition.Unclean,
                MemberState.Offline => NodeCondition.Offline,
                _ => NodeCondition.Unknown,
            },
            Reason = member.Reason,
            Standby = isStandby,
            Leaving = node.Node.Leave,
            Maintenance = node.Node.Maintenance,
            Witness = node.Node.EffectiveRole() == NodeRole.Witness,
            Attributes = attributes,
            Capacity = NodeAttributes.CapacityOf(node, attributes),
            Unfenced = !UnfencingPolicy.Missing(snapshot, name).Any(),
            FenceRequested = snapshot.FenceRequests.ContainsKey(name),
            FencingObstacle = snapshot.Resources.NotableOn(name).Any(one => one.Value.State == RecordedState.StopFailed)
                ? FencingObstacle.Of(snapshot, name)
                : "",
            Reserved = Reservations.On(snapshot, name),
            FenceUnderWay = underWay.GetValueOrDefault("", NoActions)
                .Contains(new ActionKey(ActionKind.Fence, name, "")),
            Resources =
            [
                .. busy.Count == 0
                    ? plain
                    : plain.Select(seen => busy.Contains(seen.Resource) ? Observe(new(name, seen.Resource)) : seen),
                // Nobody has deleted a forgotten resource, so it is an orphan only when its node has to be emptied.
                .. snapshot.Resources.NotableOn(name).Select(pair => pair.Key)
                    .Where(at => isStandby || node.Node.Leave || !Claims.IsForgotten(snapshot, at)).Select(Observe),
                // What is not probed on a node has no record there.
                .. from resource in snapshot.NotProbedOn(name).Order(StringComparer.Ordinal)
                   let unfit = LocalFiles.WhyUnfit(snapshot, name, resource)
                   where unfit is not null && !snapshot.Resources.ContainsKey(new ResourceOnNode(name, resource))
                   select new ResourceObservation { Resource = resource, State = ObservedState.Stopped, Unfit = unfit },
            ],
        };

        ResourceObservation Observe(ResourceOnNode at) => ResourceObservations.Of(
            snapshot, at, snapshot.Resources[at], member, attributes,
            underWay.GetValueOrDefault(at.Resource, NoActions), now);
    }

    private sealed record Compiled(object Deletions, ClusterConfiguration Configuration);
}
