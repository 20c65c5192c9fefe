using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Protocol;

/// <summary>
/// What a member does with its leader's entries, heartbeats and snapshots (Raft paper, figure 2, "AppendEntries RPC",
/// and figure 13).
/// </summary>
internal sealed partial class RaftNode
{
    private long _leaderHeardTick;

    /// <summary>
    /// How many of the next ticks can cause nothing: those of the leader's pause, or those until its next beat.
    /// </summary>
    public int QuietTicks => LeaderId == 0 || IsLeader
        ? 0
        : (int)Math.Max(0, Math.Max(_leaderPauseEndsTick, _leaderHeardTick + _options.HeartbeatTicks) - _now);

    private long LeaderSilenceTicks => _now - Math.Max(_leaderHeardTick, _leaderPauseEndsTick);

    private bool HearsLeader => LeaderId != 0 && LeaderSilenceTicks < ElectionTicks;

    /// <summary>Recognises the sender as the leader of the term; false if this member is that itself.</summary>
    private bool Follow(ulong leader)
    {
        if (IsLeader)
        {
            return false;
        }

        if (LeaderId == leader)
        {
            NoteLeaderHeard();
        }
        else
        {
            _leaderPauseEndsTick = 0;
        }

        (LeaderId, _leaderHeardTick, _ballot) = (leader, _now, null);
        RestartElectionTimer();
        return true;
    }

    private void AcceptEntries(AppendRequest request)
    {
        var previous = Position.From(request.Previous);
        var fits = Holds(previous);
        _options.Defects.Plant(PlantedDefects.SkipPreviousCheck, ref fits, previous.Index <= _log.LastIndex);
        if (!fits)
        {
            var hint = _log.FindAgreement(previous).ToMessage();
            Send(LeaderId, new Message
            {
                AppendResult = new AppendResult { Index = previous.Index, Rejected = true, Hint = hint },
            });
            return;
        }

        _appendsAccepted += request.Entries.Count > 0 ? 1UL : 0;
        var mayMoveTakeover = false;
        for (var i = 0; i < request.Entries.Count; i++)
        {
            mayMoveTakeover |= Store(request.Entries[i]);
        }

        if (mayMoveTakeover)
        {
            AdoptTakeovers();
        }

        // What lies behind these entries may still be another leader's.
        var agreed = Math.Max(previous.Index + (ulong)request.Entries.Count, _log.Base.Index);
        _log.CommitTo(Math.Min(request.Commit, agreed));
        if (!request.IsNotice)
        {
            Acknowledge(agreed);
        }
    }

    /// <summary>
    /// Puts an entry at its place unless it is there; tells whether that may add or remove a takeover.
    /// </summary>
    private bool Store(Entry entry)
    {
        var replaces = entry.Index <= _log.LastIndex;
        if (replaces)
        {
            var isThere = Holds(new Position(entry.Index, entry.Term));
            _options.Defects.Plant(PlantedDefects.KeepConflicts, ref isThere, true);
            if (isThere)
            {
                return false;
            }

            _log.TruncateFrom(entry.Index);
            ForgetWritesFrom(entry.Index);
        }

        _log.Append(entry);
        return replaces || entry.Configuration is not null;
    }

    /// <summary>Answers at once: a slow disk here is no reason for the leader to think that it is alone.</summary>
    private void AcceptHeartbeat(HeartbeatRequest request)
    {
        if (request.Commit > _log.LastIndex)
        {
            throw new LostEntriesException(request.Commit, _log.LastIndex);
        }

        _log.CommitTo(request.Commit);
        _leaderPauseEndsTick = _now + request.PauseTicks;
        var result = new HeartbeatResult { ReadSequence = request.ReadSequence, PauseTicks = request.PauseTicks };
        Send(LeaderId, new Message { HeartbeatResult = result });
    }

    /// <summary>The snapshot's data is on disk already. A log that reaches it is kept, and applied instead.</summary>
    private void AcceptSnapshot(SnapshotMetadata snapshot)
    {
        var position = Position.From(snapshot.Position);
        if (Holds(position))
        {
            _log.CommitTo(position.Index);
        }
        else
        {
            Invariant.Holds(position.Index > _log.Committed, "a snapshot agrees with what is committed");
            _log.ResetTo(position);
            WriteInsteadOfLog(snapshot);
            (_snapshot, _applyingIndex, _applied) = (snapshot, position.Index, new Membership(snapshot.Configuration));
            AdoptTakeovers();
        }

        Acknowledge(_log.Committed);
    }

    /// <summary>
    /// Tells whether the leader's entry is here; what a snapshot covers was committed, so it is the leader's too.
    /// </summary>
    private bool Holds(Position position) =>
        position.Index < _log.Base.Index || _log.TermAt(position.Index) == position.Term;

    private void Acknowledge(ulong index) =>
        SendAfterWrite(LeaderId, new Message { AppendResult = new AppendResult { Index = index } });
}
