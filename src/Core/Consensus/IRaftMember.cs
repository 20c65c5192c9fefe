namespace Microkernel.Consensus;

/// <summary>One member of a replicated state machine, as its users see it.</summary>
public interface IRaftMember
{
    /// <summary>
    /// Raised when leader, term, role, quorum or membership changed; one at a time, in order, not on a thread that
    /// consensus waits for.
    /// </summary>
    event Action<RaftStatus>? StatusChanged;

    /// <summary>What the member knows now; costs nothing to read.</summary>
    RaftStatus Status { get; }

    /// <summary>
    /// Proposes a command, on any member; completes with the state machine's result when it is applied on this one.
    /// </summary>
    /// <exception cref="RaftUnavailableException">There was no leader in time; surely not applied.</exception>
    /// <exception cref="ProposalOutcomeUnknownException">It may have been applied, or may still be.</exception>
    /// <exception cref="OperationCanceledException">The caller gave up; it may have been applied.</exception>
    Task<object?> ProposeAsync(ReadOnlyMemory<byte> command, CancellationToken ct);

    /// <summary>
    /// Returns a point to read at: when the call completes, this member has applied everything that was acknowledged
    /// anywhere before the call.
    /// </summary>
    /// <exception cref="RaftUnavailableException">There was no leader with a majority in time.</exception>
    Task<ulong> ReadIndexAsync(CancellationToken ct);

    /// <summary>
    /// Changes the membership, on the leader; completes when the change is begun and surely will be finished.
    /// </summary>
    /// <exception cref="InvalidMembershipChangeException">The change does not fit the membership.</exception>
    /// <exception cref="RaftUnavailableException">This member does not lead; nothing was changed.</exception>
    /// <exception cref="ProposalOutcomeUnknownException">The change may have been made.</exception>
    Task ChangeMembershipAsync(MembershipChange change, CancellationToken ct);

    /// <summary>Says that the heartbeat rings miss a member, which speeds up the election if it leads.</summary>
    void ReportSilent(ulong memberId);

    /// <summary>Asks the leader to hand over to a voter; completes when that one leads.</summary>
    /// <exception cref="RaftUnavailableException">The target did not become leader in time.</exception>
    Task TransferLeadershipAsync(ulong targetId, CancellationToken ct);

    /// <summary>
    /// Continues as the only voter because the other of two is proven to be off; completes when this member leads
    /// alone. An operator's confirmation is taken of a member that has not met the other, or has no vote: it begins an
    /// epoch, and what the other committed alone is dropped. An arbiter's proof stands in for the meeting, and drops
    /// nothing.
    /// </summary>
    /// <exception cref="InvalidMembershipChangeException">
    /// There is no proof, this member has not met the other since it started, or they are not the only two voters.
    /// </exception>
    /// <exception cref="RaftUnavailableException">The takeover was begun but not finished in time.</exception>
    Task TakeOverAsync(ulong fencedId, Raft.V1.FenceProof proof, CancellationToken ct);
}
