using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Protocol;

/// <summary>The member as a voter (Raft paper, figure 2, "RequestVote RPC").</summary>
internal sealed partial class RaftNode
{
    /// <summary>
    /// A member that has a leader ignores candidates and their terms (Ongaro's thesis, section 4.2.3), unless that
    /// leader has sent them.
    /// </summary>
    private bool IsBoundToLeader => IsLeader || HearsLeader;

    /// <summary>
    /// Votes whether or not it knows the candidate, or itself, as a voter: its own membership may be behind (section
    /// 4.1).
    /// </summary>
    private void ConsiderCandidate(ulong candidate, ulong term, VoteRequest request)
    {
        if (IsBoundToLeader && !request.Transfer)
        {
            return;
        }

        var isUpToDate = Position.From(request.Last).IsAtLeastAsUpToDateAs(_log.Last);
        _options.Defects.Plant(PlantedDefects.VoteForOutdatedLog, ref isUpToDate, true);
        if (request.PreVote)
        {
            // Section 9.6: the answer binds nobody, so nothing changes here.
            Queue(_messages, candidate, VoteAnswer(request, isUpToDate), isUpToDate ? term : _term);
            return;
        }

        CatchUpWithTerm(term);
        var isFree = _votedFor == 0 || _votedFor == candidate;
        _options.Defects.Plant(PlantedDefects.VoteTwice, ref isFree, true);
        var votes = isFree && isUpToDate;
        if (votes)
        {
            _votedFor = candidate;
            RestartElectionTimer();
            if (Role == RaftRole.PreCandidate)
            {
                StepDown();
            }
        }

        SendAfterWrite(candidate, VoteAnswer(request, votes));
    }

    private Message VoteAnswer(VoteRequest request, bool granted) => new()
    {
        VoteResult =
            new VoteResult { PreVote = request.PreVote, Granted = granted, Committed = PlaceOf(_log.Committed) },
    };
}
