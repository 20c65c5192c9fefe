using Grpc.Core;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Answer = Microkernel.V1.CheckFenceStepResponse.Types.Answer;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// Asks a node's power devices for a few seconds whether it is on. The questions do not wait for a fence action, which
/// can hang for a minute just when the node stays on.
/// </summary>
internal sealed class PowerGlance(FenceDeviceClient devices, DeviceCheck check, INodeClients nodes, TimeProvider time)
{
    private static readonly TimeSpan LimitMin = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan LimitMax = TimeSpan.FromSeconds(15);

    /// <summary>Returns a device that says "on"; null if none does in time.</summary>
    public async Task<string?> FindOnAsync(ClusterSnapshot snapshot, string node, CancellationToken ct)
    {
        var targets =
            from level in FencingLevels.Of(snapshot, node)
            from step in level.FencingLevel.Devices.Index()
            where FencingLevels.SwitchesPower(snapshot, node, step.Item)
            select CheckTarget.Of(snapshot, level.Metadata.Name, (uint)step.Index);
        var answers = await Task.WhenAll(targets.DistinctBy(target => target.Key).Select(async target =>
            (target.Device, Said: await (devices.IsAvailable ? AskAsync(target, ct) : RelayAsync(target, ct)))));
        return answers.FirstOrDefault(answer => answer.Said.Answer == Answer.On).Device;
    }

    /// <summary>Asks through this node's driver.</summary>
    public async Task<AskDeviceResponse> AskAsync(CheckTarget target, CancellationToken ct)
    {
        var (power, _) = await devices.AskAsync(
            target.Snapshot, target.Node, target.Step, ct, LimitOf(target), skipsQueue: true);
        return new() { Answer = power == Power.On ? Answer.On : Answer.Unspecified };
    }

    /// <summary>A device that is known to be slow gets twice the time of its last check.</summary>
    private static TimeSpan LimitOf(CheckTarget target) =>
        target.Snapshot.DeviceChecks.GetValueOrDefault(target.Device) is { Reason: "", Took: { } took }
            ? TimeSpan.FromTicks(Math.Clamp(2 * took.ToTimeSpan().Ticks, LimitMin.Ticks, LimitMax.Ticks))
            : LimitMin;

    /// <summary>A witness has no fencing driver.</summary>
    private async Task<AskDeviceResponse> RelayAsync(CheckTarget target, CancellationToken ct)
    {
        var request = new AskDeviceRequest
        {
            Level = target.Level,
            DeviceIndex = target.Index,
            Revision = target.Snapshot.Revision,
            SkipsQueue = true,
        };
        var deadline = time.DeadlineAfter(LimitOf(target) + FencingTimeouts.RelayMargin);
        try
        {
            return await nodes.For(check.AskerOf(target))
                .AskDeviceAsync(request, deadline: deadline, cancellationToken: ct);
        }
        catch (Exception e) when (e is RpcException or KeyNotFoundException && !ct.IsCancellationRequested)
        {
            return new();
        }
    }
}
