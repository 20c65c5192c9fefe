using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Protocol;

/// <summary>
/// What makes many learners cheap. Nothing waits for a learner, so the leader pauses its heartbeats after each that it
/// answers, and learners take turns in getting entries. Both ends count their timeouts from the end of the pause.
/// </summary>
internal sealed partial class RaftNode
{
    /// <summary>One of two members is a learner only on its way back to a vote.</summary>
    private const int PausingVotersMin = 3;

    /// <summary>Learners that get entries in one tick, so that a tick's work does not grow with their number.</summary>
    private const int LearnersPerTick = 8;

    /// <summary>Ticks in which each learner has one turn.</summary>
    private int _learnerTurns = 1;

    /// <summary>On a learner: until when the leader has said that it sends no heartbeat.</summary>
    private long _leaderPauseEndsTick;

    /// <summary>The pause that a heartbeat offers; a learner takes it by repeating it in its answer.</summary>
    private uint PauseFor(Peer peer) => peer.MayPause ? (uint)_options.LearnerPauseTicks : 0;

    private void NotePause(Peer peer, HeartbeatResult result) =>
        peer.PauseEndsTick = _now + Math.Min(result.PauseTicks, PauseFor(peer));

    /// <summary>One that gets a vote is heard from now on like any voter, and has a whole timeout for it.</summary>
    private void ReviewPause(Peer peer)
    {
        peer.MayPause = _options.LearnerPauseTicks > 0 && !_membership.IsVoter(peer.Id)
            && _membership.Configuration.Voters.Count >= PausingVotersMin;
        if (!peer.MayPause)
        {
            (peer.HeardTick, peer.PauseEndsTick) = (Math.Min(_now, peer.DueTick), 0);
        }
    }

    private void AssignTurns()
    {
        var learners = _peers.FindAll(peer => peer.MayPause);
        _learnerTurns = Math.Max(1, (learners.Count + LearnersPerTick - 1) / LearnersPerTick);
        foreach (var (place, peer) in learners.Index())
        {
            peer.Turn = place % _learnerTurns;
        }
    }

    /// <summary>
    /// Not while somebody on the learner waits for a proposal or a read. One whose log is being repaired has each tick.
    /// </summary>
    private bool GathersFor(Peer peer) => peer.MayPause && peer.Progress.SentCommit >= peer.AwaitedIndex
        && (peer.AppendedTick == _now || (_now % _learnerTurns != peer.Turn && !peer.Progress.IsInDoubt));

    private void NoteAwaited(ulong member) => FindPeer(member)?.AwaitedIndex = _log.LastIndex;
}
