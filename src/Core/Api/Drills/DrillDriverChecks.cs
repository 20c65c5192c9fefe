using Grpc.Core;
using Microkernel.Api.Admitting;
using Microkernel.Api.Calls;
using Microkernel.Api.Objects;
using Microkernel.Kernel;
using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Kernel.Throttling;
using Microkernel.Node.V1;
using Microkernel.V1;
using Answer = Microkernel.V1.CheckFenceStepResponse.Types.Answer;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Drills;

/// <summary>
/// Runs a drill's checks of agents on this node's drivers, since they need secrets that the sidecar never sees, and
/// gets the leader's checks of fence devices. It runs on the kernel's context.
/// </summary>
internal sealed class DrillDriverChecks(
    DriverRegistry drivers, AgentChecker agents, DeviceCheck check, INodeClients nodes, ActionThrottle throttle,
    ClusterTracker tracker, KernelContext kernel, NodeIdentity self)
{
    public async Task<CheckAgentResponse> AskAgentAsync(CheckAgentRequest request, CancellationToken ct)
    {
        var snapshot = await tracker.WaitForAsync(request.Revision, ct);
        var resource = snapshot.Find(Object.SpecOneofCase.Resource, request.Resource)
            ?? throw NotFound($"resource {request.Resource}");
        var agent = resource.Resource.Agent;
        if (drivers.ActiveFor(agent) is not { } driver)
        {
            return new CheckAgentResponse { Missing = $"no driver on {self.Node} runs {agent}" };
        }

        using var turn = await throttle.EnterAsync(ActionUrgency.Probe, ct);
        try
        {
            var answer = await kernel.OffloadAsync(
                () => agents.ValidateAsync(driver, resource, snapshot, runAgent: true, ct));
            return new CheckAgentResponse
            {
                Objection = answer.Problems.FirstOrDefault(problem => !problem.Warning)?.Message ?? "",
            };
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.NotFound)
        {
            return new CheckAgentResponse { Missing = $"{self.Node} lacks the agent {agent}" };
        }
    }

    public async Task<CheckFenceStepResponse> AskDeviceAsync(CheckFenceStepRequest request, CancellationToken ct)
    {
        var snapshot = await tracker.WaitForAsync(request.Revision, ct);
        var target = CheckTarget.Of(snapshot, request.Level, request.DeviceIndex);
        if (snapshot.InFlightFencings.Count > 0 || snapshot.Members.Values.Any(one => one.State == MemberState.Unclean))
        {
            throw CallErrors.Precondition("a node is being fenced");
        }

        if (WatchdogFence.IsDevice(snapshot, target.Device))
        {
            var report = snapshot.Reports.GetValueOrDefault(target.Node);
            var flaw = report is null or { Watchdog: null, WatchdogSuspension: 0 }
                ? "it has no armed watchdog"
                : WatchdogTrust.Flaw(snapshot, target.Device, target.Node);
            return flaw is null ? Of(Answer.On) : Of(Answer.Failed, flaw);
        }

        if (drivers.Active(Driver.V1.Capability.Fencing) is null)
        {
            return Of(Answer.NoDriver);
        }

        var result = snapshot.Leader?.Node is { } leader && leader != self.Node
            ? await AskLeaderAsync(leader, request, ct)
            : await check.GetAsync(target, self.Node, request.ReuseAnswer, ct);
        return Of(result.Answer, result.Reason);
    }

    private async Task<AskDeviceResponse> AskLeaderAsync(
        string leader, CheckFenceStepRequest question, CancellationToken ct)
    {
        try
        {
            var request = new GetDeviceCheckRequest { Question = new(question) { Node = self.Node } };
            return (await nodes.For(leader).GetDeviceCheckAsync(request, cancellationToken: ct)).Result;
        }
        catch (KeyNotFoundException)
        {
            return new AskDeviceResponse { Reason = $"the leader {leader} is no longer a member" };
        }
    }

    private static CheckFenceStepResponse Of(Answer answer, string reason = "") =>
        new() { Answer = answer, Reason = reason };

    private static RpcException NotFound(string what) =>
        CallErrors.NotFound($"{what} is not declared");
}
