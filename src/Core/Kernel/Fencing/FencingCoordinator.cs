using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Microkernel.Scheduling;
using Microkernel.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// Fences nodes for the leader. Only when all devices of one level have verified a node off is it recorded as offline;
/// anything else leaves it unclean.
/// </summary>
internal sealed partial class FencingCoordinator(
    ClusterTracker tracker, StateWriter writer, FencingLevels levels, InFlightFencing pending, FencingHistory history,
    FencingMetrics metrics, NodeIdentity self, IFencingAudit audit, EventRecorder events, TimeProvider time,
    ILogger<FencingCoordinator> logger)
{
    private static readonly TimeSpan RetryMin = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan RetryMax = TimeSpan.FromSeconds(60);

    private readonly HashSet<string> _underWay = [];
    private readonly Dictionary<string, TimeSpan> _notBefore = [];

    /// <summary>Whether the fencing of a node is under way, this leader's or a slow one of an earlier leader.</summary>
    public bool IsUnderWay(string node) => IsBeingFenced(node) || pending.MayHit(node);

    /// <summary>
    /// Whether this node is fencing a node now, for whatever reason: another fence action would do nothing.
    /// </summary>
    public bool IsBeingFenced(string node) => _underWay.Contains(node);

    /// <summary>How long until a node may be fenced again after a failed attempt.</summary>
    public TimeSpan Wait(string node) =>
        _notBefore.GetValueOrDefault(node) - time.Uptime() is { Ticks: > 0 } wait ? wait : TimeSpan.Zero;

    /// <summary>Fences a node and records what came of it.</summary>
    public async Task FenceAsync(string node, LeaderToken leader, string reason, CancellationToken ct)
    {
        Invariant.Holds(node != self.Node, "no node fences itself");
        if (!_underWay.Add(node))
        {
            return;
        }

        try
        {
            var snapshot = tracker.Current;
            var bound = FencingTimeouts.Bound(
                snapshot, FencingLevels.Of(snapshot, node).Select(level => level.FencingLevel));
            if (!await pending.BeginAsync(node, reason, bound, leader, ct))
            {
                return;
            }

            events.Record(MembershipEvents.FencingStarted(node, reason));
            await RunLevelsAsync(snapshot, node, leader, reason, ct);
        }
        finally
        {
            _underWay.Remove(node);
        }
    }

    private FencingRecord NewRecord(string node, string reason) => new()
    {
        Node = node,
        Reason = reason,
        Leader = self.Node,
        Began = time.GetUtcNow().ToTimestamp(),
    };

    private static string DevicesOf(Microkernel.V1.Object level) =>
        string.Join(" and ", level.FencingLevel.Devices.Select(step => step.Device));

    private async Task PowerOnAsync(
        ClusterSnapshot snapshot, string node, Microkernel.V1.Object level, LeaderToken leader, FencingRecord record,
        CancellationToken ct)
    {
        if (!level.FencingLevel.PowerOn)
        {
            return;
        }

        await levels.GivePowerAsync(snapshot, node, level, leader, record.Shots, ct);
        foreach (var shot in record.Shots.Where(shot => shot is { Action: "on", Succeeded: false }))
        {
            events.Record(MembershipEvents.PowerOnFailed(node, shot.Device, shot.Reason));
        }
    }

    private async Task RunLevelsAsync(
        ClusterSnapshot snapshot, string node, LeaderToken leader, string reason, CancellationToken ct)
    {
        var began = time.GetTimestamp();
        var record = NewRecord(node, reason);
        var level = await levels.TakePowerAsync(snapshot, node, leader, record.Shots, ct);
        var took = time.GetElapsedTime(began);
        record.Took = Duration.FromTimeSpan(took);
        record.VerifiedOff = level is not null;
        if (level is null)
        {
            await RecordFailureAsync(node, leader, Problems(snapshot, node, record), ct);
        }
        else
        {
            var devices = DevicesOf(level);
            // Told before it is written: what the record sets going must not appear to come first.
            events.Record(MembershipEvents.FencingSucceeded(node, devices, took));
            await RecordProofAsync(node, leader, level, took, ct);
            await PowerOnAsync(snapshot, node, level, leader, record, ct);
        }
        metrics.Ended(record);
        await RecordAsync(record, ct);
    }

    private async Task RecordAsync(FencingRecord record, CancellationToken ct)
    {
        await history.AddAsync(record, ct);
        await audit.WriteAsync(record);
    }

    private static string Problems(ClusterSnapshot snapshot, string node, FencingRecord record) =>
        FencingLevels.Of(snapshot, node).Count == 0
            ? $"no FencingLevel is declared for {node}"
            // Each device once: what it said last.
            : string.Join("; ", record.Shots.Where(shot => !shot.Succeeded).GroupBy(shot => shot.Device)
                .Select(shots => $"{shots.Key}: {shots.Last().Reason}"));

    private async Task RecordProofAsync(
        string node, LeaderToken? leader, Microkernel.V1.Object level, TimeSpan took, CancellationToken ct)
    {
        var snapshot = tracker.Current;
        var now = time.GetUtcNow().ToTimestamp();
        var device = DevicesOf(level);
        var proof = new FenceProof
        {
            Device = device,
            Time = now,
            Duration = Duration.FromTimeSpan(took),
            BootId = UnfencingPolicy.BootToEnd(snapshot, node, level.FencingLevel),
        };
        var result = new FenceResultRecord
        {
            RequestId = snapshot.FenceRequests.GetValueOrDefault(node)?.Id ?? "",
            Proof = proof,
            Time = now,
        };
        var fenced = MarkOff(node, $"verified off by {device}", proof).Put(Tables.FenceResults, node, result);
        _notBefore.Remove(node);
        if (await writer.CommitAndWaitAsync(leader is null ? fenced : fenced.If(leader.Comparison), ct) is null)
        {
            LogNotLeader(logger, node);
        }
    }

    private Transaction MarkOff(string node, string reason, FenceProof proof) => new Transaction()
        .Put(Tables.Members, node, new MemberRecord
        {
            State = MemberState.Offline,
            Since = proof.Time,
            Reason = reason,
            Incarnation = tracker.Current.Members.GetValueOrDefault(node)?.Incarnation ?? "",
            Proof = proof,
        })
        .Delete(Tables.FenceRequests, node).Delete(Tables.InFlightFencings, node);

    private async Task RecordFailureAsync(string node, LeaderToken leader, string problem, CancellationToken ct)
    {
        var snapshot = tracker.Current;
        var failures = (snapshot.FenceResults.GetValueOrDefault(node)?.Failures ?? 0) + 1;
        _notBefore[node] = time.Uptime() + Waits.BackOff(RetryMin, (int)failures, RetryMax);
        events.Record(MembershipEvents.FencingFailed(node, problem));
        var result = new FenceResultRecord
        {
            RequestId = snapshot.FenceRequests.GetValueOrDefault(node)?.Id ?? "",
            Reason = problem,
            Time = time.GetUtcNow().ToTimestamp(),
            Failures = failures,
        };
        var failure = new Transaction().Put(Tables.FenceResults, node, result).Delete(Tables.InFlightFencings, node);
        await writer.CommitAsync(failure.If(leader.Comparison), ct);
    }

    [LoggerMessage(1500, LogLevel.Warning,
        "{Node} was fenced, but this node leads no more; the new leader will see for itself",
        EventName = "FencedAfterLeadership")]
    private static partial void LogNotLeader(ILogger logger, string node);
}
