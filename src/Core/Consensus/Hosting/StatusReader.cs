using Microkernel.Consensus.Protocol;

namespace Microkernel.Consensus.Hosting;

/// <summary>Builds a member's status from its state machine. Pure, except that it remembers its last result.</summary>
internal sealed class StatusReader(ulong id, TimeSpan tickInterval)
{
    private Membership? _membership;
    private long _learnersTick;
    private RaftStatus _current = new() { Id = id };

    /// <summary>The status as it was read last; from any thread.</summary>
    public RaftStatus Current => Volatile.Read(ref _current);

    /// <summary>Reads the state machine; answers whether something changed that matters to listeners.</summary>
    public bool Read(RaftNode node)
    {
        var old = _current;
        var sameMembership = ReferenceEquals(_membership, node.Membership);
        var isQuorate = node.HasQuorum;

        // Each answer of each learner is a round: they are gone through once a tick.
        var mayLearnersDiffer = !sameMembership || old.Role != node.Role
            || (node.Role == RaftRole.Leader && node.Now != _learnersTick && old.Learners.Count > 0);
        if (!mayLearnersDiffer && IsSame(old, node, isQuorate))
        {
            return false;
        }

        var now = old with
        {
            Role = node.Role,
            Term = node.Term,
            LeaderId = node.LeaderId,
            HasQuorum = isQuorate,
            CommitIndex = node.Log.Committed,
            FirstIndex = node.Log.FirstIndex,
            LastIndex = node.Log.LastIndex,
            LogMemoryBytes = node.Log.CachedBytes,
            SnapshotIndex = node.Snapshot?.Position.Index ?? 0,
            IsDiskStalled = node.IsWriteStalled,
            ElectionTimeout = node.ElectionTicks * tickInterval,
            MayTakeOver = node.HasMetPeer,
            Exchanges = node.Exchanges,
            IsWaitingForOthers = node.IsWaitingForOthers,
        };
        if (!sameMembership)
        {
            _membership = node.Membership;
            now = WithMembership(now, node.Membership);
        }

        var caughtUp = mayLearnersDiffer ? [.. node.CaughtUpLearners] : old.CaughtUpLearners;
        _learnersTick = mayLearnersDiffer ? node.Now : _learnersTick;
        var sameLearners = caughtUp.SequenceEqual(old.CaughtUpLearners);
        now = sameLearners ? now : now with { CaughtUpLearners = caughtUp };
        Volatile.Write(ref _current, now);
        return !sameMembership || !sameLearners || old.MayTakeOver != now.MayTakeOver
            || (old.Role, old.Term, old.LeaderId, old.HasQuorum, old.IsDiskStalled)
            != (now.Role, now.Term, now.LeaderId, now.HasQuorum, now.IsDiskStalled);
    }

    /// <summary>Most rounds change nothing of it.</summary>
    private bool IsSame(RaftStatus status, RaftNode node, bool isQuorate) =>
        status.CommitIndex == node.Log.Committed && status.LastIndex == node.Log.LastIndex
        && status.FirstIndex == node.Log.FirstIndex && status.LogMemoryBytes == node.Log.CachedBytes
        && status.SnapshotIndex == (node.Snapshot?.Position.Index ?? 0)
        && status.Role == node.Role && status.Term == node.Term && status.LeaderId == node.LeaderId
        && status.HasQuorum == isQuorate && status.IsDiskStalled == node.IsWriteStalled
        && status.ElectionTimeout == node.ElectionTicks * tickInterval && status.MayTakeOver == node.HasMetPeer
        && status.Exchanges == node.Exchanges;

    private static RaftStatus WithMembership(RaftStatus status, Membership membership)
    {
        var configuration = membership.Configuration;
        return status with
        {
            Voters = [.. configuration.Voters],
            OutgoingVoters = [.. configuration.OutgoingVoters],
            Learners = [.. configuration.Learners],
            RecoveredTerm = configuration.Recoveries.LastOrDefault(recovery => !recovery.Complete)?.Term ?? 0,
            Members = [.. configuration.Members.Select(
                member => new RaftPeer(member.Id, member.Name, [.. member.Addresses], member.Witness)
                {
                    StorageId = member.StorageId,
                    NeverVotes = member.NeverVotes,
                })],
        };
    }
}
