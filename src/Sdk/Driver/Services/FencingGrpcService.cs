using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microsoft.Extensions.Logging;

namespace Microkernel.Driver;

/// <summary>Serves fencing actions in front of the driver's agents.</summary>
internal sealed partial class FencingGrpcService(
    AgentCatalogue<IFenceAgent> agents,
    OperationRunner runner,
    TimeProvider time,
    ILogger<FencingGrpcService> logger) : FencingService.FencingServiceBase
{
    private readonly OperationLog<FenceResponse> _log = new();
    private readonly RepeatedResults _results = new();
    private readonly DeviceQuestions _questions = new(time);

    public override Task<FenceResponse> Fence(FenceRequest request, ServerCallContext context)
    {
        RequestChecks.OperationId(request.OperationId);
        if (request.Action == FenceAction.Unspecified || !System.Enum.IsDefined(request.Action))
        {
            throw DriverErrors.Invalid("action", request.Action, "an action");
        }

        var changes = request.Action is FenceAction.Off or FenceAction.On or FenceAction.Reboot;
        RequestChecks.Token(request.Token, required: changes && request.Action != FenceAction.On);
        RequestChecks.Generation(request.DriverGeneration, required: changes);
        RequestChecks.Name("device", request.Device);
        if (changes || request.Action == FenceAction.Status || request.Node.Length > 0)
        {
            RequestChecks.Name("node", request.Node);
        }

        RequestChecks.Name("agent", request.Agent);
        var timeout = RequestChecks.Timeout(request.Timeout);
        var parameters = RequestChecks.Parameters(request.Parameters, request.SecretParameters);
        var agent = agents.Find(request.Agent) ?? throw DriverErrors.NoSuchAgent(request.Agent);
        var operation = new FenceOperation
        {
            OperationId = request.OperationId,
            Device = request.Device,
            Node = request.Node,
            Agent = request.Agent,
            Action = request.Action,
            Parameters = parameters,
            Timeout = timeout,
        };
        var skipsQueue = request is { Action: FenceAction.Status, SkipsQueue: true };
        var requested = new OperationRequest(
            request.OperationId, RequestFingerprint.Of(request),
            skipsQueue ? "question " + request.OperationId : "device " + request.Device,
            changes, request.Token, request.DriverGeneration, timeout);
        if (request.Action is FenceAction.Off or FenceAction.Reboot)
        {
            _questions.Hurry(request.Device);
        }

        var interrupted = changes || skipsQueue ? default : _questions.EndOf(request.Device);
        var ended = request.EndsWithCall ? context.CancellationToken : interrupted;
        return runner.RunAsync(_log, requested, deadline => FenceAsync(agent, operation, deadline, ended), context);
    }

    private async Task<FenceResponse> FenceAsync(
        IFenceAgent agent, FenceOperation operation, CancellationToken deadline, CancellationToken ended)
    {
        var started = time.GetUtcNow();
        var stamp = time.GetTimestamp();
        // Pauses count here: the next leader lets the node join once this time has passed.
        using var timeout = new CancellationTokenSource(operation.Timeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline, timeout.Token, ended);
        var result = ended.IsCancellationRequested
            ? new FenceResult(false, FenceVerdict.NotVerified, "it was dropped while it waited for the device")
            : await TryFenceAsync(agent, operation, either.Token);
        result = result with { Reason = PrintableText.Of(result.Reason) };
        var duration = time.GetElapsedTime(stamp);
        var level = _results.LevelOf(
            $"{operation.Device} {operation.Node}", operation.Action is FenceAction.Monitor or FenceAction.Status,
            $"{result.Succeeded} {result.Powered} {result.Reason}");
        var output = result.Succeeded || result.Output.Length == 0
            ? ""
            : $" ({PrintableText.Of(result.Output).ReplaceLineEndings(" / ")})";
        LogEnded(
            logger, level, operation.Action, operation.Node, operation.Device, operation.Agent, result.Succeeded,
            result.Verdict, duration.TotalMilliseconds, result.Reason + output);
        var response = new FenceResponse
        {
            Succeeded = result.Succeeded,
            Verdict = result.Verdict,
            Ports = { result.Ports },
            ExitCode = result.ExitCode,
            Output = result.Output,
            Reason = result.Reason,
            Started = started.ToTimestamp(),
            Duration = duration.ToDuration(),
            Advisory = result.Advisory,
            WasUnregistered = result.WasUnregistered,
            OnlyToFence = result.OnlyToFence,
        };
        if (result.Powered is { } powered)
        {
            response.Powered = powered;
        }

        return response;
    }

    private async Task<FenceResult> TryFenceAsync(
        IFenceAgent agent, FenceOperation operation, CancellationToken deadline)
    {
        try
        {
            return await agent.FenceAsync(operation, deadline);
        }
        catch (AgentArgumentException e)
        {
            throw DriverErrors.Invalid(e);
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested)
        {
            return new FenceResult(
                false, FenceVerdict.NotVerified, $"not done within {operation.Timeout.TotalSeconds} s");
        }
        catch (Exception e) when (e is not RpcException)
        {
            LogFault(logger, e, operation.Action, operation.Device, operation.Agent);
            return new FenceResult(
                false, FenceVerdict.NotVerified, $"the driver failed: {e.GetType().Name}: {e.Message}");
        }
    }
}
