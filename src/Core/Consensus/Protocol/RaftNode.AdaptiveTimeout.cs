namespace Microkernel.Consensus.Protocol;

/// <summary>
/// How long a silence must last to mean something. Where hosts, networks or disks are slow, members are heard unevenly:
/// a member that saw a silence of some length end well waits longer than that before it acts on the next one.
/// </summary>
internal sealed partial class RaftNode
{
    /// <summary>What was seen counts for so many election timeouts.</summary>
    private const int MemoryTimeouts = 100;

    private readonly MaxLatencyWindow _silences;
    private readonly MaxLatencyWindow _writes;
    private long _quorumHeardTick;

    /// <summary>
    /// Ticks of silence after which a leader, or a majority, counts as lost: the configured ones while all is calm.
    /// </summary>
    public int ElectionTicks => _options.ElectionTicks + ExtraTicks;

    private int ExtraTicks
    {
        get
        {
            var ticks = 2 * (_silences.Longest - UsualSilenceTicks);
            _options.Defects.Plant(PlantedDefects.FixedTimeouts, ref ticks, 0);
            return (int)Math.Clamp(ticks, 0, Math.Max(0, _options.ElectionTicksMax - _options.ElectionTicks));
        }
    }

    /// <summary>A heartbeat may come a little late without anybody being busy.</summary>
    private int UsualSilenceTicks => Math.Max(2 * _options.HeartbeatTicks, _options.ElectionTicks / 4);

    /// <summary>
    /// A vote counts only when it is on disk, the candidate's own too: two writes in a row, as slow as the slowest
    /// lately.
    /// </summary>
    private int VoteTicks => (int)Math.Min(2 * _writes.Longest, _options.ElectionTicksMax);

    /// <summary>A follower hears the leader that it follows.</summary>
    private void NoteLeaderHeard() => _silences.Add(LeaderSilenceTicks, _now);

    private ulong HeardAt(ulong id) => id == _options.Id ? (ulong)_now : (ulong)(FindPeer(id)?.HeardTick ?? 0);

    /// <summary>A leader hears a member; only what the fastest majority takes matters to it.</summary>
    private void NoteHeard(Peer peer)
    {
        if (peer.HeardTick == _now)
        {
            return;
        }

        peer.HeardTick = _now;
        var heard = (long)_membership.AgreedValue(_heardAt);
        if (heard > _quorumHeardTick)
        {
            _silences.Add(_now - _quorumHeardTick, _now);
            _quorumHeardTick = heard;
        }
    }
}
