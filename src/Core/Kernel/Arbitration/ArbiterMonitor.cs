using Grpc.Core;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Arbitration;

/// <summary>
/// Reads the arbiter's record every few seconds and reports the result, so that a lost arbiter is noticed before it is
/// needed. On the leader it also keeps the token in the store equal to that of the record.
/// </summary>
internal sealed class ArbiterMonitor(
    ArbiterClient arbiter, IQuorum quorum, ClusterTracker tracker, StateWriter writer, NodeIdentity self)
    : Controller, IReportSource
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan DoubtInterval = TimeSpan.FromSeconds(1);

    /// <summary>A driver that is swapped, or a server that is restarted, is back within so many polls.</summary>
    private const int FailedPollsMax = 3;

    private ArbiterReport _found = new();
    private int _failures;

    public event Action? Changed;

    public void AddTo(NodeReport report) =>
        report.Arbiter = new ArbiterReport(_found) { Sequence = tracker.Current.Arbiter.Sequence };

    public override TimeSpan RetryInterval => DoubtInterval;

    public override void Watch(Triggers on)
    {
        on.Quorum().Change(now => (now.ObjectsRevision, now.ArbiterRevision));
        tracker.Follow(now => now.ArbiterRevision, () => Changed?.Invoke());
    }

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var pair = ArbiterPolicy.DeviceOf(snapshot) is null ? null : quorum.Pair;
        var found = pair is null ? new ArbiterReport() : await PollAsync(snapshot, pair, ct);
        _failures = found.Failure.Length > 0 ? _failures + 1 : 0;
        if (_failures is 0 or >= FailedPollsMax && !found.Equals(_found))
        {
            _found = found;
            Changed?.Invoke();
        }
        return pair is null ? null : _failures is 0 or >= FailedPollsMax ? Interval : DoubtInterval;
    }

    private async Task<ArbiterReport> PollAsync(ClusterSnapshot snapshot, NodePair pair, CancellationToken ct)
    {
        VersionedRecord current;
        try
        {
            current = await arbiter.ReadAsync(pair, ct);
            if (quorum is { IsLeader: true, HasQuorum: true })
            {
                current = await RepairAsync(snapshot.Arbiter, pair, current, ct) ?? current;
            }
        }
        catch (RpcException e) when (!ct.IsCancellationRequested)
        {
            return new ArbiterReport { Failure = e.Reason() };
        }
        var record = current.Record;
        var state = snapshot.Arbiter;
        if (record.Token != 0 && record.Token == state.Token)
        {
            return new ArbiterReport { Token = record.Token, Problems = { current.Problems } };
        }

        if (record.Token == 0 || record.PreviousToken != state.Token)
        {
            return new ArbiterReport
            {
                Failure = record.Token == 0
                ? "it has no record of this cluster"
                : "it has another record than the cluster knows"
            };
        }

        // A commit is in the history of whichever node went on alone, or keeps that node from doing so.
        if (quorum is { IsLeader: true, HasQuorum: true })
        {
            var adoption = new Transaction().IfUnchanged(Tables.Arbiter, snapshot)
                .Put(Tables.Arbiter, new ArbiterState(state) { Token = record.Token });
            await writer.CommitAsync(adoption, ct);
        }

        return new ArbiterReport { Problems = { current.Problems } };
    }

    /// <summary>
    /// Two voters begin a record again while neither counts on it. A sole voter notes that it is one, but begins none:
    /// the other might not know that arbiter, and could not write to it when it is recovered.
    /// </summary>
    private async Task<VersionedRecord?> RepairAsync(
        ArbiterState state, NodePair pair, VersionedRecord current, CancellationToken ct)
    {
        var record = current.Record;
        var isKnown = record.Token != 0 && (record.Token == state.Token || record.PreviousToken == state.Token);
        if (!pair.BothVote)
        {
            return record.Token == 0 || state.Token == 0 || isKnown && record.Alone == self.Node
                ? null
                : await arbiter.GoAloneAsync(pair, current, ct);
        }

        return isKnown || state.Use != ArbiterUse.Unspecified
            ? null
            : await arbiter.SwapAsync(
                pair, current, new ArbiterRecord { Token = arbiter.Draw(), PreviousToken = state.Token }, ct);
    }
}
