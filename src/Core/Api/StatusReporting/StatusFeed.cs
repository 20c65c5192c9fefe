using System.Runtime.CompilerServices;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;

namespace Microkernel.Api.StatusReporting;

/// <summary>
/// Rebuilds the status when something has changed: once for all watchers, and only while there are any.
/// </summary>
internal sealed class StatusFeed : ReportingService
{
    /// <summary>Longest time without an answer.</summary>
    private static readonly TimeSpan Beat = TimeSpan.FromSeconds(5);

    /// <summary>Least time between two answers.</summary>
    private static readonly TimeSpan RestMin = TimeSpan.FromMilliseconds(100);

    /// <summary>The status of a large cluster takes its time: it may cost a twentieth of a processor.</summary>
    private const int RestShare = 20;

    private readonly StatusBuilder _builder;
    private readonly Signal _changed = new();
    private readonly Lock _lock = new();
    private Edition _newest = new(null);
    private int _followers;

    public StatusFeed(
        StatusBuilder builder, ClusterTracker tracker, IQuorum quorum, PeerTable peers, TimeProvider time,
        ILogger<StatusFeed> logger)
        : base(time, logger)
    {
        _builder = builder;
        tracker.Changed += OnChanged;
        quorum.Changed += OnChanged;
        peers.Changed += OnChanged;
    }

    /// <summary>
    /// Returns the status now, and again whenever it has changed; a slow reader gets the newest alone.
    /// </summary>
    public async IAsyncEnumerable<StatusView> FollowAsync([EnumeratorCancellation] CancellationToken ct)
    {
        var edition = Enter();
        try
        {
            yield return StatusView.Of(_builder.Build());
            while (true)
            {
                edition = await edition.Next.Task.WaitAsync(ct);
                while (edition.Next.Task.IsCompletedSuccessfully)
                {
                    edition = await edition.Next.Task;
                }

                yield return edition.Status!;
            }
        }
        finally
        {
            Leave();
        }
    }

    protected override async Task TurnAsync(CancellationToken ct)
    {
        await _changed.WaitAsync(IsFollowed ? Beat : Timeout.InfiniteTimeSpan, Time, ct);
        if (!IsFollowed)
        {
            return;
        }
        var began = Time.GetTimestamp();
        Publish(StatusView.Of(_builder.Build()));
        var rest = Time.GetElapsedTime(began) * RestShare;
        await Task.Delay(rest > RestMin ? rest : RestMin, Time, ct);
    }

    private bool IsFollowed => Volatile.Read(ref _followers) > 0;

    private void OnChanged()
    {
        if (IsFollowed)
        {
            _changed.Set();
        }
    }

    private Edition Enter()
    {
        lock (_lock)
        {
            // The first one has the loop wait no longer than a beat from now on.
            if (++_followers == 1)
            {
                _changed.Set();
            }

            return _newest;
        }
    }

    private void Leave()
    {
        lock (_lock)
        {
            if (--_followers == 0)
            {
                _newest = new Edition(null);
            }
        }
    }

    private void Publish(StatusView status)
    {
        Edition last;
        var next = new Edition(status);
        lock (_lock)
        {
            (last, _newest) = (_newest, next);
        }

        last.Next.SetResult(next);
    }

    /// <summary>One status, and where the next one will be.</summary>
    private sealed class Edition(StatusView? status)
    {
        public StatusView? Status => status;

        public TaskCompletionSource<Edition> Next { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
