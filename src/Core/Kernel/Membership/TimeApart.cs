using Microkernel.Consensus;
using Microkernel.Kernel.Throttling;

namespace Microkernel.Kernel.Membership;

/// <summary>Counts for how long the core of the other of two has failed to work with this one.</summary>
/// <param name="time">The clock.</param>
/// <param name="interval">How often it is updated, at least.</param>
internal sealed class TimeApart(TimeProvider time, TimeSpan interval)
{
    private readonly PauseAwareStopwatch _withoutQuorum = new(time, interval);
    private readonly PauseAwareStopwatch _withoutExcuse = new(time, interval);
    private bool _hadQuorum = true;
    private bool _wasSilent;

    public TimeSpan Elapsed { get; private set; }

    public void Update(RaftStatus status, NodeEvidence? other)
    {
        // A disk that stalls here may stall there too, and cores need a moment to meet when a network has returned.
        var isBack = _wasSilent && other is { IsSilent: false, IsHeard: true };
        if (status.IsDiskStalled || isBack)
        {
            _withoutExcuse.Restart();
        }

        if (_hadQuorum)
        {
            _withoutQuorum.Restart();
        }

        _hadQuorum = status.HasQuorum;
        _wasSilent = other is { IsSilent: true } || (_wasSilent && !isBack);
        // A follower whose disk hangs answers its leader, and lets it commit nothing.
        var apart = status.HasQuorum ? other?.Core?.For ?? TimeSpan.Zero : _withoutQuorum.Read();
        Elapsed = TimeSpan.FromTicks(Math.Min(apart.Ticks, _withoutExcuse.Read().Ticks));
    }
}
