using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>Asks a target about its running node, and records the answer for <see cref="FenceTrust"/>.</summary>
internal sealed class FenceTargetCheck(
    FenceDeviceClient devices, INodeClients nodes, StateWriter writer, ClusterTracker tracker, NodeIdentity self,
    TimeProvider time)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    /// <summary>A device can report "off" a moment before its host stops.</summary>
    private static readonly TimeSpan RunDown = TimeSpan.FromSeconds(1);

    /// <summary>A question would stand in the way of the fence action.</summary>
    public static bool MustWait(ClusterSnapshot snapshot) =>
        snapshot.InFlightFencings.Count > 0 || snapshot.Members.Values.Any(one => one.State == MemberState.Unclean);

    /// <summary>Returns whether the device has answered about a node that was running.</summary>
    public async Task<bool> RunAsync(ClusterSnapshot snapshot, string node, FencingStep step, CancellationToken ct)
    {
        // A running node can be cut off from its storage.
        if (UnfencingPolicy.IsNeeded(snapshot, step.Device))
        {
            return true;
        }

        if (!await AnswersAsync(node, ct))
        {
            return false;
        }

        var (power, _) = await devices.AskAsync(snapshot, node, step, ct);
        var key = FenceTrust.KeyOf(snapshot, node, step);
        var saidOff = power == Power.Off;
        if (power is not (Power.On or Power.Off)
            || tracker.Current.FenceTargets.GetValueOrDefault(key)?.SaidOff == saidOff)
        {
            return power != Power.Unknown;
        }

        if (saidOff && !await StillRunsAsync(snapshot, node, ct))
        {
            return false;
        }

        var record = new FenceTargetRecord { SaidOff = saidOff, Since = time.GetUtcNow().ToTimestamp() };
        var change = new Transaction().IfUnchanged(Tables.Members, node, snapshot);
        return await writer.CommitAndWaitAsync(change.Put(Tables.FenceTargets, key, record), ct) is not null;
    }

    /// <summary>Heartbeats do not do for this: a host counts as heard for a while after it has lost power.</summary>
    private async Task<bool> StillRunsAsync(ClusterSnapshot before, string node, CancellationToken ct)
    {
        await Task.Delay(RunDown, time, ct);
        return await AnswersAsync(node, ct) && tracker.Current.Reports.GetValueOrDefault(node)?.Incarnation
            == before.Reports.GetValueOrDefault(node)?.Incarnation;
    }

    private async Task<bool> AnswersAsync(string node, CancellationToken ct)
    {
        try
        {
            if (node != self.Node)
            {
                await nodes.For(node).CheckAsync(new(), deadline: time.DeadlineAfter(Timeout), cancellationToken: ct);
            }

            return true;
        }
        catch (Exception e) when (e is RpcException or KeyNotFoundException)
        {
            return false;
        }
    }
}
