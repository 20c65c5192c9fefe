using System.Collections.Concurrent;
using Grpc.Core;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Resources;

/// <summary>Clears failures on this node, under the lock of their resource; what failed is probed again.</summary>
internal sealed partial class FailureCleaner(
    ClusterTracker tracker, LocalResources local, ResourceLocks locks, StateWriter writer, NodeIdentity self,
    TimeProvider time, ILogger<FailureCleaner> logger) : RetryingService(time, RetryInterval)
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(500);

    private readonly Signal _signal = new();

    /// <summary>A cleanup that waits for a long action must not hold up those of other resources.</summary>
    private readonly ConcurrentDictionary<ResourceOnNode, bool> _underWay = new();

    /// <summary>Whether a cleanup changes what is recorded of a resource on a node.</summary>
    public static bool HasToForget(ResourceRecord record) =>
        record.Failures > 0 || record.FencedForStop is not null || record.LeftAt is not null || MayNeedOther(record);

    /// <summary>Has a resource that could not run here probed again, as what it lacked may be there now.</summary>
    public void RetryUnfit(string resource) =>
        ClearAsync(resource, record => ResourceOutcome.WhyUnfit(record) is not null, CancellationToken.None)
            .Detach(logger);

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        tracker.FollowWhile(now => !now.Cleanups.IsEmpty, _signal.Set);
        return base.ExecuteAsync(stoppingToken);
    }

    protected override Task TurnAsync(CancellationToken ct)
    {
        var snapshot = tracker.Current;
        var wanted = snapshot.Cleanups.Keys.Where(at => at.Node == self.Node).ToList();

        // What an earlier core recorded must not count as seen by this one: it is looked at first.
        var unseen = wanted.Count == 0 ? [] : Discovery.Unprobed(snapshot, self.Node, self.Incarnation).ToHashSet();
        foreach (var at in wanted.Where(at => !unseen.Contains(InstanceNames.ResourceOf(at.Resource))))
        {
            if (_underWay.TryAdd(at, true))
            {
                CleanAsync(at, ct).Detach(logger);
            }
        }
        return _signal.WaitAsync(wanted.Count == 0 ? Timeout.InfiniteTimeSpan : RetryInterval, Time, ct);
    }

    protected override void Report(Exception failure) => LogWaits(logger, failure.Message);

    // What a guest needs stands in its file, which may have changed since it was read.
    private static bool MayNeedOther(ResourceRecord record) =>
        record is { State: RecordedState.Stopped, Utilization.Count: > 0 };

    private async Task CleanAsync(ResourceOnNode at, CancellationToken ct)
    {
        try
        {
            await ClearAsync(at.Resource, HasToForget, ct);
            await local.FlushAsync(at.Resource, ct);
            var revision = await writer.TryAsync([], [StateWriter.Delete(StateKeys.Cleanup(at.Node, at.Resource))], ct);
            await tracker.WaitForAsync(revision ?? 0, ct);
        }
        catch (RpcException e)
        {
            Report(e);
        }
        finally
        {
            _underWay.TryRemove(at, out _);
        }
    }

    private Task<bool> ClearAsync(string resource, Func<ResourceRecord, bool> isDue, CancellationToken ct) =>
        locks.RunAsync(local.InstanceNameOf(resource), () => Task.FromResult(Clear(resource, isDue)), ct);

    private bool Clear(string resource, Func<ResourceRecord, bool> isDue)
    {
        if (local.Find(resource) is not { } record || !isDue(record))
        {
            return false;
        }
        var clean = ResourceOutcome.Forgiven(record);
        if (MayNeedOther(clean))
        {
            clean.State = RecordedState.Unspecified;
        }
        local.Set(resource, clean);
        return true;
    }
}
