using Grpc.Core;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// Stops this node's resources after a fence device has cut off its storage but not its power: other nodes have started
/// them, and storage fencing does not take away its addresses.
/// </summary>
internal sealed partial class StorageFencedGuard : BackgroundService
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    private readonly ClusterTracker _tracker;
    private readonly LocalResources _local;
    private readonly ResourceRunner _runner;
    private readonly NodeIdentity _self;
    private readonly EventRecorder _events;
    private readonly TimeProvider _time;
    private readonly ILogger<StorageFencedGuard> _logger;
    private readonly Signal _signal = new();

    public StorageFencedGuard(
        ClusterTracker tracker, LocalResources local, ResourceRunner runner, NodeIdentity self, EventRecorder events,
        TimeProvider time, ILogger<StorageFencedGuard> logger)
    {
        (_tracker, _local, _runner, _self, _events, _time, _logger) =
            (tracker, local, runner, self, events, time, logger);
        _tracker.FollowWhile(now => UnfencingPolicy.MustReboot(now, self.Node), _signal.Set);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var told = false;
        while (!stoppingToken.IsCancellationRequested)
        {
            var wait = Timeout.InfiniteTimeSpan;
            if (UnfencingPolicy.MustReboot(_tracker.Current, _self.Node))
            {
                if (!told)
                {
                    _events.Record(MembershipEvents.CutOff(_self.Node));
                }

                told = true;
                if (!await StopAllAsync(stoppingToken))
                {
                    wait = RetryInterval;
                }
            }
            else
            {
                told = false;
            }
            await _signal.WaitAsync(wait, _time, stoppingToken).Ended();
        }
    }

    /// <summary>Stops each resource once, before what it depends on; answers whether nothing is left that could be
    /// tried.</summary>
    private async Task<bool> StopAllAsync(CancellationToken ct)
    {
        var done = true;
        foreach (var resource in StopSequence.Sort(_tracker.Current, _local.MaybeActive()))
        {
            // What hangs on the storage cannot stop: the reboot ends it.
            if (ct.IsCancellationRequested || _local.Find(resource) is { State: RecordedState.StopFailed })
            {
                continue;
            }

            try
            {
                await _runner.ExecuteOwnAsync(
                    new() { Resource = resource, Order = Order.Stop, Reason = "this node was cut from its storage" });
            }
            catch (RpcException e)
            {
                LogStopFailed(_logger, resource, e.Status.Detail);
                done = false;
            }
        }
        return done;
    }
}
