using Etcdserverpb;
using Google.Protobuf.WellKnownTypes;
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
                .Select(pair => new RunningCopy
                {
                    Node = pair.Key.Node,
                    Instance = pair.Key.Resource,
                    StartSequence = pair.Value.StartSequence,
                }),
        },
        };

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
}
