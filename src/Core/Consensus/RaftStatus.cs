using Microkernel.Consensus.Protocol;

namespace Microkernel.Consensus;

/// <summary>What a member knows of itself and its cluster at one moment.</summary>
public sealed record RaftStatus
{
    /// <summary>This member's id.</summary>
    public ulong Id { get; init; }

    /// <summary>Its role.</summary>
    public RaftRole Role { get; init; }

    /// <summary>The latest term that it has seen.</summary>
    public ulong Term { get; init; }

    /// <summary>The leader of that term as far as known; 0 if unknown.</summary>
    public ulong LeaderId { get; init; }

    /// <summary>
    /// A majority stands behind the leader. On a leader: it has committed an entry of its term, and heard a majority
    /// within an election timeout. Else: it heard the leader within an election timeout.
    /// </summary>
    public bool HasQuorum { get; init; }

    /// <summary>The highest committed index known.</summary>
    public ulong CommitIndex { get; init; }

    /// <summary>The highest applied index.</summary>
    public ulong AppliedIndex { get; init; }

    /// <summary>The first index that is not compacted away.</summary>
    public ulong FirstIndex { get; init; }

    /// <summary>The last index in the log.</summary>
    public ulong LastIndex { get; init; }

    /// <summary>The last index of the newest snapshot; 0 if there is none.</summary>
    public ulong SnapshotIndex { get; init; }

    /// <summary>Bytes of the log's files.</summary>
    public long LogBytes { get; init; }

    /// <summary>Bytes of entries in memory, about.</summary>
    public long LogMemoryBytes { get; init; }

    /// <summary>The voters, ascending; in a joint configuration those of the new one.</summary>
    public IReadOnlyList<ulong> Voters { get; init; } = [];

    /// <summary>The voters of the old configuration while a membership change is in progress; else empty.</summary>
    public IReadOnlyList<ulong> OutgoingVoters { get; init; } = [];

    /// <summary>Members that get the log but do not vote, ascending.</summary>
    public IReadOnlyList<ulong> Learners { get; init; } = [];

    /// <summary>
    /// On a leader: the learners that it hears and that have all but the newest entries, so that they may become voters
    /// without being waited for.
    /// </summary>
    public IReadOnlyList<ulong> CaughtUpLearners { get; init; } = [];

    /// <summary>All members with their names and addresses, as of the log.</summary>
    public IReadOnlyList<RaftPeer> Members { get; init; } = [];

    /// <summary>The disk does not answer: the member does not lead.</summary>
    public bool IsDiskStalled { get; init; }

    /// <summary>
    /// Silence after which this member takes the leader, or a majority, for lost: the configured one while all is calm.
    /// </summary>
    public TimeSpan ElectionTimeout { get; init; }

    /// <summary>
    /// The member was in a working quorum with the present voters since it started, so it may continue alone once the
    /// other of two voters is proven to be off.
    /// </summary>
    public bool MayTakeOver { get; init; }

    /// <summary>Gets the first term after the last recovery that may have dropped entries; 0 for none.</summary>
    public ulong RecoveredTerm { get; init; }

    /// <summary>
    /// Rises whenever the member takes entries from a leader or learns of a commit. Whatever two voters commit was
    /// proposed before it last rose.
    /// </summary>
    public ulong Exchanges { get; init; }

    /// <summary>
    /// It is the only voter and does not lead: its host was off, and another member, which may have been recovered
    /// meanwhile, has not answered.
    /// </summary>
    public bool IsWaitingForOthers { get; init; }

    /// <summary>The learners that may become voters, ascending.</summary>
    public IEnumerable<ulong> EligibleLearners =>
        Learners.Where(id => !Members.Any(member => member.Id == id && member.NeverVotes));

    /// <summary>This member leads and a majority stands behind it.</summary>
    public bool IsQuorateLeader => Role == RaftRole.Leader && HasQuorum;
}
