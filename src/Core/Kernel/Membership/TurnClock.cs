using Microkernel.Consensus;
using Microkernel.Kernel.Threading;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// Finds the moment from which both nodes of a pair count their turns: when each must have lost the other. It stays
/// until the quorum returns, since whatever happens afterwards may happen to only one of them.
/// </summary>
internal sealed class TurnClock(IQuorumNote note, TimeProvider time)
{
    /// <summary>A turn allows for a node that notices the loss of its quorum this much later than the other.</summary>
    private static readonly TimeSpan UsualNotice = TimeSpan.FromSeconds(2);

    private TimeSpan? _lastQuorum = note.Read();
    private TimeSpan? _noticed;
    private TimeSpan? _coreTimeoutEnds;
    private TimeSpan? _gracePeriodEnds;
    private TimeSpan _tolerated;

    /// <summary>When this core may begin: an uptime, which may move while it lies ahead; null with a quorum.</summary>
    public TimeSpan? Beginning => EndsWithGracePeriod ? _gracePeriodEnds : _coreTimeoutEnds;

    /// <summary>When the first turn began. It is earlier than that for a core that was away at the loss.</summary>
    public TimeSpan? Origin => HasMissedTheLoss ? _lastQuorum + _tolerated : Beginning;

    public bool HasBegun => Beginning <= time.Uptime();

    /// <summary>Whether the other may count from an earlier moment. A core that has just started cannot know.</summary>
    public bool IsUnsure { get; private set; } = true;

    private bool EndsWithGracePeriod => _gracePeriodEnds < _coreTimeoutEnds;

    private bool HasMissedTheLoss => IsUnsure && _noticed - _lastQuorum > UsualNotice;

    public void Update(RaftStatus status, NodeEvidence? other, bool mayBeHit)
    {
        if (status.HasQuorum && other is not null)
        {
            _lastQuorum = time.Uptime();
            note.Write(_lastQuorum.Value);
        }

        if (status.HasQuorum || other is null)
        {
            _noticed = null;
            _coreTimeoutEnds = null;
            _gracePeriodEnds = null;
            IsUnsure &= !status.HasQuorum;
            return;
        }

        if (HasBegun)
        {
            return;
        }

        var cluster = other.Snapshot.Cluster;
        var overdue = _noticed is null ? Waits.Longest(status.ElectionTimeout - UsualNotice, TimeSpan.Zero) : default;
        var now = time.Uptime() - overdue;
        _noticed ??= now;
        _coreTimeoutEnds ??= now + cluster.CoreTimeout;
        _gracePeriodEnds = other.IsMissedOnTheRings ? _gracePeriodEnds ?? now + cluster.GracePeriod : null;
        _tolerated = EndsWithGracePeriod ? cluster.GracePeriod : cluster.CoreTimeout;
        IsUnsure |= mayBeHit || other.Listening is null;
    }
}
