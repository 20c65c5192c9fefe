using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Answer = Microkernel.V1.CheckFenceStepResponse.Types.Answer;

namespace Microkernel.Kernel.Fencing;

/// <summary>Puts the question of a <see cref="DeviceCheck"/> to a device, through this node's driver.</summary>
internal sealed class DeviceProbe(
    FenceDeviceClient devices, FenceAgentMetadataStore agents, ClusterTracker tracker, IQuorum quorum, PeerTable peers,
    TimeProvider time)
{
    public static AskDeviceResponse GaveWay => new() { Reason = "it may be needed to fence a node" };

    /// <summary>For the records of 0.4.0, which have no field for this.</summary>
    public static bool SaysOnlyToFence(string reason) =>
        reason.Contains("is run only to fence", StringComparison.Ordinal);

    /// <summary>Whether a fencing may need the address. A pair fences without a quorum, and records nothing.</summary>
    public bool MustWait(DeviceAddress address)
    {
        var now = tracker.Current;
        bool IsAtRisk(string node) => now.InFlightFencings.ContainsKey(node)
            || now.Members[node].State == MemberState.Unclean
            || (CheckTarget.IsOnline(now, node) && peers.Find(node)?.Change.State == PeerState.Silent);
        return !quorum.HasQuorum || now.Members.Keys.Where(IsAtRisk).Any(node =>
            FencingLevels.StepsOf(now, node).Any(step => DeviceAddress.Of(now, node, step).CompetesWith(address)));
    }

    public async Task<AskDeviceResponse> AskInTurnAsync(CheckTarget target, CancellationToken ct) =>
        await devices.Sessions.CheckAsync(
            target.Address,
            async end => MustWait(target.Address)
                ? GaveWay
                : await AskAsync(target, await agents.LearnAsync(target.Spec.Agent, end), end),
            ct) ?? GaveWay;

    /// <summary>Asks for the status, or runs "monitor" if there is none. The caller has a session.</summary>
    public async Task<AskDeviceResponse> AskAsync(CheckTarget target, Agent? agent, CancellationToken ct)
    {
        if (target.Node.Length == 0 || (agent is { Actions.Count: > 0 } && agent.Actions.All(a => a.Name != "status")))
        {
            return await RunAsync(target, FenceAction.Monitor, ct);
        }

        var status = await RunAsync(target, FenceAction.Status, ct);
        // These can fence even though their status fails.
        var needsNone = target.Spec.TrustAgent || UnfencingPolicy.IsNeeded(target.Snapshot, target.Device);
        if (status is not { Answer: Answer.NoStatus, Works: false } && !(status.Answer == Answer.Failed && needsNone))
        {
            return status;
        }

        var monitor = await RunAsync(target, FenceAction.Monitor, ct);
        return monitor.Works
            ? new(monitor) { Answer = status.Answer, Reason = status.Reason }
            : new(monitor) { FailedLogins = status.FailedLogins + monitor.FailedLogins };
    }

    private async Task<AskDeviceResponse> RunAsync(CheckTarget target, FenceAction question, CancellationToken ct)
    {
        var began = time.GetTimestamp();
        AskDeviceResponse result;
        try
        {
            var node = question == FenceAction.Status ? target.Node : "";
            result = ResultOf(await devices.CheckAsync(target.Snapshot, node, target.Step, question, ct));
        }
        catch (RpcException e) when (!ct.IsCancellationRequested)
        {
            // A driver that is being restarted says nothing about the device.
            var hasDriver = devices.IsAvailable && e.StatusCode != StatusCode.Unavailable;
            result = new() { Answer = hasDriver ? Answer.Failed : Answer.NoDriver, Reason = e.Status.Detail };
        }

        ct.ThrowIfCancellationRequested();
        result.Took = time.GetElapsedTime(began).ToDuration();
        return result;
    }

    private static AskDeviceResponse ResultOf(FenceResponse said) => said switch
    {
        { Succeeded: true, HasPowered: true } => new() { Works = true, Answer = said.Powered ? Answer.On : Answer.Off },
        { Succeeded: true } => new() { Works = true, Answer = Answer.NoStatus },
        // A refusal without an exit code is the driver's own.
        { Verdict: FenceVerdict.Refused, ExitCode: 0 } => new()
        {
            Answer = said.OnlyToFence ? Answer.OnlyToFence : Answer.NoStatus,
            Reason = said.Reason,
        },
        _ => new() { Answer = Answer.Failed, Reason = said.Reason, FailedLogins = 1 },
    };
}
