using Microkernel.Kernel.State;

namespace Microkernel.Api.StatusReporting;

/// <summary>Remembers when this node lost its quorum: what it knows of others is as of then.</summary>
internal sealed class QuorumLoss
{
    private readonly IQuorum _quorum;
    private readonly TimeProvider _time;
    private readonly Lock _lock = new();
    private DateTimeOffset? _since;
    private long _began;

    public QuorumLoss(IQuorum quorum, TimeProvider time)
    {
        (_quorum, _time) = (quorum, time);
        _quorum.Changed += () => _ = Since;
    }

    /// <summary>When it lost its quorum, or began without one; null while it has one.</summary>
    public DateTimeOffset? Since
    {
        get
        {
            lock (_lock)
            {
                if (_since is null)
                {
                    _began = _time.GetTimestamp();
                }

                return _since = _quorum.HasQuorum ? null : _since ?? _time.GetUtcNow();
            }
        }
    }

    /// <summary>How long it has had none; null while it has one.</summary>
    public TimeSpan? Duration => Since is null ? null : _time.GetElapsedTime(Volatile.Read(ref _began));
}
