using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Consensus;
using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using FenceProof = Microkernel.Raft.V1.FenceProof;
using FenceProofKind = Microkernel.Raft.V1.FenceProofKind;
using RecoverResponse = Microkernel.V1.RecoverResponse;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// Lets one of two voters continue alone: when the other is lost, and with it the quorum, a fence device has to verify
/// it off, or an arbiter has to show that its watchdog has fired; only then does this node become the only voter.
/// Silence is no proof.
/// </summary>
internal sealed partial class TwoNodeTakeover(
    IRaftMember raft, NodeIdentity self, MemberDirectory members, PeerTable peers, FencingRecorder fencings,
    ClusterTracker tracker, NodeObserver observer, FencingCoordinator fencing, ArbiterLease lease,
    ArbitratedTakeover arbitrated, PowerInquiry power, RivalProbe rival, PendingLeave leave, EventRecorder events,
    UnsharedChanges unshared, StateWriter writer, IQuorumNote note, TimeProvider time, ILogger<TwoNodeTakeover> logger)
    : Controller
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>With a quorum, all that is looked for is a core that has not worked for long.</summary>
    private static readonly TimeSpan IdleInterval = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan RetryMin = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan RetryMax = TimeSpan.FromSeconds(60);

    private readonly TimeApart _apart = new(time, IdleInterval);
    private readonly TurnClock _clock = new(note, time);
    private FencingTurn? _lastTurn;
    private bool _wasReady;
    private TimeSpan _nextQuestionAt;
    private TimeSpan? _dueAt;
    private TimeSpan _mayBeHitUntil;
    private Failure? _failure;
    private LeaderToken? _authority;

    /// <summary>
    /// The other of two nodes while this one has no quorum without it, and why it does not continue alone.
    /// </summary>
    public (string Other, string Reason)? Waiting =>
        Observe() is not { Status.HasQuorum: false } input ? null
        : input.Status.IsWaitingForOthers && _failure is { } unresumed ? (input.Other, unresumed.Problem)
        : TakeoverPolicy.Objection(input) is { } objection ? (input.Other, objection)
        : input.MayOutlastWatchdog && arbitrated.TimeLeft is { Ticks: > 0 } left
            ? (input.Other,
                $"it holds the arbiter's lease, and waits {Math.Ceiling(left.TotalSeconds)} s more for the watchdog of {input.Other}")
        : _lastTurn?.WaitLeft is { Ticks: > 0 } turn
            ? (input.Other, $"it fences in {Math.Ceiling(turn.TotalSeconds)} s, so that not both are switched off")
        : _failure is { } failure ? (input.Other, $"fencing failed: {failure.Problem}")
        : _lastTurn?.Overdue(input.Snapshot) is { } device ? (input.Other, $"{device} does not answer")
        : null;

    /// <summary>Whether this node only waits for its turn or the other's watchdog, and needs nobody.</summary>
    public bool ContinuesByItself =>
        Observe() is { } input && (input.MayOutlastWatchdog || _lastTurn?.WaitLeft > TimeSpan.Zero)
        && TakeoverPolicy.Objection(input) is null;

    private bool IsWholePair => raft.Status is { HasQuorum: true } status && TakeoverPolicy.Other(status) is not null;

    /// <summary>
    /// Whether the quorum is lost with a node, and this one could continue without it and lose nothing.
    /// </summary>
    public bool CanContinueWithout(string node) =>
        Observe() is { Status.HasQuorum: false } input && input.Other == node && TakeoverPolicy.Obstacle(input) is null;

    /// <summary>Fences the other of two because it is asked for, unless there is a quorum that can do so.</summary>
    /// <remarks>A request that arrives while the two are apart expires when they meet again.</remarks>
    /// <exception cref="RpcException">ABORTED: it was not verified off. FAILED_PRECONDITION: it expired.</exception>
    public async Task FenceAsync(string node, string reason, bool isOfPerson, CancellationToken ct)
    {
        // A quorum outlasts its network by a moment. A request that is written then would strike after the outage.
        var contact = IsWholePair ? writer.ReadBarrierAsync(ct) : Task.CompletedTask;
        while (!contact.IsCompleted && IsWholePair)
        {
            await Task.WhenAny(contact, Task.Delay(PollInterval, time, ct));
            ct.ThrowIfCancellationRequested();
        }

        if (Observe()?.Other == node)
        {
            RequireVote();
        }

        if (!CanContinueWithout(node))
        {
            return;
        }

        await FenceAloneAsync(node, reason, isOfPerson, ct);
        if (IsWholePair)
        {
            throw new RpcException(new Status(StatusCode.FailedPrecondition,
                $"{node} answers again, so the request has expired. Repeat it if {node} is still to be fenced"));
        }
    }

    /// <summary>Names the way out for one of two that had given up its vote when the other fell silent.</summary>
    /// <exception cref="RpcException">FAILED_PRECONDITION: that is so.</exception>
    public void RequireVote()
    {
        if (Observe() is { Status.HasQuorum: false, Other: var other } input
            && !input.Status.Voters.Contains(input.Status.Id)
            // A node that has left listens on no ring.
            && (input.Evidence.IsSilent || input.Apart >= input.Snapshot.Cluster.HeartbeatTimeout))
        {
            throw new RpcException(new Status(StatusCode.FailedPrecondition,
                $"{self.Node} has no vote, and may lack the last changes of {other}, which does not answer. Bring that "
                + "back, or see that it is off and run: mkctl recover --i-know-the-others-are-off"));
        }
    }

    private async Task FenceAloneAsync(string node, string reason, bool isOfPerson, CancellationToken ct)
    {
        while (CanContinueWithout(node)
            && (fencing.IsBeingFenced(node) || lease is { Standing: TwoNodeState.NeedsLease, Refusal: "" }))
        {
            await Task.Delay(PollInterval, time, ct);
        }

        if (!CanContinueWithout(node))
        {
            return;
        }

        if (lease is { Standing: TwoNodeState.NeedsLease, Refusal: var refusal })
        {
            throw new RpcException(new Status(StatusCode.Aborted, $"{self.Node} may not fence {node}: {refusal}"));
        }

        // Once the node is off, this one must continue, whether or not the caller still waits.
        var problem = await TryAsync(node, reason, () => CanContinueWithout(node), isOfPerson, CancellationToken.None);
        if (problem is not null && !raft.Status.HasQuorum)
        {
            throw new RpcException(new Status(StatusCode.Aborted, $"{node} could not be verified off: {problem}"));
        }
    }

    /// <summary>Goes on alone because an operator confirms that the other of two is off.</summary>
    /// <exception cref="RpcException">FAILED_PRECONDITION: it cannot be done, or need not be. UNAVAILABLE: it was begun
    /// and not finished in time.</exception>
    public async Task<RecoverResponse> RecoverAsync()
    {
        static RpcException Refusal(string why) => new(new Status(StatusCode.FailedPrecondition, why));
        if (raft.Status.HasQuorum)
        {
            throw Refusal("there is a quorum: nothing is to be recovered");
        }

        var input = Observe()
            ?? throw Refusal($"{raft.Status.Voters.Count} nodes vote: only one of exactly two can continue alone");
        var node = input.Other;
        if (input.Evidence.Peer?.State == Microkernel.Driver.V1.PeerState.Heard)
        {
            throw Refusal($"heartbeats of {node} arrive: it is not off");
        }

        var response = new RecoverResponse
        {
            OffNode = node,
            Revision = input.Snapshot.Revision,
            MayDropChanges = !TakeoverPolicy.HasAll(input.Status),
        };
        await arbitrated.RecordRecoveryAsync(node);
        try
        {
            await fencing.ConfirmToTakeOverAsync(
                node,
                () => TakeOverAsync(node, FenceProofKind.OperatorConfirmed, "an operator", CancellationToken.None));
        }
        catch (InvalidMembershipChangeException e)
        {
            throw Refusal(e.Message);
        }
        catch (ProposalException e)
        {
            throw new RpcException(new Status(StatusCode.Unavailable, e.Message));
        }
        events.Record(MembershipEvents.Recovered(self.Node, node, response.Revision, response.MayDropChanges));
        return response;
    }

    public override void Watch(Triggers on)
    {
        on.Quorum();
        peers.Changed += Wake;
        observer.Changed += Wake;
    }

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var status = raft.Status;
        if (time.Uptime() - _dueAt > snapshot.Cluster.Tolerance)
        {
            _mayBeHitUntil = time.Uptime() + FenceRace.TimeToAct(snapshot, self.Node);
        }

        _dueAt = null;
        var isPair = TakeoverPolicy.Other(status) is not null;
        var isReady = isPair && TakeoverPolicy.HasAll(status);
        if (isReady && !_wasReady)
        {
            LogReady(logger);
        }

        _wasReady = isReady;
        if (status.IsWaitingForOthers)
        {
            await ResumeAsync(ct);
        }
        else if (Loss() is { } loss)
        {
            await FenceLostAsync(loss.Node, loss.Reason, ct);
        }
        else if (!status.HasQuorum && time.Uptime() >= _nextQuestionAt && Held() is { } held)
        {
            await AcceptOffAsync(held, ct);
        }
        else if (status.HasQuorum)
        {
            _failure = null;
            _lastTurn = null;
            await fencings.RecordUnwrittenAsync(ct);
        }

        _dueAt = isPair ? time.Uptime() + IdleInterval : null;
        return isPair && !status.HasQuorum ? PollInterval : isPair || status.Voters.Count <= 2 ? IdleInterval : null;
    }

    private async Task ResumeAsync(CancellationToken ct)
    {
        if (_failure is { } before && time.GetElapsedTime(before.At) < RetryMin || Observe() is not { } input ||
            TakeoverPolicy.Restraint(input) is not null)
        {
            return;
        }

        _failure = await arbitrated.ResumeAsync(ct) is { } problem
            ? new Failure(problem, time.GetTimestamp(), RetryMin)
            : null;
    }

    /// <summary>What is known, if the other is lost and only its maintenance keeps it from being fenced.</summary>
    private TakeoverInput? Held() => Observe() is { } input && TakeoverPolicy.MayAcceptOff(input) ? input : null;

    private async Task AcceptOffAsync(TakeoverInput held, CancellationToken ct)
    {
        var request = new FencingRequest(held.Other, "it is lost", AuthorityIn(held.Status.Term))
        {
            IsWanted = () => Held()?.Status.Exchanges == held.Status.Exchanges,
            TakeOver = device => TakeOverAsync(held.Other, FenceProofKind.VerifiedOff, device, ct),
        };
        try
        {
            await fencing.AcceptOffAsync(request, ct);
        }
        catch (Exception e) when (e is InvalidMembershipChangeException or ProposalException)
        {
            LogFailed(logger, held.Other, e.Message, HeldNodeMonitor.Interval);
        }

        _nextQuestionAt = time.Uptime() + HeldNodeMonitor.Interval;
    }

    private async Task FenceLostAsync(string node, string reason, CancellationToken ct)
    {
        var before = _failure;
        if (!await IsRetryDueAsync(ct) || fencing.IsBeingFenced(node))
        {
            return;
        }

        if (before is null
            && peers.Find(node) is { Change.State: not Microkernel.Driver.V1.PeerState.Heard, HeardAt: { } last })
        {
            events.Record(MembershipEvents.Silent(node, time.GetElapsedTime(last)));
        }

        if (await TryAsync(node, reason, () => Loss() is not null, isOfPerson: false, ct) is not { } problem
            || _lastTurn is { HasExpired: true })
        {
            return;
        }

        // A wait for the watchdog that was given up costs no device anything to begin again.
        var wait = before is null || lease.Standing != TwoNodeState.Unarbitrated ? RetryMin
            : before.Wait * 2 < RetryMax ? before.Wait * 2 : RetryMax;
        _failure = new Failure(problem, time.GetTimestamp(), wait);
        LogFailed(logger, node, problem, wait);
    }

    private async Task<bool> IsRetryDueAsync(CancellationToken ct) =>
        _failure is null || time.GetElapsedTime(_failure.At) >= _failure.Wait
        || (_lastTurn is { } turn && (turn.HasExpired || await turn.IsDeviceBackAsync(tracker.Current, ct)));

    private async Task<string?> TryAsync(
        string node, string reason, Func<bool> isWanted, bool isOfPerson, CancellationToken ct)
    {
        if (Observe() is not { } input)
        {
            return "it is no longer one of two";
        }

        var needsLease = input.Standing is TwoNodeState.NeedsLease or TwoNodeState.HoldsLease;
        bool IsWanted() => isWanted() && (!needsLease || lease.HeldFor is not null);
        _lastTurn = needsLease ? null : new FencingTurn(
            look => TakeoverPolicy.NextTurn(input, look), isWanted,
            () => (_clock.Origin, _clock.Beginning), _lastTurn, power, rival, events, time);
        async Task VerifiedAsync(string device)
        {
            if (needsLease)
            {
                await lease.GoAloneAsync(TimeSpan.Zero, ct);
            }

            await TakeOverAsync(node, FenceProofKind.VerifiedOff, device, ct);
        }
        try
        {
            return await fencing.FenceAsync(
                new FencingRequest(node, reason, AuthorityIn(input.Status.Term))
                {
                    IsWanted = IsWanted,
                    TakeOver = VerifiedAsync,
                    IsOfPerson = isOfPerson,
                    Decision = _lastTurn ?? new FencingDecision(IsWanted, time),
                    UsesPower = input.Status.MayTakeOver,
                    OutlastWatchdog = input.MayOutlastWatchdog
                        ? end => arbitrated.OutlastWatchdogAsync(() => !raft.Status.HasQuorum, end)
                        : null,
                },
                ct);
        }
        catch (Exception e) when (e is InvalidMembershipChangeException or ProposalException or RpcException)
        {
            return e.Message;
        }
    }

    private LeaderToken AuthorityIn(ulong term) =>
        _authority = _authority?.Term == term ? _authority : LeaderToken.Alone(term, self.CoreEpoch);

    private async Task TakeOverAsync(string node, FenceProofKind kind, string by, CancellationToken ct)
    {
        // It may have come back for long enough to be removed, while its fence device was still at work.
        if (members.Find(node) is not { } other)
        {
            return;
        }

        var proof = new FenceProof
        {
            Kind = kind,
            ConfirmedBy = by,
            ConfirmedAt = time.GetUtcNow().ToTimestamp(),
        };
        await raft.TakeOverAsync(other.Id, proof, ct);
        events.Record(MembershipEvents.TookOver(self.Node, node, by));
    }

    /// <summary>The other node and why it is to be fenced; null when it is not.</summary>
    private (string Node, string Reason)? Loss()
    {
        var known = Observe();
        _apart.Update(raft.Status, known?.Evidence);
        if (_clock.HasBegun && known is { Status.HasQuorum: true })
        {
            // The other may have used a turn.
            _mayBeHitUntil = time.Uptime() + FenceRace.TimeToAct(known.Snapshot, self.Node);
        }

        _clock.Update(raft.Status, known?.Evidence, mayBeHit: time.Uptime() < _mayBeHitUntil);
        if (Observe() is not { } input || TakeoverPolicy.Loss(input) is not { } reason
            || TakeoverPolicy.Objection(input) is not null)
        {
            return null;
        }

        // A fencing that was asked for ends the quorum before it is recorded.
        return (input.Other, input.Snapshot.FenceRequests.GetValueOrDefault(input.Other)?.Reason ?? reason);
    }

    /// <summary>What is known now; null where this node is not one of two.</summary>
    private TakeoverInput? Observe()
    {
        var status = raft.Status;
        if (TakeoverPolicy.Other(status) is not { } id || members.Find(id)?.Name is not { } other)
        {
            return null;
        }

        return new TakeoverInput(status, self.Node, observer.Of(tracker.Current, other), _apart.Elapsed)
        {
            BeginsLate = _clock.IsUnsure,
            UnsharedChanges = unshared.Before,
            MayBeHit = time.Uptime() < _mayBeHitUntil,
            HasWithdrawnLeave = leave.Leaves == false && GracefulLeave.IsWantedOf(tracker.Current, self.Node),
            Standing = lease.Standing,
            LeaseRefusal = lease.Refusal,
        };
    }

    private sealed record Failure(string Problem, long At, TimeSpan Wait);

    [LoggerMessage(1520, LogLevel.Warning, "Not taken over from {Node}: {Reason}; tried again after {Wait}",
        EventName = "TakeoverFailed")]
    private static partial void LogFailed(ILogger logger, string node, string reason, TimeSpan wait);

    [LoggerMessage(
        1521, LogLevel.Information, "Both voters have met: this node can take over when the other is verified off",
        EventName = "TakeoverReady")]
    private static partial void LogReady(ILogger logger);
}
