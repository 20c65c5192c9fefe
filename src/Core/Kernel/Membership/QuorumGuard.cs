using Grpc.Core;
using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Throttling;
using Microkernel.V1;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// Stops this node's resources when it has had no quorum for as long as <see cref="QuorumLossPolicy"/> allows. It acts
/// alone, as no other node answers.
/// </summary>
internal sealed partial class QuorumGuard(
    IQuorum quorum, ILeaseHolder lease, PendingLeave pendingLeave, LocalResources local, ResourceWorkers workers,
    NodeIdentity self, EventRecorder events, TimeProvider time, ILogger<QuorumGuard> logger) : Controller
{
    /// <summary>Time without quorum is measured by reading the clock at least this often.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    private PauseAwareStopwatch? _lost;
    private bool _isReported;

    private TimeSpan Timeout => QuorumLossPolicy.TimeoutOf(pendingLeave.Snapshot, self.Node, lease.Standing);

    public override void Watch(Triggers on) => on.Quorum();

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        if (quorum.HasQuorum)
        {
            _lost = null;
            _isReported = false;
            return null;
        }

        _lost ??= new PauseAwareStopwatch(time, PollInterval);
        var timeout = Timeout;
        // One of two that takes over is the only voter a moment before it has its quorum: its wait must not count then.
        if (timeout == TimeSpan.MaxValue)
        {
            _lost.Restart();
        }

        var since = _lost.Read();
        if (since >= timeout && NextAction() is not null)
        {
            if (!_isReported)
            {
                events.Record(MembershipEvents.QuorumLost(self.Node, since));
            }

            _isReported = true;
            await StopAllAsync(ct);
        }

        return PollInterval;
    }

    private Node.V1.ExecuteRequest? NextAction() =>
        pendingLeave.Snapshot
        is { Cluster.NoQuorumPolicy: not (NoQuorumPolicy.Freeze or NoQuorumPolicy.Ignore) } snapshot &&
        QuorumLossStops.Of(snapshot, self.Node, local.MaybeActive()) is [var next, ..]
            ? next
            : null;

    /// <summary>Ends what must not continue, one after the other: how each ends decides what may follow.</summary>
    private async Task StopAllAsync(CancellationToken ct)
    {
        while (!ct.IsCancellationRequested && !quorum.HasQuorum && Timeout != TimeSpan.MaxValue
            && NextAction() is { } request)
        {
            try
            {
                await workers.ExecuteOwnIfAsync(request, () => !quorum.HasQuorum);
            }
            catch (RpcException e)
            {
                LogStopFailed(logger, request.Resource, e.Status.Detail);
                await Task.Delay(PollInterval, time, ct);
            }
        }
    }

    [LoggerMessage(1600, LogLevel.Error, "Without quorum, {Resource} could not be stopped: {Reason}",
        EventName = "QuorumStopFailed")]
    private static partial void LogStopFailed(ILogger logger, string resource, string reason);
}
