using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Protocol;

/// <summary>
/// A term as leader: how it begins and ends, and what is committed in it (Raft paper, figure 2, "Leaders").
/// </summary>
internal sealed partial class RaftNode
{
    /// <summary>All other members, by id; empty unless this member leads.</summary>
    private readonly List<Peer> _peers = [];
    private long _uncommittedBytes;

    private bool IsLeader => LeaderId == Id;

    /// <summary>
    /// Before that a leader does not know how far its predecessors have committed (Raft paper, section 8).
    /// </summary>
    private bool HasCommittedInTerm => _log.TermAt(_log.Committed) == _term;

    /// <summary>On a leader: tells whether a majority has answered within an election timeout.</summary>
    public bool HearsQuorum() => _membership.IsQuorum(_isHeard);

    private bool IsHeard(ulong id) => id == Id || (FindPeer(id) is { } peer && _now - peer.DueTick < ElectionTicks);

    private Peer? FindPeer(ulong id)
    {
        foreach (var peer in _peers)
        {
            if (peer.Id == id)
            {
                return peer;
            }
        }

        return null;
    }

    private void BeginLeadership(Takeover? takeover)
    {
        (LeaderId, _ballot) = (Id, null);
        (_quorumHeardTick, _heartbeatDueTick) = (_now, _now + _options.HeartbeatTicks);
        _uncommittedBytes = BytesBetween(_log.Committed, _log.LastIndex);
        _lastConfigurationIndex = _log.LastIndex;
        while (_lastConfigurationIndex > _applyingIndex && _log[_lastConfigurationIndex].Configuration is null)
        {
            _lastConfigurationIndex--;
        }

        UpdatePeers();
        if (takeover is null)
        {
            // Earlier entries are committed only together with one of this term.
            AppendAsLeader(new Entry());
            FinishJointConfiguration();
        }
        else
        {
            AppendTakeover(takeover);
        }
    }

    private void EndLeadership()
    {
        FailReads();
        _peers.Clear();
        _seenProposals.Clear();
        _transferTarget = 0;
    }

    private void UpdatePeers()
    {
        var peers = _membership.All.Where(id => id != Id).Order()
            .Select(id => FindPeer(id)
                ?? new Peer(id, new ReplicationProgress(_options, _log.LastIndex, _now)) { HeardTick = _now })
            .ToList();
        _peers.Clear();
        _peers.AddRange(peers);
        _peers.ForEach(ReviewPause);
        AssignTurns();
    }

    /// <summary>A leader that cannot commit makes way for one that can (Ongaro's thesis, section 6.2).</summary>
    private void ReviewLeadership()
    {
        var hearsQuorum = HearsQuorum();
        _options.Defects.Plant(PlantedDefects.NoCheckQuorum, ref hearsQuorum, true);
        if (!hearsQuorum)
        {
            StepDown();
        }
        else if (IsWriteStalled)
        {
            Resign();
        }
        else
        {
            TickTransfer();
        }
    }

    private void AppendAsLeader(Entry entry)
    {
        (entry.Index, entry.Term) = (_log.LastIndex + 1, _term);
        _log.Append(entry);
        _uncommittedBytes += RaftLog.SizeOf(entry);
    }

    /// <summary>
    /// The leader writes while it sends, and counts like any other member (Ongaro's thesis, section 10.2.1).
    /// </summary>
    private ulong DurableAt(ulong id)
    {
        var own = _stable;
        _options.Defects.Plant(PlantedDefects.CountOwnWriteEarly, ref own, _log.LastIndex);
        return id == Id ? own : FindPeer(id)?.Progress.MatchIndex ?? 0;
    }

    /// <summary>
    /// Commits what a majority has on disk, if that ends with an entry of this term (Raft paper, section 5.4.2).
    /// </summary>
    private void CommitWhatMajorityHas()
    {
        var index = _membership.AgreedValue(_durableAt);
        _options.Defects.Plant(PlantedDefects.IgnoreOutgoingVoters, ref index, _membership.NewVotersValue(_durableAt));
        var isOfThisTerm = _log.TermAt(index) == _term;
        _options.Defects.Plant(PlantedDefects.CommitEarlierTerm, ref isOfThisTerm, true);
        if (index <= _log.Committed || !isOfThisTerm)
        {
            return;
        }

        _uncommittedBytes -= BytesBetween(_log.Committed, index);
        _log.CommitTo(index);

        // The term began after this member's start, so the answers that made the majority are no older.
        _hasMetPeer = true;
        AnswerDelayedReads();
    }

    private long BytesBetween(ulong after, ulong through)
    {
        var bytes = 0L;
        for (var index = after + 1; index <= through; index++)
        {
            bytes += RaftLog.SizeOf(_log[index]);
        }

        return bytes;
    }
}
