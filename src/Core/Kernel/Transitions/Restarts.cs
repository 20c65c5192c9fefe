using Etcdserverpb;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Kernel.Transitions;

/// <summary>
/// A restart names the copies that ran when it was asked for. Each is stopped once, and prefers its node until it has
/// started; no declaration changes, so nothing stays disabled if a core ends in the middle. Pure.
/// </summary>
internal static class Restarts
{
    /// <summary>The restart of all that runs of a resource, or of the members of a group.</summary>
    public static RestartRecord Of(
        ClusterSnapshot snapshot, string name, IReadOnlySet<string> members, DateTimeOffset now) => new()
        {
            Resource = name,
            Time = now.ToTimestamp(),
            Copies =
        {
            ActiveState.Anywhere(snapshot)
                .Where(pair => pair.Value.State == RecordedState.Started
                    && members.Contains(InstanceNames.ResourceOf(pair.Key.Resource)))
                .Select(pair => CopyOf(pair.Key, pair.Value)),
        },
        };

    /// <summary>
    /// Writes that make <c>multipleActive: StopStart</c> persist where one copy can stop before another, whose node may
    /// be joining or busy. The next plan would take the remaining copy for legitimate.
    /// </summary>
    public static IReadOnlyList<RequestOp> OfSurplus(
        ClusterSnapshot snapshot, IEnumerable<ActionKey> underWay, DateTimeOffset now)
    {
        var stops = underWay.Where(action => action.Kind == ActionKind.Stop)
            .Select(action => new ResourceOnNode(action.Node, action.Resource)).ToHashSet();
        var writes =
            from instance in stops.Where(at => RestartsAllCopies(snapshot, at.Resource) && Runs(at))
                .Select(at => at.Resource).Distinct()
            let late = snapshot.Members.Keys.Select(node => new ResourceOnNode(node, instance))
                .Where(at => !stops.Contains(at) && Runs(at) && !Concerns(snapshot, at, snapshot.Resources[at]))
                .Select(at => CopyOf(at, snapshot.Resources[at])).ToList()
            where late.Count > 0
            select Tables.Restarts.Put(
                Tables.RestartKey(instance, snapshot.Revision),
                new() { Resource = InstanceNames.ResourceOf(instance), Time = now.ToTimestamp(), Copies = { late } });
        return [.. writes.Take(Transaction.BatchMax)];

        bool Runs(ResourceOnNode at) => snapshot.Resources.HasOwnKey(at)
            && snapshot.Resources[at] is { Pending: PendingOrder.Unspecified } record && MultipleActiveStop.Runs(record)
            && snapshot.Members.GetValueOrDefault(at.Node)?.State == MemberState.Online
            && snapshot.IsManagedOn(at.Resource, at.Node) && Claims.IsCurrent(snapshot, at, record);
    }

    /// <summary>
    /// Whether a copy has to be stopped for a restart, or was. What has failed meanwhile is recovered by its own
    /// policy.
    /// </summary>
    public static bool Concerns(ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record) =>
        !snapshot.Restarts.IsEmpty && record.State is RecordedState.Started or RecordedState.Stopped &&
        snapshot.Restarts.Values.Any(restart => restart.Copies.Any(copy =>
            copy.Instance == at.Resource && copy.Node == at.Node && copy.StartSequence == record.StartSequence));

    /// <summary>
    /// Writes that forget the restarts whose copies have all ended, and have started again or will not.
    /// </summary>
    public static IReadOnlyList<RequestOp> Forget(ClusterSnapshot snapshot, Plan plan)
    {
        return [.. snapshot.Restarts.Where(restart => !restart.Value.Copies.Any(IsOpen))
            .Select(restart => Tables.Restarts.Delete(restart.Key)).Take(Transaction.BatchMax)];

        bool IsOpen(RunningCopy copy) =>
            snapshot.Resources.GetValueOrDefault(
                new ResourceOnNode(copy.Node, copy.Instance)) is { State: not RecordedState.Failed } record &&
            record.StartSequence == copy.StartSequence && (ActiveState.IsPossible(snapshot, copy.Node, record) ||
                plan.Actions.Any(action => action.Kind == ActionKind.Start && action.Node == copy.Node
                    && action.Resource == copy.Instance));
    }

    private static bool RestartsAllCopies(ClusterSnapshot snapshot, string instance) =>
        snapshot.DeclarationOf(instance)?.Resource.MultipleActive
            is V1.MultipleActive.Unspecified or V1.MultipleActive.StopStart
        && snapshot.CloneOf(InstanceNames.ResourceOf(instance)) is not { GloballyUnique: false };

    private static RunningCopy CopyOf(ResourceOnNode at, ResourceRecord record) =>
        new() { Node = at.Node, Instance = at.Resource, StartSequence = record.StartSequence };
}
