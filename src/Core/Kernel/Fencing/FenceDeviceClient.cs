using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.V1;
using FenceRequest = Microkernel.Driver.V1.FenceRequest;
using FenceResponse = Microkernel.Driver.V1.FenceResponse;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Fencing;

/// <summary>Runs one action of one fence device through this node's fencing driver.</summary>
internal sealed class FenceDeviceClient(
    DriverRegistry drivers, DriverMetrics metrics, SecretVault vault, NodeIdentity self, TimeProvider time)
{
    private readonly RefusedLogins _refused = new(time);

    public DeviceSessions Sessions { get; } = new(time);

    /// <summary>Whether this node has a fencing driver that acts.</summary>
    public bool IsAvailable => drivers.Active(Capability.Fencing) is not null;

    /// <summary>Devices and Secrets that an operator has corrected on this node, while it cannot store them.</summary>
    public IReadOnlyDictionary<string, Object> Corrections
    {
        get;
        set
        {
            field = value;
            _refused.Clear();
            CorrectedAt = time.Uptime();
        }
    } = new Dictionary<string, Object>();

    /// <summary>The uptime at which <see cref="Corrections"/> last changed.</summary>
    public TimeSpan CorrectedAt { get; private set; } = TimeSpan.MinValue;

    /// <summary>Whether an answer to OFF is proof that the node is off.</summary>
    public static bool IsProof(ClusterSnapshot snapshot, FencingStep step, FenceResponse answer) =>
        answer.Verdict == FenceVerdict.VerifiedOff ||
        answer.Succeeded && answer.Verdict == FenceVerdict.NotVerified &&
        snapshot.Find(Object.SpecOneofCase.FenceDevice, step.Device)?.FenceDevice is { TrustAgent: true };

    /// <summary>Takes a node's power, or its storage; says whether that is proof.</summary>
    /// <exception cref="RpcException">As of <see cref="UseAsync"/>.</exception>
    public async Task<FenceStepResult> TakeAsync(
        ClusterSnapshot snapshot, string target, FencingStep step, string operationId, FencingToken token,
        CancellationToken ct, bool expires = false, TimeSpan? until = null)
    {
        // A stored level may name the device of another host, which must never lose its power for this one.
        if (MisdirectedStep.Find(snapshot.Objects.Values, snapshot.Agents)
            .FirstOrDefault(one => one.Node == target
                && one.Level.FencingLevel.Devices[one.Index].Equals(step)) is { } wrong)
        {
            return new FenceStepResult(false, $"not used: {wrong.Reason}", Advisory: false);
        }

        var answer = await UseAsync(
            snapshot, target, step, FenceAction.Off, operationId, token, ct, expires: expires, until: until);
        var own = answer is { Succeeded: true, WasUnregistered: true }
            ? UnfencingPolicy.StepsOf(snapshot, self.Node).FirstOrDefault(of => of.Device == step.Device)
            : null;
        var access = own is null
            ? null
            : await UseAsync(snapshot, self.Node, own, FenceAction.Status, operationId + "-own", null, ct);
        return FenceStepResult.Judge(snapshot, target, step, answer, self.Node, access);
    }

    /// <summary>Puts a question for a check, which has its session already. The agent ends with the call.</summary>
    public Task<FenceResponse> CheckAsync(
        ClusterSnapshot snapshot, string node, FencingStep step, FenceAction question, CancellationToken ct) =>
        RunAsync(snapshot, node, step, question, Guid.NewGuid().ToString("N"), null, limit: null, expires: true, ct);

    /// <summary>Asks a device for a node's power state; with the reason if that stays unknown.</summary>
    public async Task<(Power Power, string Reason)> AskAsync(
        ClusterSnapshot snapshot, string node, FencingStep step, CancellationToken ct, TimeSpan? limit = null,
        bool skipsQueue = false)
    {
        if (WatchdogFence.IsDevice(snapshot, step.Device))
        {
            return (Power.HasNoStatus, "");
        }

        var address = DeviceAddress.Of(snapshot, node, step);
        if (_refused.Against(snapshot, address) is { } refusal)
        {
            return (Power.Unknown, refusal);
        }

        var began = time.GetTimestamp();
        try
        {
            var id = Guid.NewGuid().ToString("N");
            var said = await UseAsync(
                snapshot, node, step, FenceAction.Status, id, null, ct, limit, skipsQueue: skipsQueue);
            return said switch
            {
                { Succeeded: true, HasPowered: true } answer => (answer.Powered ? Power.On : Power.Off, ""),
                // A refusal without an exit code is the driver's own.
                { Succeeded: true } or { Verdict: FenceVerdict.Refused, ExitCode: 0 } => (Power.HasNoStatus, ""),
                var failure => Failed(failure.Reason),
            };
        }
        catch (RpcException e)
        {
            return (Power.Unknown, e.Status.Detail);
        }

        (Power, string) Failed(string reason)
        {
            _refused.Add(snapshot, address, time.GetElapsedTime(began), reason);
            return (Power.Unknown, reason);
        }
    }

    /// <summary>Runs one action of a device. <see cref="IsProof"/> says what an answer to OFF is worth.</summary>
    /// <exception cref="RpcException">No driver answers, or the device is not declared.</exception>
    public async Task<FenceResponse> UseAsync(
        ClusterSnapshot snapshot, string target, FencingStep step, FenceAction action, string operationId,
        FencingToken? token, CancellationToken ct, TimeSpan? limit = null, bool expires = false,
        bool skipsQueue = false, TimeSpan? until = null)
    {
        using var session = await Sessions.ClaimAsync(DeviceAddress.Of(snapshot, target, step));
        return await RunAsync(
            snapshot, target, step, action, operationId, token, limit, expires, ct, skipsQueue, until);
    }

    private async Task<FenceResponse> RunAsync(
        ClusterSnapshot snapshot, string target, FencingStep step, FenceAction action, string operationId,
        FencingToken? token, TimeSpan? limit, bool expires, CancellationToken ct, bool skipsQueue = false,
        TimeSpan? until = null)
    {
        using var lease = await drivers.UseAsync(
            registry => registry.Active(Capability.Fencing), "device " + step.Device, ct)
            ?? throw new RpcException(new Status(StatusCode.Unavailable, "no fencing driver acts on this node"));
        var driver = lease.Driver;
        if (Corrections.Count > 0)
        {
            snapshot = snapshot with { Objects = snapshot.Objects.SetItems(Corrections) };
        }

        var device = snapshot.Find(Object.SpecOneofCase.FenceDevice, step.Device)?.FenceDevice
            ?? throw new RpcException(new Status(StatusCode.NotFound, $"fence device {step.Device} is not declared"));
        var timeout = new[] { FencingTimeouts.Of(snapshot, step).Timeout, limit, until - time.Uptime() }.Min()!.Value;
        if (timeout <= TimeSpan.Zero)
        {
            throw new RpcException(new Status(StatusCode.DeadlineExceeded, "not used: this node's turn is over"));
        }

        var request = new FenceRequest
        {
            OperationId = operationId,
            Token = token,
            DriverGeneration = driver.Generation,
            Device = step.Device,
            Node = target,
            Agent = "fence:" + device.Agent,
            Action = action,
            Timeout = Duration.FromTimeSpan(timeout),
            EndsWithCall = expires,
            SkipsQueue = skipsQueue,
        };
        request.Parameters.Add(FenceTarget.Parameters(device, step, target));
        // What to do is decided here, not by a leftover of an imported configuration.
        request.Parameters.Remove("action");
        foreach (var name in device.TrustAgent ? [] : FenceTarget.MissingAsOff)
        {
            request.Parameters.Remove(name);
        }

        if (FencingTimeouts.AgentsDelay(device, step) > TimeSpan.Zero)
        {
            request.Parameters["delay"] = "0";
        }

        request.SecretParameters.Add(vault.Resolve(snapshot, device.SecretParameters));

        foreach (var (name, value) in vault.Resolve(snapshot, step.SecretParameters))
        {
            request.SecretParameters[name] = value;
        }

        var began = time.GetTimestamp();
        var outcome = "unanswered";
        try
        {
            var response = await driver.Fencing.FenceAsync(
                request, deadline: time.DeadlineAfter(timeout + FencingTimeouts.AnswerMargin), cancellationToken: ct);
            outcome = response.Succeeded ? "Ok" : response.Verdict.ToString();
            return response;
        }
        finally
        {
            metrics.OperationEnded(
                driver.Name, request.Agent, action.ToString(), outcome, time.GetElapsedTime(began));
        }
    }
}
