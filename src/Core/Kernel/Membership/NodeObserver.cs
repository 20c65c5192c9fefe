using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.HostHealth;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Kernel.Throttling;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// Gathers the <see cref="NodeEvidence"/>, and counts the grace periods while this node may fence: as the leader of a
/// quorum, or as one of two that has lost the other (ADR 0048).
/// </summary>
internal sealed class NodeObserver(
    IQuorum quorum, PeerTable peers, CoreHealthMonitor cores, SilenceChecker silences, FencingCoordinator fencing,
    PowerInquiry power, NearMisses nearMisses, KernelContext context, NodeIdentity self, EventRecorder events,
    TimeProvider time) : Controller, IReportSource
{
    /// <summary>No event says that a core has stopped answering.</summary>
    private static readonly TimeSpan MissedInterval = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan GraceInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan AskInterval = TimeSpan.FromSeconds(1);

    private readonly StaleHeartbeatFilter _staleHeartbeats = new(peers, time);
    private readonly Dictionary<string, Suspicion> _suspicions = [];
    private List<(string Node, bool IsSuspect)> _silent = [];
    private ulong? _countedIn;

    /// <summary>A node has fallen silent, is back, or its grace period has ended.</summary>
    public event Action? Changed;

    /// <summary>The term in which this node may fence, or 0 for one of two; null where it may not.</summary>
    private ulong? Authority => quorum.HasQuorum
        ? quorum.IsLeader ? quorum.Term : null
        : quorum.Pair is null ? null : 0;

    public void AddTo(NodeReport report)
    {
        foreach (var (node, suspicion) in _suspicions.Where(_ => quorum.HasQuorum))
        {
            report.Suspects[node] = suspicion.Since.ToTimestamp();
        }
    }

    public List<NodeEvidence> All(ClusterSnapshot snapshot)
    {
        _staleHeartbeats.Observe(snapshot);
        return [.. snapshot.OfKind(V1.Object.SpecOneofCase.Node).Select(node => Of(snapshot, node.Metadata.Name))];
    }

    public NodeEvidence Of(ClusterSnapshot snapshot, string node)
    {
        var peer = peers.Find(node);
        var suspicion = _suspicions.GetValueOrDefault(node);
        return new NodeEvidence(snapshot, node)
        {
            Listening = Since(peers.ListeningSince),
            Peer = peer?.Change,
            HasStaleHeartbeat = _staleHeartbeats.Include(node),
            CoreDetached = Since(peer?.CoreDetachedSince),
            SinceAnswer = quorum.SinceAnswer(node),
            Core = cores.Of(node),
            Inquiry = silences.Of(snapshot, node),
            SuspectFor = suspicion is not null && _countedIn == Authority ? suspicion.Waited.Read() : TimeSpan.Zero,
            IsSeenOff = suspicion is { IsSeenOff: true },
            IsBeingFenced = fencing.IsUnderWay(node),
            CanVote = quorum.CanLead(node),
        };
    }

    public override void Watch(Triggers on)
    {
        on.Quorum().Change(now => (now.Members, now.Objects));
        peers.Changed += Wake;
        silences.Changed += Wake;
    }

    public override Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        silences.Follow(snapshot, ct);
        var leader = quorum.Leader;
        if (peers.Find(leader)?.Change.State == PeerState.Silent)
        {
            quorum.ReportSilent(leader);
        }

        var authority = Authority;
        if (_countedIn != authority)
        {
            // The silence may have been this node's own.
            _countedIn = authority;
            foreach (var suspicion in _suspicions.Values)
            {
                suspicion.Waited.Restart();
            }
        }

        var missed = authority is null ? [] : All(snapshot).FindAll(node => node.Node != self.Node
            && node is { Member.State: MemberState.Online, Listening: not null } && (!node.IsHeard || node.Peer!.Deaf));
        var silent = missed.FindAll(node => node.IsSilent);
        foreach (var node in _suspicions.Keys.Except(silent.Select(node => node.Node)).ToList())
        {
            End(Of(snapshot, node));
        }

        foreach (var node in silent.Where(node => node.Phase == NodePhase.Suspect))
        {
            Suspect(node, ct);
        }

        nearMisses.RecordThoseHeard();
        var before = _silent;
        _silent = silent.ConvertAll(node => (node.Node, node.IsSuspect));
        if (!before.SequenceEqual(_silent))
        {
            Changed?.Invoke();
        }

        var isImminent = missed.Exists(node => node is { IsSilent: false, Peer.State: PeerState.Silent });
        return Task.FromResult<TimeSpan?>(isImminent ? MissedInterval : missed.Count > 0 ? GraceInterval : null);
    }

    private void Suspect(NodeEvidence node, CancellationToken ct)
    {
        if (!_suspicions.TryGetValue(node.Node, out var suspicion))
        {
            suspicion = new Suspicion(time.GetUtcNow(), new PauseAwareStopwatch(time, AskInterval / 2))
            {
                LastSignAt = time.Uptime() - new[] { Since(peers.Find(node.Node)?.HeardAt), node.SinceAnswer }.Min(),
                CoreEpoch = node.Report?.CoreEpoch ?? 0,
            };
            _suspicions[node.Node] = suspicion;
            power.Forget(node.Node);
            events.Record(MembershipEvents.Suspect(node.Node, node.Snapshot.Cluster.GracePeriod));
        }

        if (suspicion.Question.IsCompleted)
        {
            suspicion.Question = AskAsync(node, suspicion, ct);
            context.Spawn(suspicion.Question);
        }
    }

    /// <summary>A device does one thing at a time, so the question must end before the fencing is due.</summary>
    private async Task AskAsync(NodeEvidence node, Suspicion suspicion, CancellationToken ct)
    {
        var left = node.Snapshot.Cluster.GracePeriod - node.SuspectFor;
        // An agent that is killed leaves its session open, and some BMCs have only four.
        if (left < 2 * suspicion.QuestionTook)
        {
            return;
        }

        var began = time.GetTimestamp();
        suspicion.IsSeenOff = await power.IsOffAsync(node.Snapshot, node.Node, left, ct);
        suspicion.QuestionTook = time.GetElapsedTime(began);
        Wake();
        await Task.Delay(AskInterval, time, ct);
    }

    private void End(NodeEvidence node)
    {
        _suspicions.Remove(node.Node, out var suspicion);
        if (!node.IsSilent)
        {
            power.Forget(node.Node);
        }

        if (node is { Phase: NodePhase.Online, IsSilent: false, IsSeenOff: false, Listening: not null }
            && time.Uptime() - suspicion!.LastSignAt is { } silence)
        {
            nearMisses.Answered(node.Node, silence, suspicion.CoreEpoch);
        }
    }

    private TimeSpan? Since(long? timestamp) => timestamp is { } at ? time.GetElapsedTime(at) : null;

    private sealed record Suspicion(DateTimeOffset Since, PauseAwareStopwatch Waited)
    {
        /// <summary>This host's uptime at the node's last heartbeat or answer.</summary>
        public TimeSpan? LastSignAt { get; init; }

        public ulong CoreEpoch { get; init; }

        public Task Question { get; set; } = Task.CompletedTask;

        public TimeSpan QuestionTook { get; set; }

        public bool IsSeenOff { get; set; }
    }
}
