using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// On the leader, checks each fence device periodically, so that a broken one is noticed before it is needed.
/// </summary>
internal sealed class FenceDeviceMonitor(
    IQuorum quorum, LeaderWriter writer, FenceDeviceClient deviceClient, FenceAgentMetadataStore agents,
    EventRecorder events, TimeProvider time) : Controller(minInterval: TimeSpan.FromSeconds(1))
{
    /// <summary>The longest wait, since the clock may be set meanwhile.</summary>
    private static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(1);

    public override TimeSpan RetryInterval => TimeSpan.FromSeconds(1);

    public override void Watch(Triggers on) => on.Store();

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var devices = snapshot.OfKind(Object.SpecOneofCase.FenceDevice).ToList();
        foreach (var device in devices.Where(one => deviceClient.IsAvailable && UntilDue(snapshot, one).Ticks <= 0))
        {
            await CheckAsync(snapshot, device.Name(), ct);
        }

        return devices.Select(device => UntilDue(snapshot, device)).Append(WaitMax).Min();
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
        catch (RpcException e) when (!ct.IsCancellationRequested)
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
        var wasFailing = before is { Reason.Length: > 0 };
        var isFailing = reason.Length > 0;
        if (await writer.CommitAndWaitAsync(new Transaction().Put(Tables.DeviceChecks, device, record), ct) is null
            || wasFailing == isFailing)
        {
            return;
        }

        events.Record(isFailing
            ? EventFactory.About("FenceDevice", device, "FenceDeviceFailed", Severity.Critical,
                $"fence device {device} fails its check: {reason}")
            : EventFactory.About(
                "FenceDevice", device, "FenceDeviceAnswers", Severity.Info, $"fence device {device} answers again"));
    }
}
