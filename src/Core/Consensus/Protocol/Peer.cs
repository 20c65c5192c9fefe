namespace Microkernel.Consensus.Protocol;

/// <summary>What a leader knows about one other member. It lasts for one term.</summary>
internal sealed class Peer(ulong id, ReplicationProgress progress)
{
    public ulong Id { get; } = id;

    public ReplicationProgress Progress { get; } = progress;

    /// <summary>When it last answered; at first, when the leader began to ask.</summary>
    public required long HeardTick { get; set; }

    /// <summary>It is a learner whose heartbeats may pause.</summary>
    public bool MayPause { get; set; }

    /// <summary>It gets no heartbeat before this tick.</summary>
    public long PauseEndsTick { get; set; }

    /// <summary>From when on its silence counts.</summary>
    public long DueTick => Math.Max(HeardTick, PauseEndsTick);

    /// <summary>As a learner: in which of the ticks that go around it gets entries.</summary>
    public int Turn { get; set; }

    /// <summary>When it was last sent an append.</summary>
    public long AppendedTick { get; set; } = -1;

    /// <summary>The end of the log when it last proposed or read.</summary>
    public ulong AwaitedIndex { get; set; }

    /// <summary>The latest read for which it confirmed that the leader still leads.</summary>
    public ulong ConfirmedRead { get; set; }
}
