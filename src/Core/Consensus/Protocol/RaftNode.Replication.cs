using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Protocol;

/// <summary>
/// How a leader brings its log to the others (Raft paper, section 5.3). Proposals, answers and ticks only change what
/// it knows. What each member is owed follows from that when the output is taken, so a round's news share one message.
/// </summary>
internal sealed partial class RaftNode
{
    private long _heartbeatDueTick;

    private enum Owed
    {
        Nothing,

        /// <summary>An append without entries, to be answered.</summary>
        Question,

        Entries,

        /// <summary>An append without entries that only brings the commit index.</summary>
        Notice,
    }

    private bool IsHeartbeatDue => IsLeader && _now >= _heartbeatDueTick;

    private bool OwesMessages
    {
        get
        {
            foreach (var peer in _peers)
            {
                if (IsOwedSomething(peer))
                {
                    return true;
                }
            }

            return IsHeartbeatDue;
        }
    }

    /// <summary>Notes that messages to a member were lost.</summary>
    public void ReportUnreachable(ulong id)
    {
        if (FindPeer(id)?.Progress is { IsInDoubt: false } progress)
        {
            progress.Doubt(progress.SentIndex, askAtTick: _now);
        }
    }

    /// <summary>Notes that sending a snapshot has ended. One that arrived is given time to be acknowledged.</summary>
    public void ReportSnapshot(ulong id, bool delivered) =>
        FindPeer(id)?.Progress.NextSnapshotTick = _now + (delivered ? ElectionTicks : _options.HeartbeatTicks);

    private bool IsOwedSomething(Peer peer) => !GathersFor(peer) && OwedTo(peer.Progress) != Owed.Nothing;

    private Owed OwedTo(ReplicationProgress progress)
    {
        if (_takeoverIndex > _stable)
        {
            // The other member would give up its vote for an entry that a crash here can still undo.
            return Owed.Nothing;
        }

        if (progress.IsInDoubt)
        {
            return progress.IsQuestionDue(_now) ? Owed.Question : Owed.Nothing;
        }

        return progress.TakesEntries && progress.SentIndex < _log.LastIndex ? Owed.Entries
            : progress.IsQuestionDue(_now) ? Owed.Question
            : progress.SentCommit < Math.Min(_log.Committed, progress.SentIndex) ? Owed.Notice
            : Owed.Nothing;
    }

    private void SendWhatIsOwed()
    {
        foreach (var peer in _peers)
        {
            if (!IsOwedSomething(peer))
            {
                continue;
            }

            peer.AppendedTick = _now;
            while (OwedTo(peer.Progress) is not Owed.Nothing and var owed)
            {
                SendOwed(peer, owed);
            }
        }

        if (IsHeartbeatDue)
        {
            _heartbeatDueTick = _now + _options.HeartbeatTicks;
            foreach (var peer in _peers)
            {
                if (_now >= peer.PauseEndsTick)
                {
                    SendHeartbeat(peer);
                }
            }
        }
    }

    private void SendOwed(Peer peer, Owed owed)
    {
        var next = peer.Progress.SentIndex + 1;
        if (next < _log.FirstIndex)
        {
            // What it would get next is compacted. Unless it has the oldest place that is left, it needs the snapshot.
            peer.Progress.Doubt(_log.Base.Index, askAtTick: _now);
        }
        else if (owed != Owed.Entries)
        {
            SendAppend(peer, new AppendRequest { IsNotice = owed == Owed.Notice });
        }
        else if (next < _log.FirstCached)
        {
            Fetch(peer);
        }
        else
        {
            SendAppend(
                peer, new AppendRequest { Entries = { _log.Slice(next, _log.LastIndex, _options.AppendBytesMax) } });
        }
    }

    private void SendAppend(Peer peer, AppendRequest request)
    {
        (request.Previous, request.Commit) = (PlaceOf(peer.Progress.SentIndex), _log.Committed);
        peer.Progress.Sent(request, _now);
        Send(peer.Id, new Message { AppendRequest = request });
    }

    /// <summary>
    /// A heartbeat names no place in the log, so it may commit only what the member has acknowledged.
    /// </summary>
    private void SendHeartbeat(Peer peer)
    {
        var commit = Math.Min(_log.Committed, peer.Progress.MatchIndex);
        _options.Defects.Plant(PlantedDefects.CommitBeyondMatch, ref commit, _log.Committed);
        var request = new HeartbeatRequest
        {
            Commit = commit,
            ReadSequence = _pendingReads.Count > 0 ? _lastReadSequence : 0,
            PauseTicks = PauseFor(peer),
        };
        Send(peer.Id, new Message { HeartbeatRequest = request });
    }

    private void NoteHeartbeatResult(Peer peer, HeartbeatResult result)
    {
        NoteHeard(peer);
        NotePause(peer, result);
        if (result.ReadSequence > peer.ConfirmedRead)
        {
            peer.ConfirmedRead = result.ReadSequence;
            AnswerConfirmedReads();
        }
    }

    private void NoteAppendResult(Peer peer, AppendResult result)
    {
        NoteHeard(peer);
        if (!result.Rejected)
        {
            Invariant.Holds(result.Index <= _log.LastIndex, "a member acknowledges only what its leader has");
            peer.Progress.Acknowledged(result.Index, _now);
            CommitWhatMajorityHas();
            ContinueTransfer(peer);
        }
        else if (peer.Progress.IsRefutedBy(result.Index))
        {
            GoBack(peer, result);
        }
    }

    /// <summary>A snapshot goes only to a member that has just said that the log is of no use to it.</summary>
    private void GoBack(Peer peer, AppendResult rejection)
    {
        if (rejection.Index > _log.Base.Index)
        {
            var agreement = _log.FindAgreement(Position.From(rejection.Hint)).Index;
            peer.Progress.Doubt(Math.Min(agreement, rejection.Index - 1), askAtTick: _now);
            return;
        }

        peer.Progress.Doubt(_log.Base.Index, askAtTick: _now + _options.HeartbeatTicks);
        if (_now >= peer.Progress.NextSnapshotTick)
        {
            peer.Progress.NextSnapshotTick = long.MaxValue;
            Send(peer.Id, new Message { InstallSnapshot = new InstallSnapshotNotice { Snapshot = _snapshot } });
        }
    }
}
