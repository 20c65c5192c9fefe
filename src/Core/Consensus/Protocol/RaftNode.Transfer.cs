using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Protocol;

/// <summary>Handing over leadership (Ongaro's thesis, section 3.10).</summary>
internal sealed partial class RaftNode
{
    private ulong _transferTarget;
    private long _transferStartedTick;

    /// <summary>Hands leadership to a voter, or asks the leader to; false when that is not possible now.</summary>
    public bool TransferLeadership(ulong target)
    {
        if (Role != RaftRole.Leader)
        {
            if (LeaderId == 0)
            {
                return false;
            }

            Send(LeaderId, new Message { TransferRequest = new TransferRequest { TargetId = target } });
            return true;
        }

        if (target == _options.Id)
        {
            return true;
        }

        if (!_membership.IsVoter(target) || FindPeer(target) is not { } peer)
        {
            return false;
        }

        _transferTarget = target;
        _transferStartedTick = _now;
        ContinueTransfer(peer);
        return true;
    }

    private void TickTransfer()
    {
        if (_transferTarget != 0 && _now - _transferStartedTick >= ElectionTicks)
        {
            // The successor did not come: keep leading.
            _transferTarget = 0;
        }

        if (_transferTarget == 0 && _membership.IsWitness(_options.Id) && BestSuccessor() is { } successor
            && !_membership.IsWitness(successor.Id) && successor.Progress.MatchIndex == _log.LastIndex)
        {
            TransferLeadership(successor.Id);
        }
    }

    /// <summary>The successor stands once it has the whole log, which grows no more meanwhile.</summary>
    private void ContinueTransfer(Peer peer)
    {
        if (peer.Id == _transferTarget && peer.Progress.MatchIndex == _log.LastIndex)
        {
            HandOverTo(peer);
        }
    }

    private void HandOverTo(Peer successor)
    {
        // It is to stand with all entries, and with the membership that is committed.
        SendWhatIsOwed();
        Send(successor.Id, new Message { TimeoutNow = new TimeoutNow() });
    }

    /// <summary>
    /// Returns the voter that is heard and has most of the log, no witness if possible; null if none.
    /// </summary>
    private Peer? BestSuccessor() => _peers
        .Where(peer => _membership.IsVoter(peer.Id) && IsHeard(peer.Id))
        .OrderBy(peer => _membership.IsWitness(peer.Id))
        .ThenByDescending(peer => peer.Progress.MatchIndex)
        .FirstOrDefault();

    /// <summary>Stops leading at once, and tells the best successor to stand for election.</summary>
    public void Resign()
    {
        if (!IsLeader)
        {
            return;
        }

        if (BestSuccessor() is { } successor)
        {
            HandOverTo(successor);
        }

        StepDown();
    }
}
