using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Threading;

namespace Microkernel.Kernel.Heartbeat;

internal sealed partial class HeartbeatConfigurator
{
    async Task<string> IHeartbeatHandover.HandOverAsync(
        DriverConnection old, DriverConnection successor, CancellationToken ct)
    {
        using var turn = await _configuring.EnterAsync(ct);
        if (Build(tracker.Current) is not { } request)
        {
            return "there are no rings yet";
        }

        var wanted = peers.All.Where(peer => peer.Change.State == PeerState.Heard)
            .Select(peer => peer.Change.Node).Where(PeersOf(request).Contains).ToHashSet();
        _listeningTo = null;
        await ConfigureAsync(successor, request, ct);
        await WaitUntilHeardAsync(successor, wanted, request.Timeout.ToTimeSpan(), ct);
        // A swap may begin before the core has listened to anybody.
        ListenTo(successor, request, reset: false);
        _listeningTo = successor;
        return wanted.Count == 0 ? "no peer is heard"
            : $"{string.Join(", ", wanted.Order())} heard by the new instance";
    }

    async Task IHeartbeatHandover.TakeBackAsync(DriverConnection old, CancellationToken ct)
    {
        using var turn = await _configuring.EnterAsync(ct);
        Wake();
        _listeningTo = old;
        if (Build(tracker.Current) is not { } request)
        {
            return;
        }

        await ConfigureAsync(old, request, ct);
        ListenTo(old, request, reset: false);
    }

    private async Task WaitUntilHeardAsync(
        DriverConnection driver, IReadOnlySet<string> wanted, TimeSpan silence, CancellationToken ct)
    {
        var limit = silence * 2 > HandoverMin ? silence * 2 : HandoverMin;
        using var over = new CancellationTokenSource(limit, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, over.Token);
        while (true)
        {
            var next = driver.Known.NextChange;
            var heard = driver.Known.Peers.Where(peer => peer.State == PeerState.Heard).Select(peer => peer.Node);
            var missing = wanted.Except(heard).Order().ToList();
            if (missing.Count == 0)
            {
                return;
            }

            try
            {
                await next.WaitHereAsync(either.Token);
            }
            catch (OperationCanceledException) when (over.IsCancellationRequested)
            {
                throw new SwapFailedException(
                    $"the new instance did not hear {string.Join(", ", missing)} within {limit.TotalSeconds} s");
            }
        }
    }
}
