using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// Fence actions that an earlier leader began and whose result is unknown. Their devices may be slow: the node may not
/// join until the last of them has surely ended, or it would be powered off again after it has come back.
/// </summary>
internal sealed class InFlightFencing(ClusterTracker tracker, StateWriter writer, TimeProvider time)
{
    private readonly Dictionary<(string Node, long LeaderRevision), long> _firstSeen = [];

    /// <summary>Records that fence actions against a node begin; false when this leader's time is over.</summary>
    public async Task<bool> BeginAsync(
        string node, string reason, TimeSpan bound, LeaderToken leader, CancellationToken ct)
    {
        var record = new ShotRecord
        {
            Reason = reason,
            Bound = Duration.FromTimeSpan(bound),
            LeaderRevision = leader.Revision,
            IsLastResort = StopLadder.EndsInFencing(tracker.Current, node),
        };
        var beginning = new Transaction().If(leader.Comparison).Put(Tables.InFlightFencings, node, record);
        return await writer.CommitAsync(beginning, ct) is not null;
    }

    /// <summary>Whether a fence action of an earlier leader against a node may still take effect.</summary>
    public bool MayHit(string node)
    {
        var snapshot = tracker.Current;
        if (!snapshot.InFlightFencings.TryGetValue(node, out var shot)
            || shot.LeaderRevision == snapshot.LeaderRevision)
        {
            return false;
        }

        // By this node's own clock, from when it first saw it: later than it began, and never too early.
        _firstSeen.TryAdd((node, shot.LeaderRevision), time.GetTimestamp());
        return time.GetElapsedTime(_firstSeen[(node, shot.LeaderRevision)]) < shot.Bound.ToTimeSpan();
    }

    /// <summary>The writes that forget those of earlier leaders that can no longer take effect.</summary>
    public List<Etcdserverpb.RequestOp> ForgetEnded(ClusterSnapshot snapshot) =>
    [
        .. from shot in snapshot.InFlightFencings
           where shot.Value.LeaderRevision != snapshot.LeaderRevision && !MayHit(shot.Key)
               && snapshot.Members.GetValueOrDefault(shot.Key)?.State == MemberState.Online
           select Tables.InFlightFencings.Delete(shot.Key),
    ];
}
