using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microsoft.Extensions.Logging;

namespace Microkernel.Driver;

/// <summary>Serves resource actions in front of the driver's agents.</summary>
internal sealed partial class ResourceGrpcService(
    AgentCatalogue<IResourceAgent> agents,
    OperationRunner runner,
    ActionGuard guard,
    DriverSession session,
    IStatePublisher state,
    TimeProvider time,
    ILogger<ResourceGrpcService> logger,
    HostChecker? checker = null,
    IConflictCheck? conflicts = null) : ResourceService.ResourceServiceBase, IDisposable
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(1);

    private readonly OperationLog<ExecuteResponse> _log = new();
    private readonly RepeatedResults _results = new();
    private readonly WholeOutputs _outputs = new();
    private readonly SemaphoreSlim _looks = new(AdoptRequests.LooksAtOnce);

    public void Dispose() => _looks.Dispose();

    public override async Task<ExecuteResponse> Execute(ExecuteRequest request, ServerCallContext context)
    {
        RequestChecks.OperationId(request.OperationId);
        if (request.Action == ResourceAction.Unspecified || !System.Enum.IsDefined(request.Action))
        {
            throw DriverErrors.Invalid("action", request.Action, "an action");
        }

        var changes = request.Action != ResourceAction.Monitor;
        // A node that has lost its quorum ends what it runs on its own authority, and an operator's instruction, which
        // makes nothing active, goes to the node alone: there is no leader to give a token.
        var needsLeader = request.Action is not (
            ResourceAction.Monitor or ResourceAction.Stop or ResourceAction.Demote or ResourceAction.Notify);
        RequestChecks.Token(request.Token, required: needsLeader);
        RequestChecks.Generation(request.DriverGeneration, required: changes);
        RequestChecks.Name("resource", request.Resource);
        RequestChecks.Name("agent", request.Agent);
        var timeout = RequestChecks.Timeout(request.Timeout);
        var parameters = RequestChecks.Parameters(request.Parameters, request.SecretParameters);
        var agent = agents.Find(request.Agent) ?? throw DriverErrors.NoSuchAgent(request.Agent);
        var operation = new ResourceOperation
        {
            OperationId = request.OperationId,
            Resource = request.Resource,
            Agent = request.Agent,
            Action = request.Action,
            Parameters = parameters,
            Meta = request.Meta,
            Timeout = timeout,
            SpecGeneration = request.SpecGeneration,
            Node = session.Node,
            PeerNode = request.PeerNode,
            Nodes = request.Nodes,
        };
        var requested = new OperationRequest(
            request.OperationId, RequestFingerprint.Of(request), "resource " + request.Resource,
            changes, request.Token, request.DriverGeneration, timeout)
        {
            Admit = () => guard.AdmitAsync(request.Resource),
            IsStarved = () => guard.SpareIfStarved(request.Resource),
        };
        var running = runner.RunAsync(_log, requested, deadline => ExecuteAsync(agent, operation, deadline), context);
        for (var wait = timeout; ; wait = LookInterval)
        {
            await ((Task)running).WaitAsync(wait, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (running.IsCompleted)
            {
                return _outputs.Complete(request.OperationId, await running);
            }

            if (runner.IsStretched(request.OperationId))
            {
                return new() { Outcome = Outcome.TimedOut, Reason = "its host is overloaded", Continues = true };
            }
        }
    }

    public override async Task<FindConflictsResponse> FindConflicts(
        FindConflictsRequest request, ServerCallContext context)
    {
        var noSecrets = new Dictionary<string, string>();
        var resources = request.Resources.Select(one => new CheckedResource(
            one.Name, one.Agent, RequestChecks.Parameters(one.Parameters, noSecrets), one.IsPlainClone));
        return conflicts is null ? new() : await conflicts.FindAsync([.. resources], context.CancellationToken);
    }

    public override async Task<ValidateResponse> Validate(ValidateRequest request, ServerCallContext context)
    {
        RequestChecks.Name("agent", request.Agent);
        var parameters = RequestChecks.Parameters(request.Parameters, request.SecretParameters);
        var agent = agents.Find(request.Agent) ?? throw DriverErrors.NoSuchAgent(request.Agent);
        var response = new ValidateResponse();
        try
        {
            var description = await agent.DescribeAsync(context.CancellationToken);
            response.Problems.AddRange(ParameterRules.Check(description, parameters, agent.TypesAreHints));
            // Only a warning, because some agents can do more than they describe.
            if (request.Meta.GetValueOrDefault("promotable") == "true"
                && description.Actions.All(action => action.Name != "promote"))
            {
                var message = $"the clone is promotable, but {request.Agent} describes no action 'promote'";
                response.Problems.Add(new ParameterProblem { Message = message, Warning = true });
            }
        }
        catch (AgentMetadataException e)
        {
            response.Problems.Add(new ParameterProblem { Message = $"{request.Agent}: {e.Message}", Warning = true });
        }
        if ((request.RunAgent || agent.ChecksItself) && response.Problems.All(problem => problem.Warning))
        {
            response.Problems.AddRange(await AskAgentAsync(agent, parameters, request.Meta, context.CancellationToken));
        }

        return response;
    }

    private static async Task<IReadOnlyList<ParameterProblem>> AskAgentAsync(
        IResourceAgent agent, AgentParameters parameters, IReadOnlyDictionary<string, string> meta,
        CancellationToken cancellationToken)
    {
        try
        {
            return await agent.ValidateAsync(parameters, meta, cancellationToken);
        }
        catch (AgentArgumentException e)
        {
            return [new ParameterProblem { Message = e.Message }];
        }
    }

    public override async Task<AdoptResponse> Adopt(AdoptRequest request, ServerCallContext context)
    {
        var timeout = RequestChecks.Timeout(request.Timeout);
        var looks = AdoptRequests.Read(request, timeout, session.Node);
        AdoptedState[] states;
        try
        {
            var adopting = Task.WhenAll(looks.Select(look => runner.LookAsync(
                "resource " + look.Resource, timeout, deadline => AdoptAsync(look, deadline))));
            states = await adopting.WaitAsync(context.CancellationToken);
        }
        catch (OperationCanceledException) when (context.CancellationToken.IsCancellationRequested)
        {
            throw new RpcException(new Status(StatusCode.DeadlineExceeded, "not every resource was looked at"));
        }
        return new AdoptResponse { Resources = { states } };
    }

    private async Task<AdoptedState> AdoptAsync(ResourceOperation look, CancellationToken deadline)
    {
        var result = agents.Find(look.Agent) is { } agent
            ? await LookAsync(agent, look, deadline)
            : new ResourceResult(
                Outcome.FailedHere, ResourceState.Unspecified, $"no agent \"{look.Agent}\" on this node");
        if (result.State != ResourceState.Unspecified)
        {
            state.Publish(new ResourceChange
            {
                Resource = look.Resource,
                State = result.State,
                Reason =
                result.Reason
            });
        }

        return new AdoptedState
        {
            Resource = look.Resource,
            Outcome = result.Outcome,
            State = result.State,
            Reason = result.Reason,
        };
    }

    private async Task<ResourceResult> LookAsync(
        IResourceAgent agent, ResourceOperation look, CancellationToken deadline)
    {
        await _looks.WaitAsync(CancellationToken.None);
        try
        {
            return await TryExecuteAsync(agent, look, deadline);
        }
        finally
        {
            _looks.Release();
        }
    }

    private async Task<ExecuteResponse> ExecuteAsync(
        IResourceAgent agent, ResourceOperation operation, CancellationToken deadline)
    {
        checker?.Follow(operation);
        var started = time.GetUtcNow();
        var stamp = time.GetTimestamp();
        var result = await TryExecuteAsync(agent, operation, deadline);
        result = result with { Reason = PrintableText.Of(result.Reason) };
        var duration = time.GetElapsedTime(stamp);
        // What follows the first line of a command's answer, such as an agent's trace, is only for its caller.
        var reason = operation.Meta.ContainsKey("command") ? result.Reason.Split('\n', 2)[0] : result.Reason;
        var recurs = operation.Action == ResourceAction.Monitor
            && operation.Meta.GetValueOrDefault("interval", "0") != "0";
        var level = _results.LevelOf(operation.Resource, recurs, $"{result.Outcome} {result.State} {reason}");
        LogEnded(
            logger, level, operation.Action, operation.Resource, operation.Agent, result.Outcome,
            duration.TotalMilliseconds, reason);
        if (result.State != ResourceState.Unspecified)
        {
            state.Publish(new ResourceChange
            {
                Resource = operation.Resource,
                State = result.State,
                Reason = result.Reason,
            });
        }

        foreach (var attribute in result.Attributes)
        {
            state.Publish(attribute);
        }

        if (result.WholeOutput.Length > result.Output.Length)
        {
            _outputs.Keep(operation.OperationId, result.WholeOutput);
        }

        return new ExecuteResponse
        {
            Outcome = result.Outcome,
            ExitCode = result.ExitCode,
            State = result.State,
            Output = result.Output,
            Reason = result.Reason,
            Started = started.ToTimestamp(),
            Duration = duration.ToDuration(),
            Attributes = { result.Attributes },
            Utilization = { result.Utilization.ToDictionary() },
            Results = { result.Results.ToDictionary() },
        };
    }

    private Task<ResourceResult> TryExecuteAsync(
        IResourceAgent agent, ResourceOperation operation, CancellationToken deadline) =>
        guard.RunAsync(operation, () => CallAgentAsync(agent, operation, deadline), deadline);

    private async Task<ResourceResult> CallAgentAsync(
        IResourceAgent agent, ResourceOperation operation, CancellationToken deadline)
    {
        try
        {
            return await agent.ExecuteAsync(operation, deadline);
        }
        catch (AgentArgumentException e)
        {
            throw DriverErrors.Invalid(e);
        }
        catch (ResourceActionException e)
        {
            return e.NotInstalled && operation.Action == ResourceAction.Monitor
                ? e.Result with { State = ResourceState.Stopped }
                : e.Result;
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested)
        {
            return new ResourceResult(
                Outcome.TimedOut, ResourceState.Unspecified, $"not done within {operation.Timeout.TotalSeconds} s");
        }
        catch (Exception e) when (e is not RpcException)
        {
            LogFault(logger, e, operation.Action, operation.Resource, operation.Agent);
            return new ResourceResult(
                Outcome.Failed, ResourceState.Unspecified, $"the driver failed: {e.GetType().Name}: {e.Message}");
        }
    }
}
