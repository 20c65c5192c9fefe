using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Core;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Simulation.Cluster.Faults;

namespace Simulation.Cluster.Hosts;

/// <summary>The agents of a host: they change what the world knows to be active, in the mood that the faults give them.</summary>
internal sealed class SimulatedAgents(ClusterWorld world, SimulatedHost host, SimulatedDriver driver, HostTime time)
    : ResourceService.ResourceServiceBase
{
    private readonly FencingTokenGate _tokens = new();
    private readonly Dictionary<string, Turn> _turns = [];
    private readonly HashSet<(object Core, string Resource)> _looked = [];
    private readonly Dictionary<string, Task<ExecuteResponse>> _known = [];

    public override Task<ValidateResponse> Validate(ValidateRequest request, ServerCallContext context) =>
        Task.FromResult(new ValidateResponse());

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
            var turn = TurnOf(resource.Resource);
            await turn.WaitAsync();
            try
            {
                await Task.Delay(TimeSpan.FromMilliseconds(world.Random.Next(200)), time);
                var seen = Look(resource.Resource, world.Moods.Take(host, resource.Resource, ResourceAction.Monitor));
                response.Resources.Add(new AdoptedState
                {
                    Resource = resource.Resource,
                    Outcome = seen.Outcome,
                    State = seen.State,
                    Reason = seen.Reason,
                });
            }
            finally
            {
                turn.Release();
            }
        }

        return response;
    }

    private static ExecuteResponse Ended(Outcome outcome, ResourceState state, string reason = "", int exitCode = 0) =>
        new() { Outcome = outcome, State = state, Reason = reason, ExitCode = exitCode };

    private static bool Recurs(ExecuteRequest request) => request.Meta.ContainsKey("interval");

    /// <summary>A failure with an exit code, which means what it does to the OCF driver.</summary>
    private static ExecuteResponse Failed(int code, string reason) => Ended(
        code switch { 2 or 6 => Outcome.FailedEverywhere, 3 or 4 or 5 => Outcome.FailedHere, _ => Outcome.Failed },
        ResourceState.Unspecified, reason, code);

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

    private Turn TurnOf(string resource) => _turns.GetValueOrDefault(resource) ?? (_turns[resource] = new Turn());

    private async Task<ExecuteResponse> RunAsync(ExecuteRequest request)
    {
        UnderWay++;
        var turn = TurnOf(request.Resource);
        await turn.WaitAsync();
        try
        {
            Admit(request);
            if (!Recurs(request))
            {
                world.Truth.Ordered();
            }

            if (host.Missing.Contains(request.Agent))
            {
                throw new RpcException(new Status(StatusCode.NotFound, $"no agent {request.Agent}"));
            }

            var isFirstLook = host.Core is { } core && _looked.Add((core.Raft, request.Resource));
            var response = world.Misreading.Of(request.Action, await ActAsync(request), isFirstLook);
            if (response.State == ResourceState.Stopped && response.Outcome != Outcome.Ok && request.Action == ResourceAction.Start)
            {
                return response;
            }

            response.Started = time.GetUtcNow().ToTimestamp();
            return response;
        }
        finally
        {
            turn.Release();
            UnderWay--;
        }
    }

    private async Task<ExecuteResponse> ActAsync(ExecuteRequest request)
    {
        var mood = world.Moods.Take(host, request.Resource, request.Action);
        var duration = TimeSpan.FromMilliseconds(20 + world.Random.Next(mood == AgentMood.Slow ? 4000 : 300));
        await Task.Delay(duration / 2, time);
        if (mood == AgentMood.Hangs)
        {
            await Task.Delay(request.Timeout.ToTimeSpan(), time);
            return Ended(Outcome.TimedOut, ResourceState.Unspecified, "not done in time");
        }

        var response = request.Action switch
        {
            ResourceAction.Start => Start(request.Resource, mood),
            ResourceAction.Stop => Stop(request.Resource, mood),
            ResourceAction.Monitor => Look(request.Resource, mood),
            ResourceAction.Promote when host.Active.Contains(request.Resource) => Start(ClusterManifest.Promoted, mood),
            ResourceAction.Demote when host.Active.Contains(request.Resource) => Stop(ClusterManifest.Promoted, mood),
            ResourceAction.Promote or ResourceAction.Demote => Ended(Outcome.Failed, ResourceState.Stopped, "it does not run", 7),
            _ => Ended(Outcome.Ok, ResourceState.Unspecified),
        };
        await Task.Delay(duration / 2, time);
        return mood == AgentMood.Lies ? Lie(request, response) : response;
    }

    /// <summary>Not among the lies, as nobody could do anything about it: that a probe or a stop has left nothing running.</summary>
    private ExecuteResponse Lie(ExecuteRequest request, ExecuteResponse truth)
    {
        var lie = (Recurs(request), truth.State) switch
        {
            (true, ResourceState.Started) => Ended(Outcome.NotRunning, ResourceState.Stopped, "its pid file is gone", 7),
            (true, ResourceState.Stopped) => Ended(Outcome.Ok, ResourceState.Started),
            _ => Failed(1 + world.HazardRandom.Next(6), "it says so"),
        };
        world.Tell(host.Name, $"the {request.Action} of {request.Resource} reports {lie.Outcome} for {truth.Outcome}");
        return lie;
    }

    private ExecuteResponse Start(string resource, AgentMood mood)
    {
        if (mood == AgentMood.Fails && world.Random.Next(2) == 0)
        {
            return Failed(1, "it does not start");
        }

        world.Truth.Started(host, resource);
        return mood == AgentMood.Fails
            ? Failed(1, "it started in part")
            : Active(resource);
    }

    /// <summary>Done, and active; an instance that can be promoted says how good it is for it.</summary>
    private ExecuteResponse Active(string resource)
    {
        var isPromoted = resource is ClusterManifest.Promoted or ClusterManifest.Replica && host.Active.Contains(ClusterManifest.Promoted);
        var response = Ended(Outcome.Ok, isPromoted ? ResourceState.Promoted : ResourceState.Started);
        if (resource == ClusterManifest.Replica)
        {
            var score = world.Truth.Data.IsCurrent(host) ? $"{10 + host.Id}" : "";
            response.Attributes.Add(new AttributeChange { Name = $"promotion:{resource}", Value = score });
        }

        return response;
    }

    private ExecuteResponse Stop(string resource, AgentMood mood)
    {
        if (world.Misreading.Mistake == PlantedMistake.EndsEarly)
        {
            var boot = host.Boots;
            world.Events.Plan(5000, () =>
            {
                if (host.Boots == boot && host.HasPower)
                {
                    world.Truth.Stopped(host, resource);
                }
            });
            return Ended(Outcome.Ok, ResourceState.Stopped);
        }

        if (mood == AgentMood.Fails)
        {
            return Failed(1, "it does not stop");
        }

        world.Truth.Stopped(host, resource);
        return Ended(Outcome.Ok, resource == ClusterManifest.Promoted ? ResourceState.Started : ResourceState.Stopped);
    }

    private ExecuteResponse Look(string resource, AgentMood mood)
    {
        // Of all that an agent can say, only 7 says that nothing runs.
        if (mood == AgentMood.Fails)
        {
            int[] codes = [1, 2, 3, 4, 6, 127];
            return Failed(codes[world.Random.Next(codes.Length)], "it cannot tell");
        }

        if (!host.Active.Contains(resource))
        {
            return Ended(Outcome.NotRunning, ResourceState.Stopped, "it does not run", 7);
        }

        if (resource == ClusterManifest.Replica)
        {
            world.Truth.Data.Synchronize(host);
        }

        return Active(resource);
    }
}
