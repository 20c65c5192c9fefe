using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// Dispatches one action of a fence device for the leader: to this node or, if it has no active fencing driver, to
/// another.
/// </summary>
internal sealed class FenceDeviceDispatcher(
    FenceDeviceClient deviceClient, WatchdogFence watchdog, INodeClients nodes, NodeIdentity self, TimeProvider time)
{
    /// <summary>Takes a node's power by a step of a level, or gives it back; a failure is an answer, never an
    /// exception.</summary>
    public async Task<FenceShot> RunAsync(
        ClusterSnapshot snapshot, string target, Object level, int index, bool powerOn, LeaderToken leader,
        CancellationToken ct)
    {
        var step = level.FencingLevel.Devices[index];
        var shot = new FenceShot
        {
            Level = level.FencingLevel.Level,
            Device = step.Device,
            By = self.Node,
            Action = powerOn ? "on" : "off",
        };
        var began = time.GetTimestamp();
        try
        {
            (shot.Succeeded, shot.Reason) =
                WatchdogFence.IsDevice(snapshot, step.Device)
                    ? await watchdog.WaitAsync(target, step.Device, powerOn, leader, ct)
                : deviceClient.IsAvailable ? await HereAsync(snapshot, target, step, powerOn, leader, shot, ct)
                : await ElsewhereAsync(snapshot, target, level, index, powerOn, leader, shot, ct);
        }
        catch (RpcException e) when (!ct.IsCancellationRequested)
        {
            shot.Reason = e.Status.Detail;
        }
        shot.Took = Duration.FromTimeSpan(time.GetElapsedTime(began));
        return shot;
    }

    private async Task<(bool, string)> HereAsync(
        ClusterSnapshot snapshot, string target, FencingStep step, bool powerOn, LeaderToken leader, FenceShot shot,
        CancellationToken ct)
    {
        var token = leader.Next();
        if (powerOn)
        {
            var answer = await deviceClient.UseAsync(
                snapshot, target, step, FenceAction.On, OperationId(token), token, ct);
            return (answer.Succeeded, answer.Succeeded ? "" : Describe(answer.Reason, answer.Output));
        }
        var taken = await deviceClient.TakeAsync(snapshot, target, step, OperationId(token), token, ct);
        shot.Advisory = taken.Advisory;
        return (taken.Succeeded, taken.Succeeded ? "" : Describe(taken.Reason, taken.Output));
    }

    private async Task<(bool, string)> ElsewhereAsync(
        ClusterSnapshot snapshot, string target, Object level, int index, bool powerOn, LeaderToken leader,
        FenceShot shot, CancellationToken ct)
    {
        var helper = snapshot.Members.Where(member =>
                member.Value.State == MemberState.Online && member.Key != target && member.Key != self.Node)
            .Select(member => member.Key).OrderByDescending(node => CanFence(snapshot, node))
            .ThenBy(node => node, StringComparer.Ordinal).FirstOrDefault();
        if (helper is null)
        {
            return (false, "no node with a fencing driver is online");
        }

        shot.By = helper;
        var token = leader.Next();
        var timeout = FencingTimeouts.Of(snapshot, level.FencingLevel.Devices[index]).Timeout
            + FencingTimeouts.AnswerMargin + FencingTimeouts.RelayMargin;
        var response = await nodes.For(helper).ShootAsync(
            new ShootRequest
            {
                OperationId = OperationId(token),
                Term = token.Term,
                Step = token.Step,
                Target = target,
                Level = level.Metadata.Name,
                DeviceIndex = (uint)index,
                Revision = snapshot.Revision,
                PowerOn = powerOn,
            },
            deadline: time.DeadlineAfter(timeout), cancellationToken: ct);
        shot.Advisory = response.Advisory;
        return (response.Succeeded, response.Reason);
    }

    private static bool CanFence(ClusterSnapshot snapshot, string node) =>
        snapshot.Reports.GetValueOrDefault(node)?.Drivers.Any(driver =>
            driver.State == (int)Microkernel.V1.DriverState.Active
            && driver.Capabilities.Contains((int)Capability.Fencing)) == true;

    private static string OperationId(FencingToken token) => $"fence-{token.Term}-{token.Step}";

    private static string Describe(string reason, string output) =>
        output.Length == 0 ? reason : $"{reason} ({output.Trim().ReplaceLineEndings(" / ")})";
}
