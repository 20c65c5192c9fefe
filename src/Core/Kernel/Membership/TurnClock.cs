using Microkernel.Consensus;
using Microkernel.Kernel.Threading;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// Finds the moment from which both nodes of a pair count their turns: when each must have lost the other. It stays
/// until the quorum returns, since whatever happens afterwards may happen to only one of them.
/// </summary>
internal sealed class TurnClock(TimeProvider time)
{
    /// <summary>A turn allows for a node that notices the loss of its quorum this much later than the other.</summary>
    private static readonly TimeSpan UsualNotice = TimeSpan.FromSeconds(2);

    private TimeSpan? _coreTimeoutEnds;
    private TimeSpan? _gracePeriodEnds;

    /// <summary>An uptime, which may still move while it lies ahead; null with a quorum.</summary>
    public TimeSpan? Origin => _gracePeriodEnds < _coreTimeoutEnds ? _gracePeriodEnds : _coreTimeoutEnds;

    public bool HasBegun => Origin <= time.Uptime();

    /// <summary>Whether the other may count from an earlier moment. A core that has just started cannot know.</summary>
    public bool IsUnsure { get; private set; } = true;

    public void Update(RaftStatus status, NodeEvidence? other, bool mayBeHit)
    {
        if (status.HasQuorum || other is null)
        {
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
        var overdue = Origin is null ? Waits.Longest(status.ElectionTimeout - UsualNotice, TimeSpan.Zero) : default;
        var now = time.Uptime() - overdue;
        _coreTimeoutEnds ??= now + cluster.CoreTimeout;
        _gracePeriodEnds = other.IsMissedOnTheRings ? _gracePeriodEnds ?? now + cluster.GracePeriod : null;
        IsUnsure |= mayBeHit || other.Listening is null;
    }
}
