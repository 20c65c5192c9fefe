using Grpc.Core;
using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Throttling;
using Microkernel.V1;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// Stops this node's resources when it has had no quorum for as long as <see cref="QuorumLossPolicy"/> allows. It acts
/// alone, as no other node answers.
/// </summary>
internal sealed partial class QuorumGuard : BackgroundService
{
    /// <summary>Time without quorum is measured by looks at the clock, at least this often.</summary>
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(500);

    private readonly IQuorum _quorum;
    private readonly ILeaseHolder _lease;
    private readonly PendingLeave _pendingLeave;
    private readonly LocalResources _local;
    private readonly ResourceRunner _runner;
    private readonly NodeIdentity _self;
    private readonly EventRecorder _events;
    private readonly TimeProvider _time;
    private readonly ILogger<QuorumGuard> _logger;
    private readonly Signal _signal = new();

    public QuorumGuard(
        IQuorum quorum, ILeaseHolder lease, PendingLeave pendingLeave, LocalResources local, ResourceRunner runner,
        NodeIdentity self,
        EventRecorder events, TimeProvider time, ILogger<QuorumGuard> logger)
    {
        (_quorum, _lease, _pendingLeave, _local, _runner) = (quorum, lease, pendingLeave, local, runner);
        (_self, _events, _time, _logger) = (self, events, time, logger);
        _quorum.Changed += _signal.Set;
        _local.Changed += _signal.Set;
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var lost = new PauseAwareStopwatch(_time, LookInterval);
        var told = false;
        try
        {
            while (true)
            {
                if (_quorum.HasQuorum)
                {
                    await _signal.WaitAsync(Timeout.InfiniteTimeSpan, _time, stoppingToken);
                    lost.Restart();
                    told = false;
                    continue;
                }
                var patience = QuorumLossPolicy.PatienceOf(_pendingLeave.Snapshot, _self.Node, _lease.Standing);
                // One of two that takes over is the only voter a moment before it has its quorum: its wait must not
                // count then.
                if (patience == TimeSpan.MaxValue)
                {
                    lost.Restart();
                }

                var since = lost.Look();
                if (since >= patience && NextAction() is not null)
                {
                    if (!told)
                    {
                        _events.Record(MembershipEvents.QuorumLost(_self.Node, since));
                    }

                    told = true;
                    await StopAllAsync(stoppingToken);
                }
                await _signal.WaitAsync(LookInterval, _time, stoppingToken);
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The core stops: resources continue, as for an upgrade.
        }
    }

    private Node.V1.ExecuteRequest? NextAction() =>
        _pendingLeave.Snapshot
        is { Cluster.NoQuorumPolicy: not (NoQuorumPolicy.Freeze or NoQuorumPolicy.Ignore) } snapshot &&
        QuorumLossStops.Of(snapshot, _self.Node, _local.MaybeActive()) is [var next, ..]
            ? next
            : null;

    /// <summary>Ends what must not continue, one after the other: how each ends decides what may follow.</summary>
    private async Task StopAllAsync(CancellationToken ct)
    {
        while (!ct.IsCancellationRequested && !_quorum.HasQuorum && NextAction() is { } request)
        {
            try
            {
                await _runner.ExecuteOwnAsync(request);
            }
            catch (RpcException e)
            {
                LogStopFailed(_logger, request.Resource, e.Status.Detail);
                await Task.Delay(LookInterval, _time, ct);
            }
        }
    }
}
