using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Fencing;

/// <summary>Runs one action of a fence device for the leader, on this node or on another.</summary>
internal sealed class FenceDeviceDispatcher(
    FenceDeviceClient deviceClient, WatchdogFence watchdog, UnfencedDevices unfenced, INodeClients nodes,
    DeviceCredibility credibility, NodeIdentity self, TimeProvider time)
{
    /// <summary>By node. Its "on" runs on the node itself, and must not overtake an "off" that runs here.</summary>
    private readonly Dictionary<string, FifoLock> _storageActions = [];

    /// <summary>Switches a node off or on by a step of a level. A failure is a result, never an exception.</summary>
    /// <remarks>Unless the caller names a node, the agent runs on this one or, without a driver, on another.</remarks>
    public async Task<FenceShot> RunAsync(
        ClusterSnapshot snapshot, string target, Object level, int index, bool powerOn, LeaderToken leader,
        CancellationToken ct, string? by = null, bool expires = false, TimeSpan? until = null)
    {
        var step = level.FencingLevel.Devices[index];
        _storageActions.TryAdd(target, new FifoLock());
        using var turn = UnfencingPolicy.IsNeeded(snapshot, step.Device)
            ? await _storageActions[target].EnterAsync(ct)
            : null;
        var isWatchdog = WatchdogFence.IsDevice(snapshot, step.Device);
        by ??= isWatchdog || deviceClient.IsAvailable ? self.Node : HelperOf(snapshot, target);
        var token = leader.Next();
        var request = new ShootRequest
        {
            OperationId = $"{(by == target ? "unfence" : "fence")}-{token.Term}-{token.Step}",
            Term = token.Term,
            Step = token.Step,
            Target = target,
            Level = level.Metadata.Name,
            DeviceIndex = (uint)index,
            Revision = snapshot.Revision,
            PowerOn = powerOn,
            EndsWithCall = expires,
        };
        var began = time.GetTimestamp();
        ShootResponse response;
        try
        {
            response = isWatchdog
                ? await watchdog.WaitAsync(target, step.Device, powerOn, leader, ct)
                : await SendAsync(snapshot, by, step, request, until, ct);
        }
        catch (RpcException e) when (!ct.IsCancellationRequested)
        {
            response = new ShootResponse { Reason = e.Status.Detail };
        }

        return new FenceShot
        {
            Level = level.FencingLevel.Level,
            Device = step.Device,
            By = by ?? self.Node,
            Action = powerOn ? "on" : "off",
            Succeeded = response.Succeeded,
            Reason = response.Reason,
            Advisory = response.Advisory,
            Took = Duration.FromTimeSpan(time.GetElapsedTime(began)),
        };
    }

    /// <summary>Runs a request through this node's fencing driver; an "off" at most until an uptime.</summary>
    public async Task<ShootResponse> ExecuteAsync(
        ClusterSnapshot snapshot, FencingStep step, ShootRequest request, CancellationToken ct, TimeSpan? until = null)
    {
        var token = new FencingToken { Term = request.Term, Step = request.Step };
        if (!request.PowerOn)
        {
            if (await credibility.FindObjectionAsync(snapshot, request.Target, step, ct) is { } objection)
            {
                return new ShootResponse { Reason = $"not used: {objection}" };
            }

            return ResponseOf(await deviceClient.TakeAsync(
                snapshot, request.Target, step, request.OperationId, token, ct, request.EndsWithCall, until));
        }

        var answer = await deviceClient.UseAsync(
            snapshot, request.Target, step, FenceAction.On, request.OperationId, token, ct);
        if (request.Target == self.Node && answer.Succeeded)
        {
            unfenced.Add(step.Device, UnfencingPolicy.Fingerprint(snapshot, self.Node, step));
        }

        return ResponseOf(new FenceStepResult(answer.Succeeded, answer.Reason, Advisory: false));
    }

    private async Task<ShootResponse> SendAsync(
        ClusterSnapshot snapshot, string? by, FencingStep step, ShootRequest request, TimeSpan? until,
        CancellationToken ct)
    {
        using var session = await deviceClient.Sessions.ClaimAsync(DeviceAddress.Of(snapshot, request.Target, step));
        var timeout = FencingTimeouts.Of(snapshot, step).Timeout + FencingTimeouts.AnswerMargin
            + FencingTimeouts.RelayMargin;
        return by is null ? new ShootResponse { Reason = "no node with a fencing driver is online" }
            : by == self.Node ? await ExecuteAsync(snapshot, step, request, ct, until)
            : await nodes.For(by).ShootAsync(request, deadline: time.DeadlineAfter(timeout), cancellationToken: ct);
    }

    private string? HelperOf(ClusterSnapshot snapshot, string target) => snapshot.Members
        .Where(member => member.Value.State == MemberState.Online && member.Key != target && member.Key != self.Node)
        .Select(member => member.Key).OrderByDescending(node => CanFence(snapshot, node))
        .ThenBy(node => node, StringComparer.Ordinal).FirstOrDefault();

    public static bool CanFence(ClusterSnapshot snapshot, string node) =>
        snapshot.Reports.GetValueOrDefault(node)?.Drivers.Any(driver =>
            driver.State == (int)Microkernel.V1.DriverState.Active
            && driver.Capabilities.Contains((int)Capability.Fencing)) == true;

    private static ShootResponse ResponseOf(FenceStepResult result) => new()
    {
        Succeeded = result.Succeeded,
        Advisory = result.Advisory,
        Reason = result.Succeeded ? "" : result.Reason,
    };
}
