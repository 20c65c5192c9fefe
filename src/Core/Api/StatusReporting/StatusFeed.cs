using System.Runtime.CompilerServices;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>
/// Builds the status for all who follow it: watchers, notifications and the log of problems. Those who ask at about the
/// same time share one status, which nobody may change. Nothing is built while nobody asks.
/// </summary>
internal sealed class StatusFeed(
    KernelContext kernel, StatusBuilder builder, LocalStatus local, ClusterTracker tracker, IQuorum quorum,
    PeerTable peers, TimeProvider time) : Controller
{
    /// <summary>The status of a large cluster takes its time: it may cost a twentieth of a processor.</summary>
    private const int RestShare = 20;

    /// <summary>Longest time without an answer to a watcher.</summary>
    private static readonly TimeSpan Beat = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan RestMin = TimeSpan.FromMilliseconds(100);

    private TaskCompletionSource<GetStatusResponse>? _next;

    public override void Watch(Triggers on) => quorum.Changed += () => kernel.Post(() => local.ObserveQuorum());

    /// <summary>Returns the next status, which knows all that has happened before this call.</summary>
    public Task<GetStatusResponse> NextAsync(CancellationToken ct) => kernel.InvokeAsync(() =>
    {
        _next ??= new();
        Wake();
        return _next.Task.WaitAsync(ct);
    });

    /// <summary>Returns the status now, and after each change; a slow reader gets only the newest.</summary>
    public async IAsyncEnumerable<GetStatusResponse> FollowAsync([EnumeratorCancellation] CancellationToken ct)
    {
        var changed = new Signal();
        tracker.Changed += changed.Set;
        quorum.Changed += changed.Set;
        peers.Changed += changed.Set;
        try
        {
            yield return await builder.BuildAsync();
            while (true)
            {
                await changed.WaitAsync(Beat, time, ct);
                yield return await NextAsync(ct);
            }
        }
        finally
        {
            tracker.Changed -= changed.Set;
            quorum.Changed -= changed.Set;
            peers.Changed -= changed.Set;
        }
    }

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        if (_next is { } waiting)
        {
            _next = null;
            var building = builder.BuildAsync();
            await building.Ended();
            var rest = builder.Took * RestShare;
            waiting.SetFromTask(building);
            // On a starved host most of that time was waiting, and notifications must not be minutes late.
            await Task.Delay(rest < RestMin ? RestMin : rest > Beat ? Beat : rest, time, ct);
        }
        return null;
    }
}
