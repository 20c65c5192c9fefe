namespace Microkernel.Consensus.Transport.Links;

/// <summary>
/// Measures how long a link has been sent on without anything coming back. It needs no timer, since Raft repeats what
/// is not answered: each message that is sent is a look at the clock.
/// </summary>
/// <param name="timeout">After so long the link is silent.</param>
/// <param name="time">The clock.</param>
internal sealed class LinkSilence(TimeSpan timeout, TimeProvider time)
{
    private const int DeadAfterTimeouts = 20;

    private readonly Lock _lock = new();
    private long? _sentAt;
    private TimeSpan _silence;
    private volatile Verdict _verdict;

    /// <summary>What follows from a silence, in the order in which it does.</summary>
    public enum Verdict
    {
        None,

        /// <summary>Perhaps nothing that was sent has an answer: the other end is asked for one.</summary>
        Ping,

        /// <summary>Another link is sought; this one is used until there is one.</summary>
        Silent,

        Dead,
    }

    public bool IsSilent => _verdict >= Verdict.Silent;

    public void Heard()
    {
        lock (_lock)
        {
            (_sentAt, _silence, _verdict) = (null, TimeSpan.Zero, Verdict.None);
        }
    }

    /// <summary>Notes that something is sent; answers a verdict when it is new.</summary>
    public Verdict Sent()
    {
        lock (_lock)
        {
            var now = time.GetTimestamp();
            var passed = time.GetElapsedTime(_sentAt ?? now, now);
            _sentAt = now;

            // A long gap may be a stall of this process, with the answer still unread.
            _silence += passed < timeout / 2 ? passed : timeout / 2;
            var verdict = _silence >= DeadAfterTimeouts * timeout ? Verdict.Dead
                : _silence >= timeout ? Verdict.Silent
                : _silence >= timeout / 3 ? Verdict.Ping
                : Verdict.None;
            return verdict == _verdict ? Verdict.None : _verdict = verdict;
        }
    }
}
