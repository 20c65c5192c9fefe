using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Protocol;

/// <summary>
/// The member as a candidate (Raft paper, section 5.2). It raises its term only after a majority has said that it would
/// vote for it (pre-vote: Ongaro's thesis, section 9.6).
/// </summary>
internal sealed partial class RaftNode
{
    private Ballot? _ballot;
    private long _timerStartedTick;
    private int _timerDrawnTicks;

    /// <summary>
    /// Set while there is reason to think that nobody leads: who did, or 0 after this member's start.
    /// </summary>
    private ulong? _missingLeader;

    /// <summary>The leader has told this member to stand at once.</summary>
    private bool _isSuccessor;

    /// <summary>
    /// A member that has two changes of the voters in its log knows that the first is committed. Once it has applied
    /// that, its majorities overlap with those of any configuration that can be in force.
    /// </summary>
    private bool IsMembershipBehind => _log.HasConfigurationChange(_applyingIndex + 1, _log.Committed);

    private bool MayStand => _membership.IsVoter(Id) && !IsMembershipBehind && !IsWriteStalled;

    private int TimeoutTicks
    {
        get
        {
            var isWitness = _membership.IsWitness(Id);
            if (_missingLeader is { } missing)
            {
                // All notice it at the same moment: they take turns by id, witnesses last.
                var before = _membership.Configuration.Voters.Count(id => id != missing && (isWitness || id < Id));
                return Math.Min(1 + before, _timerDrawnTicks);
            }

            var awaitsVotes = LeaderId == 0 && _votedFor != 0;
            return _timerDrawnTicks + ExtraTicks + (isWitness ? _options.ElectionTicks : 0)
                + (awaitsVotes ? VoteTicks : 0);
        }
    }

    /// <summary>After a start: asks for pre-votes within a few ticks, which disturbs no leader that there is.</summary>
    public void SeekLeader() => _missingLeader = 0;

    /// <summary>
    /// Notes that a member's process has most likely ended; if it led, no election timeout is waited for.
    /// </summary>
    public void ReportDisconnected(ulong id)
    {
        if (id == LeaderId && !IsLeader)
        {
            (LeaderId, _missingLeader, _timerStartedTick) = (0, id, _now);
        }
    }

    /// <summary>
    /// Notes that something else, such as the heartbeat rings, misses the leader. If this member has missed it for
    /// most of a timeout too, the voters stand in turn instead of waiting for a random time.
    /// </summary>
    public void ReportSilent(ulong id)
    {
        var canElectAnother = _membership.Configuration.Voters.Count > 2 && _membership.IsVoter(Id);
        if (canElectAnother && LeaderSilenceTicks >= ElectionTicks - UsualSilenceTicks)
        {
            ReportDisconnected(id);
        }
    }

    private void RestartElectionTimer() => (_timerStartedTick, _timerDrawnTicks, _missingLeader) =
        (_now, _random.Next(_options.ElectionTicks, 2 * _options.ElectionTicks), null);

    private void WatchElectionTimer()
    {
        var started = LeaderId == 0 ? _timerStartedTick : Math.Max(_timerStartedTick, _leaderPauseEndsTick);
        if (_now - started >= TimeoutTicks)
        {
            LeaderId = 0;
            if (IsWaitingForOthers)
            {
                AskOthers();
            }
            else if (MayStand)
            {
                AskForPreVotes();
            }
        }
        else if (_ballot is { } ballot && _now - ballot.AskedTick >= UsualSilenceTicks)
        {
            // Voters that still heard the old leader did not answer.
            Canvass(ballot);
        }
    }

    private void AskForPreVotes()
    {
        var ballot = new Ballot(_term + 1, new VoteRequest { PreVote = true, Last = _log.Last.ToMessage() });
        ballot.Grant(Id);
        Open(ballot);
        ContinueElection();
    }

    /// <summary>Begins the next term with a vote for itself, which counts once it is durable.</summary>
    private void Stand(bool isTransfer, Takeover? takeover = null)
    {
        CatchUpWithTerm(_term + 1);
        _votedFor = Id;
        Open(new Ballot(
            _term, new VoteRequest { Last = _log.Last.ToMessage(), Transfer = isTransfer })
        { Takeover = takeover });
    }

    private void Open(Ballot ballot)
    {
        _ballot = ballot;
        RestartElectionTimer();
        Canvass(ballot);
    }

    /// <summary>Asks the voters whose vote is missing.</summary>
    private void Canvass(Ballot ballot)
    {
        ballot.AskedTick = _now;
        if (ballot.Takeover is not null)
        {
            return;
        }

        // A vote is given for a term and a log: neither may be lost in a crash after it was asked for.
        var queue = ballot.Request.PreVote ? _messages : _messagesAfterWrite;
        foreach (var id in _membership.All.Where(id => id != Id && _membership.IsVoter(id) && !ballot.HasVoteOf(id))
            .Order())
        {
            Queue(queue, id, new Message { VoteRequest = ballot.Request }, ballot.Term);
        }
    }

    private void NoteVote(ulong voter, ulong term, VoteResult result)
    {
        var committed = Position.From(result.Committed);
        if (!IsLeader && _log.TermAt(committed.Index) == committed.Term)
        {
            _log.CommitTo(committed.Index);
        }

        if (result.Granted && _ballot is { } ballot && (ballot.Term, ballot.Request.PreVote) == (term, result.PreVote))
        {
            ballot.Grant(voter);
            ContinueElection();
        }
    }

    private void NoteDurableTerm(ulong term)
    {
        if (_ballot is { Request.PreVote: false } ballot && ballot.Term == term)
        {
            ballot.Grant(Id);
            ContinueElection();
        }
    }

    /// <summary>
    /// Takes the next step towards leading, if there is one; a committed change of the voters is awaited first.
    /// </summary>
    private void ContinueElection()
    {
        if (IsMembershipBehind)
        {
            return;
        }

        if (_isSuccessor)
        {
            _isSuccessor = false;
            if (MayStand)
            {
                Stand(isTransfer: true);
            }
        }
        else if (_ballot is { } ballot && ballot.IsWon(Id, _membership))
        {
            if (ballot.Request.PreVote)
            {
                Stand(isTransfer: false);
            }
            else
            {
                BeginLeadership(ballot.Takeover);
            }
        }
    }
}
