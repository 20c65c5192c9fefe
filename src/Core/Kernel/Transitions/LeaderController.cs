using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.HostHealth;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Transitions;

/// <summary>
/// The leader's control loop: while Raft says that this node leads, it records itself as leader in the store, decides
/// which nodes are alive, plans, and dispatches actions. Any change wakes it; each iteration starts from what the store
/// holds.
/// </summary>
internal sealed partial class LeaderController : RetryingService
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>Silence is a fact of time passing: it is looked at again at least this often.</summary>
    private static readonly TimeSpan TurnInterval = TimeSpan.FromMilliseconds(500);

    private static readonly TimeSpan DoubtInterval = TimeSpan.FromMilliseconds(20);

    /// <summary>Longest rest between two plans; what happened meanwhile goes into one.</summary>
    private static readonly TimeSpan RestMax = TimeSpan.FromMilliseconds(500);

    /// <summary>Rests take so many times as long as planning, which leaves the processors to the agents.</summary>
    private const int RestFactor = 3;

    private readonly MemberDirectory _members;
    private readonly IQuorum _quorum;
    private readonly ClusterTracker _tracker;
    private readonly SecretVault _vault;
    private readonly StateWriter _writer;
    private readonly PeerTable _peers;
    private readonly CoreHealthMonitor _cores;
    private readonly SilenceChecker _silences;
    private readonly FencingCoordinator _fencing;
    private readonly Unfencer _unfencer;
    private readonly TransitionExecutor _executor;
    private readonly TransitionPublisher _publisher;
    private readonly LeaderPlanner _planner;
    private readonly StoreHistory _history;
    private readonly NodeIdentity _self;
    private readonly EventRecorder _events;
    private readonly TimeProvider _time;
    private readonly ILogger<LeaderController> _logger;
    private readonly StaleHeartbeatFilter _staleHeartbeats;
    private readonly Signal _signal = new();
    private LeaderToken? _office;
    private TimeSpan _planned;

    public LeaderController(
        MemberDirectory members, IQuorum quorum, ClusterTracker tracker, SecretVault vault, StateWriter writer,
        PeerTable peers, FencingCoordinator fencing, Unfencer unfencer, TransitionExecutor executor,
        TransitionPublisher publisher, LeaderPlanner planner, StoreHistory history, CoreHealthMonitor cores,
        SilenceChecker silences, NodeIdentity self, EventRecorder events, TimeProvider time,
        ILogger<LeaderController> logger)
        : base(time, RetryInterval)
    {
        _members = members;
        _quorum = quorum;
        _tracker = tracker;
        _vault = vault;
        _writer = writer;
        _peers = peers;
        _fencing = fencing;
        _unfencer = unfencer;
        _executor = executor;
        _publisher = publisher;
        _planner = planner;
        _history = history;
        _cores = cores;
        _silences = silences;
        _self = self;
        _events = events;
        _time = time;
        _logger = logger;
        _staleHeartbeats = new StaleHeartbeatFilter(peers, time);
        _quorum.Changed += _signal.Set;
        _tracker.FollowWhile(_ => quorum.IsLeader, _signal.Set);
        _peers.Changed += _signal.Set;
        _silences.Changed += _signal.Set;
        _executor.Progressed += _signal.Set;
    }

    protected override Task TurnAsync(CancellationToken ct) => _quorum.IsLeader
        ? LeadAsync(_quorum.Term, ct)
        : _signal.WaitAsync(Timeout.InfiniteTimeSpan, _time, ct);

    protected override void Report(Exception failure) => LogInterrupted(_logger, failure);

    private async Task LeadAsync(ulong term, CancellationToken ct)
    {
        using var office = CancellationTokenSource.CreateLinkedTokenSource(ct);
        try
        {
            if (await TakeOfficeAsync(term, office.Token) is not { } leader)
            {
                return;
            }

            LogLeading(_logger, term);
            _events.Record(MembershipEvents.LeaderElected(_self.Node, term));
            var since = _time.GetTimestamp();
            // Somebody who led before may have been late to enter the office: it is entered again then.
            while (_quorum.IsLeader && _quorum.Term == term && _tracker.Current.LeaderRevision == leader.Revision)
            {
                var wait = await PlanAsync(leader, since, office.Token);
                // A plan after each of a thousand ends would take a processor for itself.
                var rest = RestFactor * _planned;
                if (rest > TimeSpan.Zero)
                {
                    await Task.Delay(rest < RestMax ? rest : RestMax, _time, ct);
                }

                await _signal.WaitAsync(wait, _time, ct);
            }
        }
        finally
        {
            Leave(office);
        }
    }

    private void Leave(CancellationTokenSource office)
    {
        office.Cancel();
        _planner.Clear();
    }

    /// <summary>
    /// Writes this leader's name where every later write of it compares; null when another one was quicker.
    /// </summary>
    private async Task<LeaderToken?> TakeOfficeAsync(ulong term, CancellationToken ct)
    {
        // What earlier terms committed is all here once a request of this one has been answered.
        if (await _writer.TryAsync([], [], ct) is { } committed)
        {
            await _tracker.WaitForAsync(committed, ct);
        }

        // That may have been answered by the next leader, whose office this is by now.
        if (!_quorum.IsLeader || _quorum.Term != term)
        {
            return null;
        }

        var before = _tracker.Current;
        var record = new LeaderRecord { Node = _self.Node, Term = term };
        var changes = new List<Etcdserverpb.RequestOp> { StateWriter.Put(StateKeys.Leader, record) };
        var unchanged =
            new List<Etcdserverpb.Compare> { StateWriter.AtRevision(StateKeys.Leader, before.LeaderRevision) };
        foreach (var node in ClusterFormation.Unmet(before, _self.Node, _self.BootId))
        {
            // An operator may be confirming it off just now.
            unchanged.Add(StateWriter.AtRevision(StateKeys.Member(node), before.MemberRevisions[node]));
            var unmet = before.Members[node].Clone();
            (unmet.State, unmet.Reason) = (MemberState.Unspecified, "no heartbeats since this leader's host was off");
            changes.Add(StateWriter.Put(StateKeys.Member(node), unmet));
            // Who is there reports again at once.
            changes.Add(StateWriter.Delete(StateKeys.Report(node)));
        }
        var beginning = await _history.BeginAsync(before, $"{term}-{_self.Incarnation}", ct);
        var revision = await _writer.TryAsync(
            [.. unchanged, .. beginning.Compare], [.. changes, .. beginning.Success], ct);
        if (revision is null)
        {
            // This node's view was behind; it follows on and comes back here.
            await Task.Delay(RetryInterval, _time, ct);
            return null;
        }
        var leader = _office?.Term == term ? _office.Renewed(revision.Value) : new LeaderToken(term, revision.Value);
        _office = leader;
        // The write went through the log: all that was committed before it is now here.
        var snapshot = await _tracker.WaitForAsync(revision.Value, ct);
        await FoundAsync(snapshot, leader, ct);
        return leader;
    }

    /// <summary>What every cluster has: a Node for each member, a key for heartbeats.</summary>
    private async Task FoundAsync(ClusterSnapshot snapshot, LeaderToken leader, CancellationToken ct)
    {
        var changes = new List<Etcdserverpb.RequestOp>();
        var renumbered = false;
        foreach (var member in _members.All)
        {
            var node = snapshot.Find(Object.SpecOneofCase.Node, member.Name)?.Clone();
            if (node?.Node.Id == member.Number)
            {
                continue;
            }

            // A backup has another number for a node that was replaced since.
            if (node is not null)
            {
                (node.Node.Id, node.Metadata.Revision, renumbered) = (member.Number, 0, true);
            }

            node ??= new Object
            {
                Metadata =
                    new ObjectMeta { Name = member.Name, Generation = 1, Created = _time.GetUtcNow().ToTimestamp() },
                Node =
                    new NodeSpec { Id = member.Number, Role = member.IsWitness ? NodeRole.Witness : NodeRole.Member },
            };
            changes.Add(StateWriter.Put(ObjectCodec.Key(node), node));
        }
        if (renumbered)
        {
            changes.Add(MemberList.Write(_members.All));
        }

        if (changes.Count > 0)
        {
            changes.Add(StateWriter.Put(StateKeys.ObjectsGuard, new Empty()));
        }

        if (snapshot.HeartbeatKey is null)
        {
            changes.Add(StateWriter.Put(
                StateKeys.HeartbeatKey, new HeartbeatKeyRecord { Current = _vault.CreateHeartbeatKey(1) }));
        }

        if (changes.Count > 0)
        {
            await WriteAsync(leader, changes, ct);
        }
    }

    /// <summary>One turn; answers how long the next may be waited for.</summary>
    private async Task<TimeSpan> PlanAsync(LeaderToken leader, long since, CancellationToken ct)
    {
        _planned = TimeSpan.Zero;
        // It may be an old leader by now, and each node knows by itself what to do without a quorum.
        if (!_quorum.HasQuorum)
        {
            return TurnInterval;
        }

        if (WatchdogFence.AnswerRebooted(_tracker.Current, _time.GetUtcNow()) is { Count: > 0 } answers)
        {
            await WriteAsync(leader, answers, ct);
        }

        await RecordMembersAsync(leader, since, ct);
        if (Deletions.Forget(_tracker.Current) is { Count: > 0 } forgotten)
        {
            await WriteAsync(leader, forgotten, ct);
        }

        var dispatched = _publisher.UnderWayKeys;
        var snapshot = _tracker.Current;
        _unfencer.Dispatch(snapshot, leader, ct);
        if (snapshot.FenceRequests.ContainsKey(_self.Node) && await TryHandOverAsync(snapshot, ct))
        {
            return TurnInterval;
        }

        var began = _time.GetTimestamp();
        var plan = _planner.PlanOf(snapshot);
        // No rest before the plan that follows a fencing: services are down until then.
        _planned = plan.Actions is [{ Kind: ActionKind.Fence, HeldBy: null }, ..]
            ? TimeSpan.Zero
            : _time.GetElapsedTime(began);
        await ForgetMovesAsync(plan, leader, ct);
        if (Restarts.Forget(snapshot, plan) is { Count: > 0 } restarted)
        {
            await WriteAsync(leader, restarted, ct);
        }

        _executor.Dispatch(plan, snapshot, dispatched, leader, ct);
        var wait = IsAnyoneDoubtful(snapshot) ? DoubtInterval : TurnInterval;
        var recheck = _planner.RecheckIn;
        return recheck < wait ? TimeSpan.FromTicks(Math.Max(recheck.Value.Ticks, TimeSpan.TicksPerMillisecond)) : wait;
    }

    /// <summary>
    /// Whether the rings miss a node that is not yet judged to be lost, because its core answered lately.
    /// </summary>
    private bool IsAnyoneDoubtful(ClusterSnapshot snapshot) => snapshot.Members.Any(member =>
        member.Value.State == MemberState.Online && member.Key != _self.Node &&
        _peers.Find(member.Key)?.Change.State == Microkernel.Driver.V1.PeerState.Silent);

    /// <summary>
    /// Somebody wants this node fenced, which takes another leader; answers whether there is one now.
    /// </summary>
    private async Task<bool> TryHandOverAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        try
        {
            await _executor.HandOverAsync(snapshot, ct);
            return true;
        }
        catch (RpcException e)
        {
            LogNotHandedOver(_logger, e.Status.Detail);
            return false;
        }
    }

    private IReadOnlyList<MemberChange> JudgeMembers(ClusterSnapshot snapshot, long since, CancellationToken ct)
    {
        _staleHeartbeats.Observe(snapshot);
        _silences.Follow(snapshot, ct);
        var input = new MembershipInput(
            snapshot, _self.Node, _time.GetUtcNow(),
            _peers.ListeningSince is { } listening ? _time.GetElapsedTime(listening) : null,
            _time.GetElapsedTime(since),
            node => _peers.Find(node)?.Change, _staleHeartbeats.Include,
            node => _peers.Find(node)?.CoreDetachedSince is { } detached ? _time.GetElapsedTime(detached) : null,
            _quorum.SinceAnswer, _fencing.IsUnderWay, _cores.Of)
        {
            Silence = node => _silences.Of(snapshot, node),
            CanVote = _quorum.CanLead,
        };
        return MembershipPolicy.Evaluate(input);
    }

    private async Task RecordMembersAsync(LeaderToken leader, long since, CancellationToken ct)
    {
        var snapshot = _tracker.Current;
        var changes = JudgeMembers(snapshot, since, ct);
        if (changes.Any(change => change.After.State == MemberState.Unclean))
        {
            // A leader that is cut off hears nobody. Its verdict would wait in the log, and be committed when the
            // network returns and it is no longer true. A read waits for a majority, and leaves nothing behind.
            await _writer.TryAsync([], [], ct);
            snapshot = _tracker.Current;
            changes = _quorum.IsLeader && _quorum.Term == leader.Term ? JudgeMembers(snapshot, since, ct) : [];
        }

        if (changes.Count == 0)
        {
            return;
        }

        var writes = new List<Etcdserverpb.RequestOp>();
        foreach (var change in changes)
        {
            writes.Add(StateWriter.Put(StateKeys.Member(change.Node), change.After));
            // What was tried against an earlier incarnation is no longer true of this one.
            if (change.After.State == MemberState.Online
                && snapshot.FenceResults.GetValueOrDefault(change.Node) is { Proof: null })
            {
                writes.Add(StateWriter.Delete(StateKeys.FenceResult(change.Node)));
            }
        }
        // A record that somebody else has changed meanwhile, as an operator who confirms a node off, is judged again.
        var unchanged = changes.Select(change => StateWriter.AtRevision(
            StateKeys.Member(change.Node), snapshot.MemberRevisions.GetValueOrDefault(change.Node)));
        if (await _writer.TryAsync([leader.Comparison, .. unchanged], writes, ct) is not { } revision)
        {
            return;
        }

        await _tracker.WaitForAsync(revision, ct);
        foreach (var change in changes)
        {
            if (change.After.State != change.Before.State || change.After.Incarnation != change.Before.Incarnation)
            {
                Tell(change);
            }
        }
    }

    private void Tell(MemberChange change)
    {
        switch (change.After.State)
        {
            case MemberState.Online:
                _events.Record(MembershipEvents.Joined(change.Node, change.After.Reason));
                break;
            case MemberState.Unclean:
                if (_peers.Find(change.Node)
                    is { Change.State: not Microkernel.Driver.V1.PeerState.Heard, HeardAt: { } last })
                {
                    _events.Record(MembershipEvents.Silent(change.Node, _time.GetElapsedTime(last)));
                }

                _events.Record(MembershipEvents.Lost(change.Node, change.After.Reason));
                break;
            case MemberState.Offline:
                _events.Record(MembershipEvents.Left(change.Node, change.After.Reason));
                break;
        }
    }

    private async Task ForgetMovesAsync(Plan plan, LeaderToken leader, CancellationToken ct)
    {
        if (plan.FulfilledMoves.Count == 0)
        {
            return;
        }

        await WriteAsync(
            leader, [.. plan.FulfilledMoves.Select(move => StateWriter.Delete(StateKeys.Move(move.Resource)))], ct);
        foreach (var move in plan.FulfilledMoves)
        {
            _events.Record(EventFactory.About("Resource", move.Resource, "MoveFulfilled", Severity.Info,
                $"the move of {move.Resource} is finished"));
        }
    }

    private async Task WriteAsync(
        LeaderToken leader, IReadOnlyList<Etcdserverpb.RequestOp> changes, CancellationToken ct)
    {
        var revision = await _writer.TryAsync([leader.Comparison], changes, ct)
            ?? throw new InvalidOperationException("another node has become leader");
        await _tracker.WaitForAsync(revision, ct);
    }
}
