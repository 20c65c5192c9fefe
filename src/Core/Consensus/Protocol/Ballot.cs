using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Protocol;

/// <summary>One attempt of this member to be elected, or to learn whether it would be.</summary>
/// <param name="term">The term that it wants to lead.</param>
/// <param name="request">What it asks the voters.</param>
internal sealed class Ballot(ulong term, VoteRequest request)
{
    private readonly HashSet<ulong> _granted = [];

    public ulong Term { get; } = term;

    public VoteRequest Request { get; } = request;

    /// <summary>Set when the other of two voters is proven to be off: nobody is asked, and the own vote wins.</summary>
    public Takeover? Takeover { get; init; }

    /// <summary>When the voters were last asked.</summary>
    public long AskedTick { get; set; }

    public void Grant(ulong voter) => _granted.Add(voter);

    public bool HasVoteOf(ulong voter) => _granted.Contains(voter);

    public bool IsWon(ulong candidate, Membership membership) =>
        HasVoteOf(candidate) && (Takeover is not null || membership.IsQuorum(HasVoteOf));
}
