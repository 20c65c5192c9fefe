namespace Microkernel.Consensus.Protocol;

/// <summary>Settings of the state machine; times are counted in ticks.</summary>
internal sealed record RaftNodeOptions
{
    /// <summary>The member's id; at least 1.</summary>
    public required ulong Id { get; init; }

    /// <summary>
    /// Ticks without a leader before an election, chosen at random each time between this and twice this; also how long
    /// a leader continues without a majority. At least three times <see cref="HeartbeatTicks"/>.
    /// </summary>
    public int ElectionTicks { get; init; } = 10;

    /// <summary>
    /// How far <see cref="ElectionTicks"/> grow while members are heard unevenly; not at all where this is no more.
    /// </summary>
    public int ElectionTicksMax { get; init; }

    /// <summary>Ticks between heartbeats; at least 1.</summary>
    public int HeartbeatTicks { get; init; } = 1;

    /// <summary>Ticks from a learner's answer to its next heartbeat; 0 treats learners like voters.</summary>
    public int LearnerPauseTicks { get; init; }

    /// <summary>
    /// Ticks that a write may take before a leader resigns and a follower does not stand; at least 1.
    /// </summary>
    public int WriteStallTicks { get; init; } = 20;

    /// <summary>Bytes of entries in one append message; an entry that is larger travels alone.</summary>
    public int AppendBytesMax { get; init; } = 512 * 1024;

    /// <summary>Unanswered append messages to one member.</summary>
    public int WindowMessagesMax { get; init; } = 128;

    /// <summary>Unanswered bytes to one member.</summary>
    public long WindowBytesMax { get; init; } = 16 * 1024 * 1024;

    /// <summary>Bytes that wait for commit on a leader before it refuses proposals.</summary>
    public long UncommittedBytesMax { get; init; } = 64 * 1024 * 1024;

    /// <summary>Bytes of committed entries handed out at once.</summary>
    public int ApplyBytesMax { get; init; } = 4 * 1024 * 1024;

    /// <summary>
    /// Bytes of entries kept in memory once they are durable and applied; the rest is read back from disk for members
    /// that lag.
    /// </summary>
    public long CacheBytesMax { get; init; } = long.MaxValue / 2;

    /// <summary>Reads that wait on a leader; more are refused.</summary>
    public int PendingReadsMax { get; init; } = 10_000;

    /// <summary>
    /// The host was off since the member was last in a quorum, so another may have been recovered meanwhile: as the
    /// only voter it does not lead before it has heard the others.
    /// </summary>
    public bool WasOff { get; init; }

    /// <summary>The last meeting of an earlier run, if the host has not been off since.</summary>
    public Meeting? Meeting { get; init; }

    /// <summary>Defects for the simulator to find; without effect in the programs that are shipped.</summary>
    public PlantedDefects Defects { get; init; }
}
