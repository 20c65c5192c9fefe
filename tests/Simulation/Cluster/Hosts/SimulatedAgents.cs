using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Threading;
using Simulation.Cluster.Faults;

namespace Simulation.Cluster.Hosts;

/// <summary>
/// A driver's side of running agents: one at a time for each resource, and none beside one that an earlier driver left.
/// </summary>
internal sealed class SimulatedAgents(ClusterWorld world, SimulatedHost host, SimulatedDriver driver, HostTime time)
    : ResourceService.ResourceServiceBase
{
    private readonly FencingTokenGate _tokens = new();
    private readonly Dictionary<string, FifoLock> _locks = [];
    private readonly HashSet<(object Core, string Resource)> _looked = [];
    private readonly Dictionary<string, Task<ExecuteResponse>> _known = [];

    /// <summary>The parameter "installed-on" names the only host on which the agent's own check passes.</summary>
    public override Task<ValidateResponse> Validate(ValidateRequest request, ServerCallContext context) =>
        Task.FromResult(request.RunAgent && request.Parameters.GetValueOrDefault("installed-on", host.Name) != host.Name
            ? new ValidateResponse { Problems = { new ParameterProblem { Message = "it is not installed" } } }
            : new ValidateResponse());

    public override async Task<ExecuteResponse> Execute(ExecuteRequest request, ServerCallContext context)
    {
        if (!_known.TryGetValue(request.OperationId, out var running))
        {
            Admit(request);
            if (request.Token is { } token)
            {
                _tokens.AdmitStep(token, request.Resource);
            }

            _known[request.OperationId] = running = RunAsync(request);
        }

        if (world.Moods.Always.GetValueOrDefault((host.Name, request.Resource, request.Action)) == AgentMood.Starved
            && !world.Moods.StarvesDrivers)
        {
            await running.WaitAsync(request.Timeout.ToTimeSpan(), time).Ended();
            return running.IsCompleted ? await running : new(AgentPrograms.TimedOut) { Continues = true };
        }

        return await running;
    }

    /// <summary>How many operations have not ended.</summary>
    public int UnderWay { get; private set; }

    /// <summary>Looks at resources, each when nothing is under way with it.</summary>
    public override async Task<AdoptResponse> Adopt(AdoptRequest request, ServerCallContext context)
    {
        var response = new AdoptResponse();
        foreach (var resource in request.Resources)
        {
            using var turn = await TurnOf(resource.Resource).EnterAsync();
            await Task.Delay(TimeSpan.FromMilliseconds(world.Random.Next(200)), time);
            var seen = host.Programs.Look(resource.Resource, resource.Parameters, world.Moods.Take(
                host, resource.Resource, ResourceAction.Monitor));
            response.Resources.Add(new AdoptedState
            {
                Resource = resource.Resource,
                Outcome = seen.Outcome,
                State = seen.State,
                Reason = seen.Reason,
            });
        }

        return response;
    }

    private void Admit(ExecuteRequest request)
    {
        if (request.Action != ResourceAction.Monitor)
        {
            driver.RequireActive(request.DriverGeneration);
        }

        if (request.Token is { } token)
        {
            _tokens.AdmitTerm(token);
        }
    }

    private FifoLock TurnOf(string resource) =>
        _locks.GetValueOrDefault(resource) ?? (_locks[resource] = new FifoLock());

    private async Task<ExecuteResponse> RunAsync(ExecuteRequest request)
    {
        UnderWay++;
        using var turn = await TurnOf(request.Resource).EnterAsync();
        try
        {
            Admit(request);
            if (!AgentPrograms.Recurs(request))
            {
                world.Truth.Ordered();
            }

            if (world.Agents is { } agents)
            {
                return await agents.ActAsync(host, request, time);
            }
            if (world.Bench is { } bench)
            {
                return await bench.ActAsync(host, request, time);
            }

            if (host.Missing.Contains(request.Agent))
            {
                throw new RpcException(new Status(StatusCode.NotFound, $"no agent {request.Agent}"));
            }

            var isFirstLook = host.Core is { } core && _looked.Add((core.Raft, request.Resource));
            var response = world.Misreading.Of(request, await ActAsync(request), isFirstLook);
            if (response.State == ResourceState.Stopped && response.Outcome != Outcome.Ok
                && request.Action == ResourceAction.Start)
            {
                return response;
            }

            response.Started = time.GetUtcNow().ToTimestamp();
            return response;
        }
        finally
        {
            UnderWay--;
        }
    }

    private async Task<ExecuteResponse> ActAsync(ExecuteRequest request)
    {
        if (world.Misreading.Mistake != PlantedMistake.ProgramsForgotten
            && host.Programs.Of(request.Resource) is { } earlier)
        {
            var second = TimeSpan.FromSeconds(1);
            var left = earlier.IsOverdue ? request.Timeout.ToTimeSpan() : 2 * second;
            for (; left > TimeSpan.Zero && host.Programs.Of(request.Resource) is not null; left -= second)
            {
                await Task.Delay(second, time);
            }

            if (host.Programs.Of(request.Resource) is { } still)
            {
                host.Programs.HasMissedDemote |= still.IsOverdue && request.Action == ResourceAction.Demote;
                return still.IsOverdue
                    ? AgentPrograms.TimedOut
                    : throw new RpcException(
                        new Status(StatusCode.Unavailable, $"an earlier action on {request.Resource} still runs"));
            }
        }

        return await host.Programs.FootprintOf(request.Resource).RunAsync(request, async () =>
        {
            var program = host.Programs.Run(request);
            await Task.Delay(TimeSpan.FromMilliseconds(program.AnswerMs + 1), time);
            return program.Response;
        });
    }
}
