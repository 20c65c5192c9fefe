using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Protocol;

/// <summary>
/// Where messages come in, and the rules about terms that hold for all of them (Raft paper, section 5.1).
/// </summary>
internal sealed partial class RaftNode
{
    /// <summary>Takes in one message from another member.</summary>
    public void Step(Message message)
    {
        if (message.To != Id || message.From == Id || !AdmitEpoch(message))
        {
            return;
        }

        // A request for a pre-vote names the term after the sender's.
        var isStale = message.VoteRequest is { PreVote: true } ? message.Term <= _term : message.Term < _term;
        _options.Defects.Plant(PlantedDefects.AcceptOldTerms, ref isStale, false);
        if (isStale)
        {
            ReportTerm(message);
        }
        else if (message.VoteRequest is { } request)
        {
            ConsiderCandidate(message.From, message.Term, request);
        }
        else
        {
            // A granted pre-vote repeats the term that was asked about, which nobody is in yet.
            if (message.VoteResult is not { PreVote: true, Granted: true })
            {
                CatchUpWithTerm(message.Term);
            }

            Route(message);
        }
    }

    private void Route(Message message)
    {
        var from = message.From;
        switch (message.BodyCase)
        {
            case Message.BodyOneofCase.AppendRequest when Follow(from):
                AcceptEntries(message.AppendRequest);
                break;
            case Message.BodyOneofCase.HeartbeatRequest when Follow(from):
                AcceptHeartbeat(message.HeartbeatRequest);
                break;
            case Message.BodyOneofCase.InstallSnapshot when Follow(from):
                AcceptSnapshot(message.InstallSnapshot.Snapshot);
                break;
            case Message.BodyOneofCase.AppendResult when FindPeer(from) is { } peer:
                NoteAppendResult(peer, message.AppendResult);
                break;
            case Message.BodyOneofCase.HeartbeatResult when FindPeer(from) is { } peer:
                NoteHeartbeatResult(peer, message.HeartbeatResult);
                break;
            case Message.BodyOneofCase.VoteResult:
                NoteVote(from, message.Term, message.VoteResult);
                break;
            case Message.BodyOneofCase.ProposalRequest:
                HandleProposalRequest(from, message.ProposalRequest);
                NoteAwaited(from);
                break;
            case Message.BodyOneofCase.ProposalResult:
                HandleProposalResult(message.ProposalResult);
                break;
            case Message.BodyOneofCase.ReadIndexRequest:
                HandleReadRequest(from, message.ReadIndexRequest.RequestId);
                NoteAwaited(from);
                break;
            case Message.BodyOneofCase.ReadIndexResult:
                HandleReadResult(message.ReadIndexResult);
                break;
            case Message.BodyOneofCase.TransferRequest when IsLeader:
                TransferLeadership(message.TransferRequest.TargetId);
                break;
            case Message.BodyOneofCase.TimeoutNow when !IsLeader:
                _isSuccessor = true;
                ContinueElection();
                break;
        }
    }

    /// <summary>Refuses a request of an earlier term, which tells its sender the present one.</summary>
    private void ReportTerm(Message stale)
    {
        switch (stale.BodyCase)
        {
            case Message.BodyOneofCase.VoteRequest:
                Send(stale.From, VoteAnswer(stale.VoteRequest, granted: false));
                break;
            case Message.BodyOneofCase.AppendRequest:
            case Message.BodyOneofCase.HeartbeatRequest:
            case Message.BodyOneofCase.InstallSnapshot:
                // The sender may lead the present term by the time this arrives: it must say nothing about the log.
                Send(stale.From, new Message { HeartbeatResult = new HeartbeatResult() });
                break;
            case Message.BodyOneofCase.ReadIndexRequest:
                RefuseRead(stale.From, stale.ReadIndexRequest.RequestId);
                break;
        }
    }

    private void CatchUpWithTerm(ulong term)
    {
        if (term > _term)
        {
            StepDown();
            (_term, _votedFor) = (term, 0);
        }
    }

    /// <summary>Neither leads nor stands any more, and knows no leader.</summary>
    private void StepDown()
    {
        if (IsLeader)
        {
            EndLeadership();
            RestartElectionTimer();
        }

        (LeaderId, _ballot, _isSuccessor) = (0, null, false);
    }
}
