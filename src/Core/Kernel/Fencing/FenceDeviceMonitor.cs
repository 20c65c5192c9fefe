using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// On the leader, checks each fence device periodically, so that a broken one is noticed before it is needed.
/// </summary>
internal sealed partial class FenceDeviceMonitor(
    IQuorum quorum, ClusterTracker tracker, StateWriter writer, FenceDeviceClient deviceClient,
    FenceAgentMetadataStore agents,
    EventRecorder events, TimeProvider time, ILogger<FenceDeviceMonitor> logger) : BackgroundService
{
    /// <summary>Least time between two looks.</summary>
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var changed = new Signal(rest: LookInterval);
        quorum.Changed += changed.Set;
        tracker.FollowWhile(_ => quorum.IsLeader, changed.Set);
        try
        {
            while (true)
            {
                await changed.WaitAsync(quorum.IsLeader ? UntilDue() : Timeout.InfiniteTimeSpan, time, stoppingToken);
                if (!quorum.IsLeader || !deviceClient.IsAvailable)
                {
                    continue;
                }

                var snapshot = tracker.Current;
                foreach (var device in snapshot.OfKind(Object.SpecOneofCase.FenceDevice)
                    .Where(device => UntilDue(snapshot, device) <= TimeSpan.Zero))
                {
                    await CheckAsync(snapshot, device.Name(), stoppingToken);
                }
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The core stops.
        }
    }

    /// <summary>At most a minute, since the clock may be set meanwhile.</summary>
    private TimeSpan UntilDue()
    {
        var snapshot = tracker.Current;
        return snapshot.OfKind(Object.SpecOneofCase.FenceDevice).Select(device => UntilDue(snapshot, device))
            .Append(TimeSpan.FromMinutes(1)).Min();
    }

    private TimeSpan UntilDue(ClusterSnapshot snapshot, Object device) =>
        snapshot.DeviceChecks.TryGetValue(device.Name(), out var last)
            && time.GetUtcNow() - last.Time.ToDateTimeOffset() is { Ticks: >= 0 } age
            ? EffectiveFenceDevice.Of(device.FenceDevice).MonitorInterval - age
            : TimeSpan.Zero;

    private async Task<string> AskAsync(ClusterSnapshot snapshot, string device, CancellationToken ct)
    {
        await agents.LearnAsync(snapshot.Find(Object.SpecOneofCase.FenceDevice, device)!.FenceDevice.Agent, ct);
        var answer = await deviceClient.CheckAsync(snapshot, device, ct);
        return answer.Succeeded ? "" : answer.Reason.Length > 0 ? answer.Reason : "it does not answer";
    }

    private async Task CheckAsync(ClusterSnapshot snapshot, string device, CancellationToken ct)
    {
        string? reason;
        var began = time.GetTimestamp();
        try
        {
            reason = quorum.Pair is not null && ArbiterPolicy.DeviceOf(snapshot)?.Name() == device ? null
                : WatchdogFence.IsDevice(snapshot, device) ? WatchdogFence.Check(snapshot, device)
                : await AskAsync(snapshot, device, ct);
        }
        catch (RpcException e)
        {
            reason = e.Status.Detail;
        }
        // Two nodes check their arbiter themselves, and its failure has a problem of its own: here it is only noted
        // when it answers.
        if (reason is null && !snapshot.Reports.Values.Any(report => report.Arbiter is { Token: not 0 }))
        {
            return;
        }

        reason ??= "";
        var before = snapshot.DeviceChecks.GetValueOrDefault(device);
        var now = time.GetUtcNow().ToTimestamp();
        var record = new DeviceCheckRecord
        {
            Time = now,
            LastAnswer = reason.Length == 0 ? now : before?.LastAnswer,
            Reason = reason,
            Took = Duration.FromTimeSpan(time.GetElapsedTime(began)),
        };
        try
        {
            await tracker.WaitForAsync(await writer.PutAsync(StateKeys.DeviceCheck(device), record, ct), ct);
        }
        catch (RpcException e)
        {
            LogUnwritten(logger, device, e.Status.Detail);
            return;
        }
        if ((before?.Reason ?? "").Length == 0 == (reason.Length == 0))
        {
            return;
        }

        events.Record(reason.Length > 0
            ? EventFactory.About("FenceDevice", device, "FenceDeviceFailed", Severity.Critical,
                $"fence device {device} does not answer: {reason}")
            : EventFactory.About(
                "FenceDevice", device, "FenceDeviceAnswers", Severity.Info, $"fence device {device} answers again"));
    }
}
