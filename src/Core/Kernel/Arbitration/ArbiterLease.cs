using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Arbitration;

/// <summary>
/// Claims and renews the arbiter's lease while this node is partitioned from the other of two, and releases it
/// afterwards.
/// </summary>
internal sealed partial class ArbiterLease : RetryingService, ILeaseHolder
{
    private static readonly TimeSpan RenewInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(250);

    private readonly ArbiterClient _arbiter;
    private readonly IQuorum _quorum;
    private readonly ClusterTracker _tracker;
    private readonly PeerTable _peers;
    private readonly GrantRenewer _grants;
    private readonly NodeIdentity _self;
    private readonly ILogger<ArbiterLease> _logger;
    private readonly Signal _signal = new();
    private readonly FifoLock _fifoLock = new();
    private volatile Held? _held;
    private volatile Quiet _quiet;
    private volatile string _refusal = "";
    private long? _apartSince;

    public ArbiterLease(
        ArbiterClient arbiter, IQuorum quorum, ClusterTracker tracker, PeerTable peers, GrantRenewer grants,
        NodeIdentity self,
        TimeProvider time, ILogger<ArbiterLease> logger)
        : base(time, LookInterval)
    {
        (_arbiter, _quorum, _tracker, _peers, _grants, _self, _logger) =
            (arbiter, quorum, tracker, peers, grants, self, logger);
        _quiet = new Quiet(quorum.Exchanges, time.GetTimestamp());
        quorum.Changed += Wake;
        peers.Changed += Wake;
        tracker.Changed += Wake;
    }

    public TwoNodeState Standing => _quorum.Pair is not { BothVote: true } ? TwoNodeState.None
        : _tracker.Current.Arbiter.Use == ArbiterUse.Unspecified ? TwoNodeState.Unarbitrated
        : SinceLease < ArbiterPolicy.Lease ? TwoNodeState.HoldsLease
        : TwoNodeState.NeedsLease;

    public TimeSpan? SinceLease => _held is { } held ? Time.GetElapsedTime(held.Asked) : null;

    /// <summary>For how long the other cannot have had the lease; null where this node has not claimed it.</summary>
    public TimeSpan? HeldFor => _held is { } held ? Time.GetElapsedTime(held.Since) : null;

    /// <summary>Why the last claim failed; empty where none has.</summary>
    public string Refusal => _refusal;

    /// <summary>
    /// The count of exchanges with the other, and for how long at least it has stood: no grant is younger.
    /// </summary>
    public (ulong Exchanges, TimeSpan For) Silence()
    {
        var (quiet, exchanges) = (_quiet, _quorum.Exchanges);
        if (quiet.Exchanges != exchanges)
        {
            _quiet = quiet = new Quiet(exchanges, Time.GetTimestamp());
        }

        return (exchanges, Time.GetElapsedTime(quiet.Since));
    }

    /// <summary>
    /// Records that this node continues alone. It succeeds only if nobody else has had the lease since this node got
    /// it.
    /// </summary>
    /// <param name="heldFor">For how long that must be so.</param>
    /// <param name="ct">Ends it early.</param>
    /// <exception cref="RpcException">It was not recorded.</exception>
    public async Task GoAloneAsync(TimeSpan heldFor, CancellationToken ct)
    {
        await _fifoLock.WaitAsync(ct);
        try
        {
            if (_quorum.Pair is not { } pair || _held is not { } held || Time.GetElapsedTime(held.Since) < heldFor ||
                await _arbiter.ReadAsync(pair, ct) is var current && current.Record.Claim != held.Claim ||
                await _arbiter.GoAloneAsync(pair, current, ct) is null)
            {
                throw new RpcException(new Status(StatusCode.Aborted, "the arbiter's lease was lost meanwhile"));
            }
        }
        finally
        {
            _fifoLock.Release();
        }
    }

    protected override async Task TurnAsync(CancellationToken ct)
    {
        if (Standing is TwoNodeState.NeedsLease or TwoNodeState.HoldsLease && _quorum.Pair is { } pair && IsApart(pair))
        {
            if (_apartSince is null)
            {
                await LetTheOtherGoFirstAsync(pair, ct);
            }
            else if (_quorum.IsStalled)
            {
                await YieldAsync(ct);
            }
            else if (await ClaimAsync(pair, ct))
            {
                await Task.Delay(RenewInterval, Time, ct);
            }
            else
            {
                await Task.Delay(LookInterval * 2, Time, ct);
            }

            return;
        }
        (_apartSince, _refusal) = (null, "");
        // Until there is a grant the lease feeds the watchdog.
        if (_held is { } held && (_grants.SinceGrant < ArbiterPolicy.Lease || SinceLease > GrantRenewer.Lifetime))
        {
            await ReleaseAsync(held, ct);
        }

        await _signal.WaitAsync(
            _held is null && _tracker.Current.Arbiter.Use == ArbiterUse.Unspecified
                ? Timeout.InfiniteTimeSpan
                : LookInterval,
            Time, ct);
    }

    protected override void Report(Exception failure) =>
        Refuse(
            $"the arbiter does not answer: {(failure is RpcException call ? ArbiterClient.Describe(call) : failure.Message)}");

    private void Wake()
    {
        if (_tracker.Current.Arbiter.Use == ArbiterUse.Unspecified)
        {
            return;
        }

        Silence();
        _signal.Set();
    }

    /// <summary>
    /// The rings tell both nodes of a cut at the same moment, and first. A node that is being fenced gets no grants on
    /// purpose.
    /// </summary>
    private bool IsApart(NodePair pair)
    {
        var snapshot = _tracker.Current;
        return !_quorum.HasQuorum ||
            _peers.Find(pair.Other)?.Change.State == PeerState.Silent
                && !(_quorum.SinceAnswer(pair.Other) < snapshot.Cluster.HeartbeatTimeout) ||
            _grants.SinceGrant >= ArbiterPolicy.Lease
                && snapshot.Members.GetValueOrDefault(_self.Node)?.State == MemberState.Online;
    }

    private async Task LetTheOtherGoFirstAsync(NodePair pair, CancellationToken ct)
    {
        var (since, snapshot) = (Time.GetTimestamp(), _tracker.Current);
        _apartSince = since;
        if (_held is not null)
        {
            return;
        }

        var delay = ArbiterPolicy.ClaimDelay(
            snapshot.Arbiter, await _arbiter.ReachesGatewayAsync(pair, ct),
            PriorityFencing.Yields(snapshot, _self.Node, pair.Other));
        if (delay - Time.GetElapsedTime(since) is { Ticks: > 0 } left)
        {
            await Task.Delay(left, Time, ct);
        }
    }

    /// <summary>
    /// A node that cannot write its log cannot take over, and its lease would only get the healthy node reset.
    /// </summary>
    private async Task YieldAsync(CancellationToken ct)
    {
        Refuse("its own disk does not answer");
        if (_held is { } held)
        {
            await ReleaseAsync(held, ct);
        }

        await Task.Delay(LookInterval, Time, ct);
    }

    private async Task<bool> ClaimAsync(NodePair pair, CancellationToken ct)
    {
        await _fifoLock.WaitAsync(ct);
        try
        {
            var current = await _arbiter.ReadAsync(pair, ct);
            if (current.Record.Claim != _held?.Claim)
            {
                _held = null;
            }

            if (ArbiterPolicy.AgainstClaim(
                current.Record, current.Age, _tracker.Current.Arbiter, _self.Node) is { } objection)
            {
                return Refuse(objection);
            }

            var (claim, asked) = (_held?.Claim ?? _arbiter.Draw(), Time.GetTimestamp());
            if (await _arbiter.SwapAsync(
                pair, current, new ArbiterRecord(current.Record) { Holder = _self.Node, Claim = claim }, ct) is null)
            {
                return false;
            }

            if (_held is null)
            {
                LogClaimed(_logger, pair.Other);
            }

            (_held, _refusal) = (new Held(claim, _held?.Since ?? Time.GetTimestamp(), asked), "");
            return true;
        }
        finally
        {
            _fifoLock.Release();
        }
    }

    private bool Refuse(string why)
    {
        if (why != _refusal)
        {
            LogRefused(_logger, why);
        }

        _refusal = why;
        return false;
    }

    /// <summary>Where this fails the lease runs out.</summary>
    private async Task ReleaseAsync(Held held, CancellationToken ct)
    {
        _held = null;
        if (_quorum.Pair is { } pair && await _arbiter.ReadAsync(pair, ct) is var current
            && current.Record.Claim == held.Claim)
        {
            await _arbiter.SwapAsync(pair, current, new ArbiterRecord(current.Record) { Holder = "", Claim = 0 }, ct);
        }
    }

    [LoggerMessage(
        1550, LogLevel.Warning, "Apart from {Other}: this node holds the arbiter's lease", EventName = "LeaseClaimed")]
    private static partial void LogClaimed(ILogger logger, string other);

    [LoggerMessage(1551, LogLevel.Warning, "This node does not get the lease: {Reason}", EventName = "LeaseRefused")]
    private static partial void LogRefused(ILogger logger, string reason);

    /// <summary>A lease: its claim, when that was first confirmed, and when the last renewal was asked for.</summary>
    private sealed record Held(ulong Claim, long Since, long Asked);

    private sealed record Quiet(ulong Exchanges, long Since);
}
