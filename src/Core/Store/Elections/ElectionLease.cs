using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;

namespace Microkernel.Store.Elections;

/// <summary>A candidate's lease, and until when it lives for sure.</summary>
internal sealed class ElectionLease : IDisposable
{
    /// <summary>The part of the time to live that is counted on: clocks do not run equally fast.</summary>
    private const double Trust = 0.9;

    /// <summary>How many times within its time to live the lease is renewed.</summary>
    private const int Renewals = 4;

    private readonly IKeyValueStore _store;
    private readonly RangeRequest _probe;
    private readonly TimeSpan _timeToLive;
    private readonly TimeProvider _time;
    private readonly Action _changed;
    private readonly ITimer _timer;
    private long _id;
    private long _renewedAt;
    private long _trustedTicks;

    /// <param name="store">Where it is granted.</param>
    /// <param name="key">A key that this candidate may read.</param>
    /// <param name="timeToLive">How long it lives without renewal.</param>
    /// <param name="time">The clock.</param>
    /// <param name="changed">Told that it may have ended, or that it lives after all.</param>
    public ElectionLease(
        IKeyValueStore store, ByteString key, TimeSpan timeToLive, TimeProvider time, Action changed)
    {
        _probe = new RangeRequest { Key = key, CountOnly = true };
        (_store, _timeToLive, _time, _changed) = (store, timeToLive, time, changed);
        _timer = time.CreateTimer(_ => changed(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Gets whether the lease lives for sure.</summary>
    public bool IsAlive =>
        _time.GetElapsedTime(Volatile.Read(ref _renewedAt)).Ticks < Volatile.Read(ref _trustedTicks);

    /// <summary>Gets a new lease and returns its number.</summary>
    public async Task<long> GrantAsync(CancellationToken cancellationToken)
    {
        long asked = _time.GetTimestamp();
        var request = new LeaseGrantRequest { TTL = (long)Math.Ceiling(_timeToLive.TotalSeconds) };
        var granted = await _store.LeaseGrantAsync(request, cancellationToken);
        _id = granted.ID;
        Renewed(asked, granted.TTL);
        return _id;
    }

    /// <summary>
    /// Renews the lease until cancelled; cancels when the store says that it has ended. While the store does not
    /// answer, it may live on: a store without a leader ends no leases, and the next leader gives them their whole time
    /// again.
    /// </summary>
    public async Task KeepAsync(CancellationTokenSource lost)
    {
        while (!lost.IsCancellationRequested)
        {
            try
            {
                await Task.Delay(_timeToLive / Renewals, _time, lost.Token);
                using var attempt = CancellationTokenSource.CreateLinkedTokenSource(lost.Token);
                attempt.CancelAfter(_timeToLive / 2);
                if (!await TryRenewAsync(attempt.Token))
                {
                    break;
                }
            }
            catch (Exception e) when (e is RpcException or OperationCanceledException)
            {
                // Asked again, maybe at another member.
            }
        }

        Volatile.Write(ref _trustedTicks, 0);
        await lost.CancelAsync();
    }

    /// <summary>Ends the lease, if the store can be reached: others need not wait for its end.</summary>
    public async Task RevokeAsync()
    {
        Volatile.Write(ref _trustedTicks, 0);
        using var deadline = new CancellationTokenSource(_timeToLive, _time);
        try
        {
            if (_id != 0)
            {
                await _store.LeaseRevokeAsync(new LeaseRevokeRequest { ID = _id }, deadline.Token);
            }
        }
        catch (Exception e) when (e is RpcException or OperationCanceledException)
        {
            // Then it ends by itself.
        }
    }

    public void Dispose() => _timer.Dispose();

    /// <summary>Renews the lease once; false when there is none any more.</summary>
    private async Task<bool> TryRenewAsync(CancellationToken cancellationToken)
    {
        long asked = _time.GetTimestamp();
        var kept = await _store.LeaseKeepAliveAsync(new LeaseKeepAliveRequest { ID = _id }, cancellationToken);
        if (kept.TTL <= 0)
        {
            return false;
        }

        // A leader that was cut off renews leases by itself until it notices, and its successor does not know of it.
        // That it still led is certain only when a read, which takes a majority, ends in the same term.
        var confirmed = await _store.RangeAsync(_probe, cancellationToken);
        if (confirmed.Header.RaftTerm == kept.Header.RaftTerm)
        {
            Renewed(asked, kept.TTL);
        }

        return true;
    }

    private void Renewed(long asked, long seconds)
    {
        bool wasAlive = IsAlive;
        var lives = TimeSpan.FromSeconds(seconds) * Trust;
        Volatile.Write(ref _renewedAt, asked);
        Volatile.Write(ref _trustedTicks, lives.Ticks);
        var left = lives - _time.GetElapsedTime(asked);
        _timer.Change(
            left > TimeSpan.Zero ? left + TimeSpan.FromMilliseconds(1) : TimeSpan.Zero, Timeout.InfiniteTimeSpan);
        if (!wasAlive)
        {
            _changed();
        }
    }
}
