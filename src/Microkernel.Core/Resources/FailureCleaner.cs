using Microkernel.Core.State;
using Microkernel.Core.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Core.Resources;

/// <summary>Clears failures on this node when an operator asks; what failed is probed again.</summary>
internal sealed partial class FailureCleaner : RetryingService
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(500);

    private readonly ClusterTracker _tracker;
    private readonly LocalResources _local;
    private readonly StateWriter _writer;
    private readonly NodeIdentity _self;
    private readonly TimeProvider _time;
    private readonly ILogger<FailureCleaner> _logger;
    private readonly Signal _signal = new();

    public FailureCleaner(
        ClusterTracker tracker, LocalResources local, StateWriter writer, NodeIdentity self, TimeProvider time,
        ILogger<FailureCleaner> logger)
        : base(time, RetryInterval)
    {
        (_tracker, _local, _writer, _self, _time, _logger) = (tracker, local, writer, self, time, logger);
        _tracker.FollowWhile(now => !now.Cleanups.IsEmpty, _signal.Set);
    }

    /// <summary>Whether a cleanup changes what is recorded of a resource on a node.</summary>
    public static bool HasToForget(ResourceRecord record) =>
        record.Failures > 0 || record.FencedForStop is not null || record.LeftAt is not null || MayNeedOther(record);

    protected override async Task TurnAsync(CancellationToken ct)
    {
        var snapshot = _tracker.Current;
        var wanted = snapshot.Cleanups.Keys.Where(at => at.Node == _self.Node).ToList();
        // What an earlier core recorded must not count as seen by this one: it is looked at first.
        var unseen = wanted.Count == 0 ? [] : Discovery.Unprobed(snapshot, _self.Node, _self.Incarnation).ToHashSet();
        foreach (var at in wanted.Where(at => !unseen.Contains(InstanceNames.ResourceOf(at.Resource))))
        {
            await CleanAsync(at, ct);
        }

        await _signal.WaitAsync(Timeout.InfiniteTimeSpan, _time, ct);
    }

    protected override void Report(Exception failure) => LogWaits(_logger, failure.Message);

    // What a guest needs stands in its file, which may have changed since it was read.
    private static bool MayNeedOther(ResourceRecord record) =>
        record is { State: RecordedState.Stopped, Utilization.Count: > 0 };

    private async Task CleanAsync(ResourceOnNode at, CancellationToken ct)
    {
        if (_local.Find(at.Resource) is { } record && HasToForget(record))
        {
            var clean = ResourceOutcome.Forgiven(record);
            if (MayNeedOther(clean))
            {
                clean.State = RecordedState.Unspecified;
            }

            _local.Set(at.Resource, clean);
            await _local.FlushAsync(at.Resource, ct);
        }
        await _writer.TryAsync([], [StateWriter.Delete(StateKeys.Cleanup(at.Node, at.Resource))], ct);
    }
}
