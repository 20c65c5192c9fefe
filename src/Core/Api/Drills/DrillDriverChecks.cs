using System.Collections.Concurrent;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Api.Admitting;
using Microkernel.Api.Calls;
using Microkernel.Api.Objects;
using Microkernel.Driver.V1;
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
/// Runs a drill's checks of agents and fence devices on this node's drivers. They need secrets, which the sidecar never
/// sees. It runs on the kernel's context.
/// </summary>
internal sealed class DrillDriverChecks(
    DriverRegistry drivers, AgentChecker agents, NodeAgentCatalogue catalogue, FenceDeviceClient deviceClient,
    FenceTargetCheck targets, ActionThrottle throttle, ClusterTracker tracker, KernelContext kernel, NodeIdentity self,
    TimeProvider time)
{
    /// <summary>How the fencing driver refuses to ask a script that may ignore the action.</summary>
    private const string OnlyToFence = "is run only to fence";

    /// <summary>The leader checks a new device within a second.</summary>
    private static readonly TimeSpan FirstCheckTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// The agent of each device and, where that was changed, the time of the check that was of the one before.
    /// </summary>
    private readonly ConcurrentDictionary<string, (string Agent, Timestamp? Outdated)> _seen = new();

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
        var level = snapshot.Find(Object.SpecOneofCase.FencingLevel, request.Level)?.FencingLevel;
        if (level is null || request.DeviceIndex >= level.Devices.Count)
        {
            throw NotFound($"device {request.DeviceIndex} of level {request.Level}");
        }

        if (FenceTargetCheck.MustWait(snapshot))
        {
            throw CallErrors.Precondition("a node is being fenced");
        }

        var step = level.Devices[(int)request.DeviceIndex];
        if (WatchdogFence.IsDevice(snapshot, step.Device))
        {
            var report = snapshot.Reports.GetValueOrDefault(level.Node);
            var flaw = report is null or { Watchdog: null, WatchdogSuspension: 0 }
                ? "it has no armed watchdog"
                : WatchdogTrust.Flaw(snapshot, step.Device, level.Node);
            return flaw is null ? Of(Answer.On) : Of(Answer.Failed, flaw);
        }

        if (!deviceClient.IsAvailable)
        {
            return Of(Answer.NoDriver);
        }

        // Even the question for its description runs a script. The leader's check has found out already whether that is
        // safe.
        var agent = snapshot.Find(Object.SpecOneofCase.FenceDevice, step.Device)!.FenceDevice.Agent;
        if (await LeadersCheckAsync(step.Device, agent, ct) is not { } check)
        {
            return Of(Answer.Unspecified, "the leader has not checked its agent yet");
        }

        if (check.Reason.Contains(OnlyToFence, StringComparison.Ordinal))
        {
            return Of(Answer.OnlyToFence);
        }

        try
        {
            if (!await HasStatusAsync(agent, ct))
            {
                return Of(Answer.NoStatus);
            }

            var answer = await deviceClient.UseAsync(
                snapshot, level.Node, step, FenceAction.Status, Guid.NewGuid().ToString("N"), null, ct);
            // What a drill reports must not wait for the leader's next check.
            if (answer.HasPowered && answer.Powered == FenceTrust.IsLost(snapshot, level.Node, step))
            {
                await targets.RunAsync(snapshot, level.Node, step, ct);
            }

            return Of(answer);
        }
        catch (RpcException e) when (!ct.IsCancellationRequested)
        {
            return Of(Answer.Failed, e.Status.Detail);
        }
    }

    private async Task<DeviceCheckRecord?> LeadersCheckAsync(string device, string agent, CancellationToken ct)
    {
        var began = time.GetTimestamp();
        while (!tracker.Current.DeviceChecks.ContainsKey(device) && time.GetElapsedTime(began) < FirstCheckTimeout)
        {
            await Task.Delay(PollInterval, time, ct);
        }

        var check = tracker.Current.DeviceChecks.GetValueOrDefault(device);
        var seen = _seen.AddOrUpdate(
            device, (agent, null), (_, before) => before.Agent == agent ? before : (agent, check?.Time));
        return Equals(check?.Time, seen.Outdated) ? null : check;
    }

    private async Task<bool> HasStatusAsync(string agent, CancellationToken ct)
    {
        // The "status" of a STONITH plugin is that of the device.
        if (agent.StartsWith("external/", StringComparison.Ordinal))
        {
            return false;
        }

        try
        {
            var actions = (await catalogue.DescribeAsync("fence:" + agent, ct)).Agent.Actions;
            return actions.Count == 0 || actions.Any(action => action.Name == "status");
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.FailedPrecondition)
        {
            // It has no description. The driver knows whether it may be asked.
            return true;
        }
    }

    private static CheckFenceStepResponse Of(Microkernel.Driver.V1.FenceResponse answer) => answer switch
    {
        { Succeeded: true, HasPowered: true } => Of(answer.Powered ? Answer.On : Answer.Off),
        // A refusal without an exit code is the driver's own: it has not run the agent.
        { Verdict: FenceVerdict.Refused, ExitCode: 0 } =>
            Of(answer.Reason.Contains(OnlyToFence, StringComparison.Ordinal) ? Answer.OnlyToFence : Answer.NoStatus),
        _ => Of(Answer.Failed, answer.Reason),
    };

    private static CheckFenceStepResponse Of(Answer answer, string reason = "") =>
        new() { Answer = answer, Reason = reason };

    private static RpcException NotFound(string what) =>
        CallErrors.NotFound($"{what} is not declared");
}
