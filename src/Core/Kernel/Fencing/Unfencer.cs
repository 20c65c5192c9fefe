using Microkernel.Driver.V1;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// On the leader, has joining nodes unfenced by the devices that require it. The agent runs on the node itself: it is
/// that node's own key that is registered.
/// </summary>
internal sealed partial class Unfencer(
    FenceDeviceDispatcher devices, LeaderToken leader, PeerTable peers, NodeIdentity self, EventRecorder events,
    FencingCoordinator fencing, InFlightFencing inFlight, KernelContext context, TimeProvider time,
    ILogger<Unfencer> logger)
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(2);

    private readonly HashSet<string> _busy = [];
    private readonly HashSet<string> _failing = [];

    /// <summary>Begins what can be begun now; it does not wait for the end.</summary>
    public void Dispatch(ClusterSnapshot snapshot, CancellationToken ct)
    {
        foreach (var (node, report) in snapshot.Reports)
        {
            var isDue = !report.Left && !IsBeingFenced(node) && !UnfencingPolicy.MustReboot(snapshot, node)
                && UnfencingPolicy.Missing(snapshot, node).Any();
            if (isDue && (node == self.Node || peers.Find(node)?.Change.State == PeerState.Heard) && _busy.Add(node))
            {
                context.Spawn(UnfenceAsync(snapshot, node, ct));
            }
        }
    }

    /// <summary>An "on" after the fencing's "off" would give the storage back to what still runs there.</summary>
    private bool IsBeingFenced(string node) => fencing.IsBeingFenced(node) || inFlight.MayHit(node);

    private async Task UnfenceAsync(ClusterSnapshot snapshot, string node, CancellationToken ct)
    {
        try
        {
            var missing = UnfencingPolicy.Missing(snapshot, node).ToHashSet();
            foreach (var level in FencingLevels.Of(snapshot, node))
            {
                foreach (var (index, step) in level.FencingLevel.Devices.Index())
                {
                    if (missing.Remove(step.Device) && !IsBeingFenced(node))
                    {
                        Report(await devices.RunAsync(snapshot, node, level, index, powerOn: true, leader, ct, node));
                    }
                }
            }
        }
        finally
        {
            await Task.Delay(RetryInterval, time, ct).Ended();
            _busy.Remove(node);
        }
    }

    private void Report(V1.FenceShot shot)
    {
        if (shot.Succeeded)
        {
            LogUnfenced(logger, shot.Device, shot.By);
            _failing.Remove(shot.By);
            return;
        }

        LogNotUnfenced(logger, shot.Device, shot.By, shot.Reason);
        if (_failing.Add(shot.By))
        {
            events.Record(EventFactory.About("Node", shot.By, "UnfencingFailed", V1.Severity.Critical,
                $"{shot.By} could not be unfenced by {shot.Device} and runs nothing: {shot.Reason}"));
        }
    }

    [LoggerMessage(1530, LogLevel.Information, "{Device} has unfenced {Node}", EventName = "LetIn")]
    private static partial void LogUnfenced(ILogger logger, string device, string node);

    [LoggerMessage(1531, LogLevel.Error, "{Device} could not unfence {Node}: {Reason}", EventName = "NotLetIn")]
    private static partial void LogNotUnfenced(ILogger logger, string device, string node, string reason);
}
