using Grpc.Core;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Arbitration;

/// <summary>
/// Reads the arbiter's record every few seconds and reports the result, so that a lost arbiter is noticed before it is
/// needed. On the leader it also keeps the token in the store equal to that of the record.
/// </summary>
internal sealed partial class ArbiterMonitor : RetryingService, IReportSource
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan DoubtInterval = TimeSpan.FromSeconds(1);

    /// <summary>A driver that is swapped, or a server that is restarted, is back within so many looks.</summary>
    private const int Looks = 3;

    private readonly ArbiterClient _arbiter;
    private readonly IQuorum _quorum;
    private readonly ClusterTracker _tracker;
    private readonly StateWriter _writer;
    private readonly NodeIdentity _self;
    private readonly ILogger<ArbiterMonitor> _logger;
    private readonly Signal _signal = new();
    private volatile ArbiterReport _found = new();
    private (long Objects, long Arbiter) _followed;
    private int _failures;

    public ArbiterMonitor(
        ArbiterClient arbiter, IQuorum quorum, ClusterTracker tracker, StateWriter writer, NodeIdentity self,
        TimeProvider time,
        ILogger<ArbiterMonitor> logger)
        : base(time, DoubtInterval)
    {
        (_arbiter, _quorum, _tracker, _writer, _self, _logger) = (arbiter, quorum, tracker, writer, self, logger);
        quorum.Changed += _signal.Set;
        tracker.Changed += Follow;
    }

    public event Action? Changed;

    public void AddTo(NodeReport report) =>
        report.Arbiter = new ArbiterReport(_found) { Sequence = _tracker.Current.Arbiter.Sequence };

    protected override async Task TurnAsync(CancellationToken ct)
    {
        var snapshot = _tracker.Current;
        var pair = ArbiterPolicy.DeviceOf(snapshot) is null ? null : _quorum.Pair;
        var found = pair is null ? new ArbiterReport() : await LookAsync(snapshot, pair, ct);
        _failures = found.Failure.Length > 0 ? _failures + 1 : 0;
        if (_failures is 0 or >= Looks && !found.Equals(_found))
        {
            _found = found;
            Changed?.Invoke();
        }
        await _signal.WaitAsync(
            pair is null ? Timeout.InfiniteTimeSpan : _failures is 0 or >= Looks ? Interval : DoubtInterval, Time, ct);
    }

    protected override void Report(Exception failure) => LogFailed(_logger, failure.Message);

    private void Follow()
    {
        var snapshot = _tracker.Current;
        var before = _followed;
        _followed = (snapshot.ObjectsRevision, snapshot.ArbiterRevision);
        if (before != _followed)
        {
            _signal.Set();
        }

        if (before.Arbiter != snapshot.ArbiterRevision)
        {
            Changed?.Invoke();
        }
    }

    private async Task<ArbiterReport> LookAsync(ClusterSnapshot snapshot, NodePair pair, CancellationToken ct)
    {
        VersionedRecord current;
        try
        {
            current = await _arbiter.ReadAsync(pair, ct);
            if (_quorum is { IsLeader: true, HasQuorum: true })
            {
                current = await RepairAsync(snapshot.Arbiter, pair, current, ct) ?? current;
            }
        }
        catch (RpcException e) when (!ct.IsCancellationRequested)
        {
            return new ArbiterReport { Failure = ArbiterClient.Describe(e) };
        }
        var (record, state) = (current.Record, snapshot.Arbiter);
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
        if (_quorum is { IsLeader: true, HasQuorum: true })
        {
            await _writer.TryAsync(
                [StateWriter.AtRevision(StateKeys.Arbiter, snapshot.ArbiterRevision)],
                [StateWriter.Put(StateKeys.Arbiter, new ArbiterState(state) { Token = record.Token })], ct);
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
            return record.Token == 0 || state.Token == 0 || isKnown && record.Alone == _self.Node
                ? null
                : await _arbiter.GoAloneAsync(pair, current, ct);
        }

        return isKnown || state.Use != ArbiterUse.Unspecified
            ? null
            : await _arbiter.SwapAsync(
                pair, current, new ArbiterRecord { Token = _arbiter.Draw(), PreviousToken = state.Token }, ct);
    }

    [LoggerMessage(1552, LogLevel.Information, "The arbiter's token was not stored: {Reason}", EventName =
        "ArbiterTokenNotStored")]
    private static partial void LogFailed(ILogger logger, string reason);
}
