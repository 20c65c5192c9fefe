using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Protocol;

/// <summary>
/// How far a leader's log has got to one member. Entries are sent without waiting for answers (Ongaro's thesis, section
/// 10.2.2), on the assumption that the member has all up to <see cref="SentIndex"/>. An append without entries is a
/// question whether it does (section 3.5): it is asked when answers are overdue, and while the assumption is
/// unconfirmed.
/// </summary>
internal sealed class ReplicationProgress
{
    private readonly SendWindow _window;
    private readonly int _heartbeatTicks;
    private long _questionDueTick;

    /// <summary>Begins by assuming that the member has what the leader has.</summary>
    public ReplicationProgress(RaftNodeOptions options, ulong lastIndex, long now)
    {
        _window = new SendWindow(options.WindowBytesMax, options.WindowMessagesMax);
        _heartbeatTicks = options.HeartbeatTicks;
        SentIndex = lastIndex;
        AwaitAnswer(now);
    }

    /// <summary>Up to here the member's log is known to be the leader's, and durable.</summary>
    public ulong MatchIndex { get; private set; }

    /// <summary>The entry behind which the next append begins; never below <see cref="MatchIndex"/>.</summary>
    public ulong SentIndex { get; private set; }

    /// <summary>The highest commit index that an append has brought the member.</summary>
    public ulong SentCommit { get; private set; }

    /// <summary>
    /// The member may lack the entry at <see cref="SentIndex"/>: it gets no more until it confirms that one.
    /// </summary>
    public bool IsInDoubt { get; private set; }

    /// <summary>The first of the entries that are being read from disk for the member; 0 if none are.</summary>
    public ulong FetchingFrom { get; set; }

    /// <summary>No snapshot is sent before this tick.</summary>
    public long NextSnapshotTick { get; set; }

    public bool TakesEntries => !IsInDoubt && FetchingFrom == 0 && _window.IsOpen;

    public bool IsQuestionDue(long now) => (IsInDoubt || MatchIndex < SentIndex) && now >= _questionDueTick;

    /// <summary>Notes an append that begins behind <see cref="SentIndex"/>.</summary>
    public void Sent(AppendRequest request, long now)
    {
        if (request.Entries.Count > 0)
        {
            if (MatchIndex == SentIndex)
            {
                AwaitAnswer(now);
            }

            SentIndex += (ulong)request.Entries.Count;
            _window.Add(SentIndex, RaftLog.SizeOf(request.Entries));
        }
        else if (!request.IsNotice)
        {
            _questionDueTick = now + _heartbeatTicks;
        }

        SentCommit = Math.Min(request.Commit, SentIndex);
    }

    /// <summary>Notes that the member has all entries up to an index.</summary>
    public void Acknowledged(ulong index, long now)
    {
        if (index > MatchIndex)
        {
            MatchIndex = index;
            _window.Release(index);
            AwaitAnswer(now);
        }

        if (index >= SentIndex)
        {
            (SentIndex, IsInDoubt) = (index, false);
        }
    }

    /// <summary>
    /// Tells whether it is news that the member lacks an entry. One lost append has all behind it rejected: after the
    /// first rejection only the answer to the question counts.
    /// </summary>
    public bool IsRefutedBy(ulong lackedIndex) =>
        lackedIndex > MatchIndex && (IsInDoubt ? lackedIndex == SentIndex : lackedIndex <= SentIndex);

    /// <summary>Stops sending entries, and has the member asked whether it has the one at an index.</summary>
    public void Doubt(ulong index, long askAtTick)
    {
        (SentIndex, IsInDoubt, _questionDueTick) = (Math.Max(index, MatchIndex), true, askAtTick);
        _window.Clear();
    }

    /// <summary>Allows a whole heartbeat interval: the present tick may be about to end.</summary>
    private void AwaitAnswer(long now) => _questionDueTick = now + _heartbeatTicks + 1;
}
