using Grpc.Core;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// Stops this node's resources after a fence device has cut off its storage but not its power: other nodes have started
/// them, and storage fencing does not take away its addresses.
/// </summary>
internal sealed partial class StorageFencedGuard(
    LocalResources local, ResourceWorkers workers, NodeIdentity self, EventRecorder events,
    ILogger<StorageFencedGuard> logger) : Controller
{
    private bool _isReported;

    public override TimeSpan RetryInterval => TimeSpan.FromSeconds(1);

    public override void Watch(Triggers on) => on.While(now => UnfencingPolicy.MustReboot(now, self.Node));

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var isFenced = UnfencingPolicy.MustReboot(snapshot, self.Node);
        if (isFenced && !_isReported)
        {
            events.Record(MembershipEvents.CutOff(self.Node));
        }

        _isReported = isFenced;
        return !isFenced || await StopAllAsync(snapshot, ct) ? null : RetryInterval;
    }

    /// <summary>Stops each resource once, before what it depends on; answers whether nothing is left that could be
    /// tried.</summary>
    private async Task<bool> StopAllAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var done = true;
        foreach (var resource in StopSequence.Sort(snapshot, local.MaybeActive()))
        {
            // What hangs on the storage cannot stop: the reboot ends it.
            if (ct.IsCancellationRequested || local.Find(resource) is { State: RecordedState.StopFailed })
            {
                continue;
            }

            try
            {
                await workers.ExecuteOwnAsync(
                    new() { Resource = resource, Order = Order.Stop, Reason = "this node was cut from its storage" });
            }
            catch (RpcException e)
            {
                LogStopFailed(logger, resource, e.Status.Detail);
                done = false;
            }
        }
        return done;
    }

    [LoggerMessage(
        1540, LogLevel.Error, "{Resource} does not stop on this node, which was cut from its storage: {Reason}",
        EventName = "CutOffStopFailed")]
    private static partial void LogStopFailed(ILogger logger, string resource, string reason);
}
