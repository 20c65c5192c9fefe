using Grpc.Core;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Answer = Microkernel.V1.CheckFenceStepResponse.Types.Answer;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// The one check of a fence device, which serves the status, <see cref="FenceTrust"/> and the drill. The leader runs
/// it, so that the whole cluster sends one request at a time to each address.
/// </summary>
internal sealed class DeviceCheck(
    FenceDeviceClient devices, DeviceProbe probe, DeviceCheckRecorder recorder, FenceAgentMetadataStore agents,
    INodeClients nodes, ClusterTracker tracker, IQuorum quorum, NodeIdentity self, TimeProvider time)
{
    /// <summary>A core that has not answered for this long is probably stopped.</summary>
    private static readonly TimeSpan Absence = TimeSpan.FromSeconds(5);

    /// <summary>A device was asked.</summary>
    public event Action? Checked;

    public DeviceCheckSchedule Schedule { get; } = new(time);

    /// <summary>The node that would fence a target's node: the leader, or else one that could succeed it.</summary>
    public string AskerOf(CheckTarget target)
    {
        if (target.Node.Length == 0 || (target.Node != self.Node && devices.IsAvailable))
        {
            return self.Node;
        }

        return target.Snapshot.Members.Keys
            .Where(node => node != target.Node && CheckTarget.IsOnline(target.Snapshot, node)
                && FenceDeviceDispatcher.CanFence(target.Snapshot, node) && !(quorum.SinceAnswer(node) > Absence))
            .OrderBy(quorum.JoinedAsWitness).ThenByDescending(quorum.Votes).ThenBy(node => node, StringComparer.Ordinal)
            .FirstOrDefault(self.Node);
    }

    /// <summary>Returns what a device says to a node.</summary>
    /// <param name="target">The device, and the node that it is asked about.</param>
    /// <param name="asker">The node that logs in.</param>
    /// <param name="mayReuse">Whether the last result will do until the next check is due.</param>
    /// <param name="ct">Ends the check.</param>
    public async Task<AskDeviceResponse> GetAsync(CheckTarget target, string asker, bool mayReuse, CancellationToken ct)
    {
        var wasRunning = false;
        var result = WithoutAsking(target, asker, mayReuse)
            ?? await devices.Sessions.CheckAsync(target.Address, InTurnAsync, ct) ?? DeviceProbe.GaveWay;
        if (wasRunning && result.Answer is Answer.On or Answer.Off)
        {
            await recorder.RecordPowerAsync(target, result.Answer == Answer.Off, ct);
        }

        return result;

        async Task<AskDeviceResponse> InTurnAsync(CancellationToken end)
        {
            if (WithoutAsking(target, asker, mayReuse) is { } known)
            {
                return known;
            }

            wasRunning = target.MustBeOn && await recorder.IsRunningAsync(target.Node, end);
            var said = await AskAsync(target, asker, end);
            if (said.Answer is not (Answer.Unspecified or Answer.NoDriver))
            {
                Schedule.Add(target, asker, said);
                Checked?.Invoke();
            }

            return said;
        }
    }

    /// <summary>Null if the device is to be asked.</summary>
    private AskDeviceResponse? WithoutAsking(CheckTarget target, string asker, bool mayReuse)
    {
        if (target.IsChangedIn(tracker.Current))
        {
            return new AskDeviceResponse { Reason = "it has just been changed" };
        }

        var last = Schedule.Last(target, asker);
        var isPeriodic = mayReuse || last?.Answer == Answer.OnlyToFence;
        if ((isPeriodic ? Schedule.UntilDue(target, asker) : Schedule.UntilAllowed(target)) <= TimeSpan.Zero)
        {
            return probe.MustWait(target.Address) ? DeviceProbe.GaveWay : null;
        }

        return last ?? (tracker.Current.DeviceChecks.GetValueOrDefault(target.Device) is { Reason.Length: > 0 } failed
            ? new AskDeviceResponse { Answer = Answer.Failed, Reason = failed.Reason }
            : new AskDeviceResponse { Reason = "it has just failed twice, and a third login could lock its account" });
    }

    private async Task<AskDeviceResponse> AskAsync(CheckTarget target, string asker, CancellationToken ct)
    {
        // Even the question for its description runs a script, so one that has none is not run on further hosts.
        var agent = await agents.LearnAsync(target.Spec.Agent, ct);
        if (asker == self.Node || agent is null)
        {
            return await probe.AskAsync(target, agent, ct);
        }

        var request = new AskDeviceRequest
        {
            Level = target.Level,
            DeviceIndex = target.Index,
            Revision = target.Snapshot.Revision,
        };
        var oneRun = FencingTimeouts.Of(target.Snapshot, target.Step).Timeout + FencingTimeouts.AnswerMargin;
        var deadline = time.DeadlineAfter((2 * oneRun) + FencingTimeouts.RelayMargin);
        try
        {
            return await nodes.For(asker).AskDeviceAsync(request, deadline: deadline, cancellationToken: ct);
        }
        catch (Exception e) when (e is RpcException or KeyNotFoundException && !ct.IsCancellationRequested)
        {
            return new AskDeviceResponse { Reason = $"the core of {asker} does not answer" };
        }
    }
}
