using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Protocol;

/// <summary>Output: what is to be written, sent and applied, and what has become durable.</summary>
internal sealed partial class RaftNode
{
    private readonly Queue<PendingWrite> _pendingWrites = new();
    private readonly List<Message> _messages = [];
    private readonly List<Message> _messagesAfterWrite = [];
    private readonly List<ReadAnswer> _readAnswers = [];
    private readonly List<ProposalId> _acceptedProposals = [];
    private readonly List<ProposalId> _refusedProposals = [];
    private SnapshotMetadata? _snapshotToWrite;
    private ulong _nextToWrite;
    private ulong _writeSequence;

    /// <summary>Tells whether writes take so long that the disk must be thought stuck.</summary>
    public bool IsWriteStalled
    {
        get
        {
            var ticksMax = _options.WriteStallTicks;
            _options.Defects.Plant(PlantedDefects.ImpatientWithDisk, ref ticksMax, _options.ElectionTicks);
            return _pendingWrites.TryPeek(out var oldest) && _now - oldest.IssuedTick > ticksMax;
        }
    }

    /// <summary>Holds committed entries back while the caller is busy with earlier ones.</summary>
    public bool PauseHandOut { get; set; }

    private bool IsHardStateNew => _term != _writtenHardState.Term || _votedFor != _writtenHardState.VotedFor
        || (_awaited is not null && !ReferenceEquals(_awaited, _writtenHardState.Awaited));

    private bool HasWrite => IsHardStateNew || _snapshotToWrite is not null || _nextToWrite <= _log.LastIndex;

    private ulong Appliable => Math.Min(_log.Committed, _stable);

    /// <summary>Tells whether <see cref="TakeReady"/> has anything to give.</summary>
    public bool HasReady =>
        _messages.Count > 0 || _messagesAfterWrite.Count > 0 || HasWrite
        || (_applyingIndex < Appliable && !PauseHandOut)
        || _fetches.Count > 0 || _readAnswers.Count > 0 || _acceptedProposals.Count > 0 || _refusedProposals.Count > 0
        || OwesMessages;

    /// <summary>Takes all that is to be done now.</summary>
    public Ready TakeReady()
    {
        var ready = new Ready();
        HandOutCommitted(ready);
        SendWhatIsOwed();
        ready.Snapshot = _snapshotToWrite;
        if (HasWrite)
        {
            ready.Write = TakeWrite();
        }

        if (ready.Write is not null || (_messagesAfterWrite.Count > 0 && _pendingWrites.Count > 0))
        {
            ready.WriteSequence = ++_writeSequence;
            _pendingWrites.Enqueue(new PendingWrite(_writeSequence, _now, _term, _log.LastIndex));
        }

        var isAllDurable = ready.WriteSequence == 0;
        _options.Defects.Plant(PlantedDefects.AnswerBeforeWrite, ref isAllDurable, true);
        if (isAllDurable)
        {
            _messages.AddRange(Drain(_messagesAfterWrite));
        }

        ready.Messages = Drain(_messages);
        ready.MessagesAfterWrite = Drain(_messagesAfterWrite);
        ready.Fetches = Drain(_fetches);
        ready.Reads = Drain(_readAnswers);
        ready.AcceptedProposals = Drain(_acceptedProposals);
        ready.RefusedProposals = Drain(_refusedProposals);
        _log.Evict(_options.CacheBytesMax, Math.Min(_stable, _applyingIndex));
        return ready;
    }

    private LogFrame TakeWrite()
    {
        var frame = new LogFrame();
        if (IsHardStateNew || _log.Committed > _writtenHardState.Commit)
        {
            // The commit index alone is not worth a write: the next leader tells it again.
            _writtenHardState =
                new HardState { Term = _term, VotedFor = _votedFor, Commit = _log.Committed, Awaited = _awaited };
            var votedFor = _votedFor;
            _options.Defects.Plant(PlantedDefects.ForgetVote, ref votedFor, 0UL);
            frame.HardState = new HardState(_writtenHardState) { VotedFor = votedFor };
        }

        if (_snapshotToWrite is not null)
        {
            frame.Reset = _snapshotToWrite.Position.Clone();
            _snapshotToWrite = null;
        }

        frame.Entries.Capacity = (int)(_log.LastIndex + 1 - _nextToWrite);
        for (var index = _nextToWrite; index <= _log.LastIndex; index++)
        {
            frame.Entries.Add(_log[index]);
        }

        _nextToWrite = _log.LastIndex + 1;
        return frame;
    }

    /// <summary>Notes that all writes up to a sequence number are durable.</summary>
    public void Written(ulong sequence)
    {
        var durableTerm = 0UL;
        while (_pendingWrites.TryPeek(out var write) && write.Sequence <= sequence)
        {
            _pendingWrites.Dequeue();
            _writes.Add(_now - write.IssuedTick, _now);
            _stable = Math.Max(_stable, write.LastIndex);
            durableTerm = write.Term;
        }

        NoteDurableTerm(durableTerm);
        if (IsLeader)
        {
            CommitWhatMajorityHas();
        }
    }

    /// <summary>The log was replaced by a snapshot: nothing of it is durable until a frame says so.</summary>
    private void WriteInsteadOfLog(SnapshotMetadata snapshot)
    {
        ForgetWritesFrom(1);
        (_snapshotToWrite, _nextToWrite) = (snapshot, snapshot.Position.Index + 1);
    }

    /// <summary>
    /// Entries from an index on were replaced before or after they were written: they are not durable.
    /// </summary>
    private void ForgetWritesFrom(ulong index)
    {
        var last = index - 1;
        _nextToWrite = Math.Min(_nextToWrite, index);
        _stable = Math.Min(_stable, last);
        foreach (var write in _pendingWrites)
        {
            write.LastIndex = Math.Min(write.LastIndex, last);
        }
    }

    private void HandOutCommitted(Ready ready)
    {
        if (_applyingIndex >= Appliable || PauseHandOut)
        {
            return;
        }

        List<(ulong Index, Configuration Configuration)>? configurations = null;
        var committed = _log.Slice(_applyingIndex + 1, Appliable, _options.ApplyBytesMax);
        foreach (var entry in committed)
        {
            _applyingIndex = entry.Index;
            if (entry.PayloadCase == Entry.PayloadOneofCase.Configuration)
            {
                ApplyConfiguration(entry);
                (configurations ??= []).Add((entry.Index, _applied.Configuration));
            }
        }

        ready.Committed = committed;
        if (configurations is not null)
        {
            ready.Configurations = configurations;
            ContinueElection();
        }
    }

    private void Send(ulong to, Message message) => Queue(_messages, to, message, _term);

    private void SendAfterWrite(ulong to, Message message) => Queue(_messagesAfterWrite, to, message, _term);

    private void Queue(List<Message> queue, ulong to, Message message, ulong term)
    {
        message.To = to;
        message.From = _options.Id;
        message.Term = term;
        message.Epoch = Epoch;
        queue.Add(message);
    }

    private static T[] Drain<T>(List<T> list)
    {
        var taken = list.ToArray();
        list.Clear();
        return taken;
    }

    private sealed class PendingWrite(ulong sequence, long issuedTick, ulong term, ulong lastIndex)
    {
        public ulong Sequence { get; } = sequence;

        public long IssuedTick { get; } = issuedTick;

        public ulong Term { get; } = term;

        public ulong LastIndex { get; set; } = lastIndex;
    }
}
