using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Protocol;

/// <summary>
/// Raft as a pure state machine: messages, ticks and completions come in, a <see cref="Ready"/> comes out. It does no
/// I/O, reads no clock, starts no thread, and its randomness comes from the caller. Not thread-safe.
/// </summary>
internal sealed partial class RaftNode
{
    private readonly RaftNodeOptions _options;
    private readonly Random _random;
    private readonly RaftLog _log;

    // Asked in each round: made once.
    private readonly Func<ulong, bool> _isHeard;
    private readonly Func<ulong, ulong> _durableAt;
    private readonly Func<ulong, ulong> _heardAt;

    private HardState _writtenHardState;
    private SnapshotMetadata? _snapshot;
    private Membership _applied;
    private Membership _membership;
    private ulong _term;
    private ulong _votedFor;
    private ulong _stable;
    private ulong _applyingIndex;
    private long _now;

    /// <summary>Creates the state machine from what the disk holds.</summary>
    /// <exception cref="RaftInvariantException">The parts do not fit each other.</exception>
    public RaftNode(RaftNodeOptions options, RestoredState restored, Random random)
    {
        _options = options;
        _random = random;
        (_isHeard, _durableAt, _heardAt) = (IsHeard, DurableAt, HeardAt);
        _silences = new MaxLatencyWindow(MemoryTimeouts * options.ElectionTicks);
        _writes = new MaxLatencyWindow(MemoryTimeouts * options.ElectionTicks);
        _firstRequestId = (ulong)random.NextInt64();
        _snapshot = restored.Snapshot;
        var start = Position.From(_snapshot?.Position);
        _log = new RaftLog(start, restored.Entries);
        _term = Math.Max(restored.HardState.Term, _log.Last.Term);
        _votedFor = _term == restored.HardState.Term ? restored.HardState.VotedFor : 0;
        _log.CommitTo(Math.Max(restored.HardState.Commit, start.Index));
        _writtenHardState = restored.HardState;
        _awaited = restored.HardState.Awaited;
        _applied = _snapshot is null ? Membership.Empty : new Membership(_snapshot.Configuration);
        _membership = _applied;
        _stable = _log.LastIndex;
        _nextToWrite = _log.LastIndex + 1;
        _applyingIndex = start.Index;
        _earlierMeeting = options.Meeting?.Index <= _log.LastIndex ? options.Meeting : null;
        AdoptTakeovers();
        RestartElectionTimer();
    }

    public ulong Id => _options.Id;

    public ulong Term => _term;

    public RaftRole Role => IsLeader ? RaftRole.Leader
        : _ballot is null ? RaftRole.Follower
        : _ballot.Request.PreVote ? RaftRole.PreCandidate
        : RaftRole.Candidate;

    /// <summary>The leader of the term as far as known; 0 if unknown.</summary>
    public ulong LeaderId { get; private set; }

    public Membership Membership => _membership;

    public RaftLog Log => _log;

    /// <summary>The highest index whose write is durable.</summary>
    public ulong Stable => _stable;

    /// <summary>The highest index that was handed out to be applied.</summary>
    public ulong ApplyingIndex => _applyingIndex;

    public long Now => _now;

    /// <summary>
    /// Tells whether a majority stands behind the leader: a leader hears one, a follower hears the leader.
    /// </summary>
    public bool HasQuorum => IsLeader ? HasCommittedInTerm && HearsQuorum() : HearsLeader;

    /// <summary>Lets one tick pass.</summary>
    public void Tick()
    {
        _now++;
        if (IsLeader)
        {
            ReviewLeadership();
        }
        else
        {
            WatchElectionTimer();
            SeekMeeting();
        }
    }

    private LogPosition PlaceOf(ulong index) => new() { Index = index, Term = _log.TermAt(index)!.Value };
}
