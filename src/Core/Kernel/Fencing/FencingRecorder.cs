using Etcdserverpb;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>Writes what came of a fencing or of an operator's confirmation.</summary>
internal sealed partial class FencingRecorder(
    ClusterTracker tracker, StateWriter writer, FencingHistory history, FencingMetrics metrics, NodeIdentity self,
    IQuorum quorum, IFencingAudit audit, EventRecorder events, TimeProvider time, ILogger<FencingRecorder> logger)
{
    private const int UnwrittenMax = 20;
    private static readonly TimeSpan RetryMin = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan RetryMax = TimeSpan.FromSeconds(60);

    private readonly Dictionary<string, TimeSpan> _notBefore = [];

    /// <summary>Fencings that failed while there was no quorum.</summary>
    private readonly Queue<FencingRecord> _unwritten = new();

    /// <summary>How long until a leader may fence a node again after a failed attempt.</summary>
    public TimeSpan Wait(string node) =>
        Waits.Longest(_notBefore.GetValueOrDefault(node) - time.Uptime(), TimeSpan.Zero);

    public FencingRecord NewRecord(string node, string reason) => new()
    {
        Node = node,
        Reason = reason,
        Leader = self.Node,
        Began = time.GetUtcNow().ToTimestamp(),
    };

    public async Task RecordProofAsync(
        FencingRequest request, V1.Object level, Duration took, TimeSpan? switching, CancellationToken ct)
    {
        var snapshot = tracker.Current;
        var node = request.Node;
        var result = NewResult(node);
        result.Proof = new FenceProof
        {
            Device = FencingLevels.DevicesOf(level),
            Time = result.Time,
            Duration = took,
            WasOff = request.OnlyAsks,
            BootId = UnfencingPolicy.BootToEnd(snapshot, node, level.FencingLevel),
        };
        var off = new MemberTransition(MemberEvent.ProvenOff, $"verified off by {result.Proof.Device}")
        {
            Proof = result.Proof,
        };
        var fenced = new Transaction(off.Write(snapshot, node, result.Time.ToDateTimeOffset()))
            .If(request.TakeOver is null ? [request.Authority.Comparison] : []).Put(Tables.FenceResults, node, result)
            .Delete(Tables.FenceRequests, node).Delete(Tables.InFlightFencings, node);
        if (switching is not null)
        {
            var targets = level.FencingLevel.Devices.Select(step => FenceTrust.KeyOf(snapshot, node, step));
            var measuredBefore = FenceTrust.LastWorked(snapshot, node)?.Targets ?? [];
            // A test says nothing about another level, which may be the one that was slow.
            var replacesAll = snapshot.FenceRequests.GetValueOrDefault(node) is { IsTest: true }
                && !measuredBefore.Except(targets).Any();
            var slowestBefore = replacesAll ? TimeSpan.Zero : FenceTrust.SlowestFencing(snapshot, node);
            fenced.Put(Tables.FencingWorked, node, new FencingWorkedRecord
            {
                Time = result.Time,
                Took = Waits.Longest(switching.Value, slowestBefore).ToDuration(),
                Targets = { targets.Union(measuredBefore) },
            });
        }

        _notBefore.Remove(node);
        if (await writer.CommitAndWaitAsync(fenced, ct) is null)
        {
            LogNotLeader(logger, node);
        }
    }

    public async Task RecordFailureAsync(
        FencingRequest request, FencingRecord record, string problem, CancellationToken ct)
    {
        var node = request.Node;
        var isAbandoned = request.Decision is { HasExpired: true };
        events.Record(
            isAbandoned ? MembershipEvents.FencingAbandoned(node) : MembershipEvents.FencingFailed(node, problem));
        if (request.TakeOver is not null)
        {
            Keep(record);
            return;
        }

        var end = new Transaction().If(request.Authority.Comparison).Delete(Tables.InFlightFencings, node);
        if (!isAbandoned)
        {
            var result = NewResult(node);
            result.Reason = problem;
            result.Failures = (tracker.Current.FenceResults.GetValueOrDefault(node)?.Failures ?? 0) + 1;
            _notBefore[node] = time.Uptime() + Waits.BackOff(RetryMin, (int)result.Failures, RetryMax);
            end.Put(Tables.FenceResults, node, result);
        }

        await writer.CommitAndWaitAsync(end, ct);
        await RecordEndAsync(record, ct);
    }

    /// <summary>Leaves the devices that have failed to switch a node on to <see cref="PowerRestorer"/>.</summary>
    public async Task RecordPowerOnAsync(FencingRecord record, V1.Object level, CancellationToken ct)
    {
        var node = record.Node;
        var failed = record.Shots.Where(shot => shot is { Action: "on", Succeeded: false }).ToList();
        failed.ForEach(shot => events.Record(MembershipEvents.PowerOnFailed(node, shot.Device, shot.Reason)));
        var snapshot = tracker.Current;
        if (failed.Count == 0 || snapshot.FenceResults.GetValueOrDefault(node) is not { Proof: not null } result)
        {
            return;
        }

        var owed = new FenceResultRecord(result)
        {
            PowerOnLevel = level.Metadata.Name,
            PowerOnDevices = { failed.Select(shot => shot.Device) },
        };
        await writer.CommitAndWaitAsync(
            new Transaction().IfUnchanged(Tables.FenceResults, node, snapshot).Put(Tables.FenceResults, node, owed),
            ct);
    }

    public Task RecordEndAsync(FencingRecord record, CancellationToken ct)
    {
        metrics.Ended(record);
        return WriteAsync(record, ct);
    }

    /// <summary>Records an operator's word that a node is off. Any thread may call it.</summary>
    /// <param name="node">The node. A fence action that is on its way to it stays recorded.</param>
    /// <param name="reason">Why it was to be fenced.</param>
    /// <param name="commit">Commits the writes under the caller's conditions; by default there are none.</param>
    /// <returns>Whether they held.</returns>
    public async Task<bool> RecordConfirmationAsync(
        string node, string reason, Func<List<RequestOp>, Task<long?>>? commit = null)
    {
        commit ??= all => writer.CommitAsync(new Transaction(all), CancellationToken.None);
        var now = time.GetUtcNow();
        var off = MemberTransition.ConfirmedOff(now).Write(tracker.Current, node, now);
        if (await commit([off, Tables.FenceRequests.Delete(node), Tables.FenceResults.Delete(node)]) is null)
        {
            return false;
        }

        var record = NewRecord(node, reason);
        record.Leader = quorum.Leader;
        record.VerifiedOff = true;
        record.ConfirmedByHand = true;
        await history.AddAsync(record, CancellationToken.None);
        return true;
    }

    /// <summary>Records the fencings that failed while there was no quorum.</summary>
    public async Task RecordUnwrittenAsync(CancellationToken ct)
    {
        while (_unwritten.TryDequeue(out var record))
        {
            await WriteAsync(record, ct);
        }
    }

    private void Keep(FencingRecord record)
    {
        metrics.Ended(record);
        if (record.Shots.Count > 0)
        {
            _unwritten.Enqueue(record);
        }

        if (_unwritten.Count > UnwrittenMax)
        {
            _unwritten.Dequeue();
        }
    }

    private async Task WriteAsync(FencingRecord record, CancellationToken ct)
    {
        await history.AddAsync(record, ct);
        await audit.WriteAsync(record);
    }

    private FenceResultRecord NewResult(string node) => new()
    {
        RequestId = tracker.Current.FenceRequests.GetValueOrDefault(node)?.Id ?? "",
        Time = time.GetUtcNow().ToTimestamp(),
    };

    [LoggerMessage(1500, LogLevel.Warning,
        "{Node} was fenced, but this node leads no more; the new leader will see for itself",
        EventName = "FencedAfterLeadership")]
    private static partial void LogNotLeader(ILogger logger, string node);
}
