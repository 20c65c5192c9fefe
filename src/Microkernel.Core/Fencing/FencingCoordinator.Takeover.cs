using System.Collections.Concurrent;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Core.Events;
using Microkernel.Core.State;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Core.Fencing;

/// <summary>Fencing by one of two voters, which has no quorum before it is done.</summary>
internal sealed partial class FencingCoordinator
{
    private const int UnwrittenMax = 20;

    /// <summary>Fencings that failed while the store took nothing.</summary>
    private readonly ConcurrentQueue<FencingRecord> _unwritten = new();

    /// <summary>
    /// Fences the other of two voters, so that this node may go on alone. Nothing is written before that: there is no
    /// quorum. Until all is recorded, nobody else judges or fences the node.
    /// </summary>
    /// <param name="node">The node.</param>
    /// <param name="reason">Why.</param>
    /// <param name="alone">This node's authority.</param>
    /// <param name="isWanted">Whether the node is still lost; asked after each delay.</param>
    /// <param name="takeOver">Takes over, given the devices that verified the node off.</param>
    /// <param name="ct">Ends it early.</param>
    /// <returns>What went wrong; null when this node has taken over.</returns>
    public async Task<string?> FenceToTakeOverAsync(
        string node, string reason, LeaderToken alone, Func<bool> isWanted, Func<string, Task> takeOver, CancellationToken ct)
    {
        const string Back = "it answers again";
        if (!_underWay.TryAdd(node, 0)) return "it is being fenced already";
        try
        {
            events.Record(MembershipEvents.FencingStarted(node, reason));
            var snapshot = tracker.Current;
            if (HeadStart.Of(snapshot, self.Node, node) is { Ticks: > 0 } wait)
            {
                await Task.Delay(wait, time, ct);
                if (!isWanted()) return Back;
            }
            var began = time.GetTimestamp();
            var record = NewRecord(node, reason);
            var level = await levels.TakePowerAsync(snapshot, node, alone, record.Shots, ct, isWanted);
            var took = time.GetElapsedTime(began);
            (record.Took, record.VerifiedOff) = (Duration.FromTimeSpan(took), level is not null);
            if (level is null)
            {
                var problem = Problems(snapshot, node, record) is { Length: > 0 } said ? said : Back;
                metrics.Ended(record);
                events.Record(MembershipEvents.FencingFailed(node, problem));
                if (record.Shots.Count > 0) _unwritten.Enqueue(record);
                if (_unwritten.Count > UnwrittenMax) _unwritten.TryDequeue(out _);
                return problem;
            }
            var devices = DevicesOf(level);
            events.Record(MembershipEvents.FencingSucceeded(node, devices, took));
            await takeOver(devices);
            await RecordProofAsync(node, null, level, took, ct);
            await PowerOnAsync(snapshot, node, level, alone, record, ct);
            metrics.Ended(record);
            await RecordAsync(record, ct);
            return null;
        }
        finally
        {
            _underWay.TryRemove(node, out _);
        }
    }

    /// <summary>Records the fencings that failed while there was no quorum.</summary>
    public async Task RecordUnwrittenAsync(CancellationToken ct)
    {
        while (_unwritten.TryDequeue(out var record)) await RecordAsync(record, ct);
    }

    /// <summary>Takes over on an operator's confirmation that a node is off, and records it; nobody fences the node meanwhile.</summary>
    public async Task ConfirmToTakeOverAsync(string node, Func<Task> takeOver)
    {
        var isHeld = _underWay.TryAdd(node, 0);
        try
        {
            await takeOver();
            await RecordConfirmedAsync(node);
        }
        finally
        {
            if (isHeld) _underWay.TryRemove(node, out _);
        }
    }

    private async Task RecordConfirmedAsync(string node)
    {
        var now = time.GetUtcNow().ToTimestamp();
        await writer.TryAsync([],
        [
            StateWriter.Put(StateKeys.Member(node), new MemberRecord
            {
                State = MemberState.Offline,
                Since = now,
                Reason = "an operator confirmed that it is off",
                Incarnation = tracker.Current.Members.GetValueOrDefault(node)?.Incarnation ?? "",
                Proof = new FenceProof { Time = now, ConfirmedByHand = true },
            }),
            StateWriter.Delete(StateKeys.FenceRequest(node)),
            StateWriter.Delete(StateKeys.FenceResult(node)),
            StateWriter.Delete(StateKeys.Shot(node)),
        ], CancellationToken.None);
        var record = NewRecord(node, "an operator had this node continue alone");
        (record.VerifiedOff, record.ConfirmedByHand) = (true, true);
        await history.AddAsync(record, CancellationToken.None);
    }
}
