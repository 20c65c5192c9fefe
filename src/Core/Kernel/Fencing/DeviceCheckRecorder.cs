using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>Stores what checks have found: whether a device works, and what it says of a running node.</summary>
internal sealed class DeviceCheckRecorder(
    INodeClients nodes, StateWriter writer, ClusterTracker tracker, EventRecorder events, NodeIdentity self,
    TimeProvider time)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    /// <summary>A device can report "off" a moment before its host stops.</summary>
    private static readonly TimeSpan RunDown = TimeSpan.FromSeconds(1);

    public async Task RecordDeviceAsync(
        LeaderWriter leader, string device, AskDeviceResponse result, CancellationToken ct)
    {
        var before = tracker.Current.DeviceChecks.GetValueOrDefault(device);
        var now = time.GetUtcNow().ToTimestamp();
        var record = new DeviceCheckRecord
        {
            Time = now,
            LastAnswer = result.Works ? now : before?.LastAnswer,
            Reason = result.Works ? "" : result.Reason.Length > 0 ? result.Reason : "it does not answer",
            Took = result.Took,
            OnlyToFence = result.Answer == CheckFenceStepResponse.Types.Answer.OnlyToFence,
        };
        var worked = before is not { Reason.Length: > 0 };
        if (await leader.CommitAndWaitAsync(new Transaction().Put(Tables.DeviceChecks, device, record), ct) is null
            || worked == result.Works)
        {
            return;
        }

        events.Record(result.Works
            ? EventFactory.About(
                "FenceDevice", device, "FenceDeviceAnswers", Severity.Info, $"fence device {device} answers again")
            : EventFactory.About("FenceDevice", device, "FenceDeviceFailed", Severity.Critical,
                $"fence device {device} fails its check: {record.Reason}"));
    }

    /// <summary>Records an answer for <see cref="FenceTrust"/>. The node was running before the question.</summary>
    public async Task RecordPowerAsync(CheckTarget target, bool saidOff, CancellationToken ct)
    {
        var key = FenceTrust.KeyOf(target.Snapshot, target.Node, target.Step);
        var outlet = FenceTrust.OutletOf(target.Snapshot, target.Node, target.Step);
        var known = tracker.Current.FenceTargets.GetValueOrDefault(key);
        if ((known?.SaidOff == saidOff && known.Outlet == outlet)
            || (saidOff && !await StillRunsAsync(target.Snapshot, target.Node, ct)))
        {
            return;
        }

        // The record of a node that has just joined keeps changing, and its devices must not wait for another check.
        var isSameCore = (target with { Snapshot = tracker.Current }) is { MustBeOn: true } now
            && now.Incarnation == target.Incarnation;
        var basis = !saidOff && isSameCore ? tracker.Current : target.Snapshot;
        var record = new FenceTargetRecord
        {
            SaidOff = saidOff,
            Since = time.GetUtcNow().ToTimestamp(),
            Outlet = outlet,
        };
        var change = new Transaction().IfUnchanged(Tables.Members, target.Node, basis);
        await writer.CommitAndWaitAsync(change.Put(Tables.FenceTargets, key, record), ct);
    }

    /// <summary>Heartbeats do not do for this: a host counts as heard for a while after it has lost power.</summary>
    public async Task<bool> IsRunningAsync(string node, CancellationToken ct)
    {
        try
        {
            if (node != self.Node)
            {
                await nodes.For(node).CheckAsync(new(), deadline: time.DeadlineAfter(Timeout), cancellationToken: ct);
            }

            return true;
        }
        catch (Exception e) when (e is RpcException or KeyNotFoundException && !ct.IsCancellationRequested)
        {
            return false;
        }
    }

    private async Task<bool> StillRunsAsync(ClusterSnapshot before, string node, CancellationToken ct)
    {
        await Task.Delay(RunDown, time, ct);
        return await IsRunningAsync(node, ct) && tracker.Current.Reports.GetValueOrDefault(node)?.Incarnation
            == before.Reports.GetValueOrDefault(node)?.Incarnation;
    }
}
