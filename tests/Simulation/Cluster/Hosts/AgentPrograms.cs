using Microkernel.Driver.V1;
using Simulation.Cluster.Faults;

namespace Simulation.Cluster.Hosts;

/// <summary>One run of an agent.</summary>
/// <param name="AnswerMs">How long its driver waits for it.</param>
internal sealed record AgentProgram(int AnswerMs)
{
    /// <summary>What its driver answers by then.</summary>
    public ExecuteResponse Response { get; set; } = AgentPrograms.TimedOut;

    /// <summary>Whether its time is over, and it could not be killed.</summary>
    public bool IsOverdue { get; set; }
}

/// <summary>
/// The agents of a host: they change what the world knows to be active, in the mood that the faults give them. They
/// outlive the driver that started them.
/// </summary>
internal sealed class AgentPrograms(ClusterWorld world, SimulatedHost host)
{
    private readonly Dictionary<string, AgentProgram> _running = [];

    /// <summary>What is on its way here alive; it shows from the beginning of its migration, as a guest does.</summary>
    private readonly HashSet<string> _incoming = [];

    /// <summary>What has lost its pid file.</summary>
    private readonly HashSet<string> _hidden = [];

    private readonly Dictionary<string, SimulatedFootprint> _footprints = [];

    public static ExecuteResponse TimedOut => Ended(Outcome.TimedOut, ResourceState.Unspecified, "not done in time");

    /// <summary>Whether a demote failed, or waited for a stuck action. The stop then has to end the role.</summary>
    public bool HasMissedDemote { get; set; }

    public bool IsIdle => _running.Count == 0;

    /// <summary>The action that has not ended on a resource; null when there is none.</summary>
    public AgentProgram? Of(string resource) => _running.GetValueOrDefault(resource);

    public SimulatedFootprint FootprintOf(string resource) =>
        _footprints.GetValueOrDefault(resource) ?? (_footprints[resource] = new(world, host, resource));

    public void PowerOff()
    {
        _hidden.Clear();
        _footprints.Clear();
        _running.Clear();
        _incoming.Clear();
        HasMissedDemote = false;
    }

    /// <summary>Starts an agent.</summary>
    public AgentProgram Run(ExecuteRequest request)
    {
        var mood = world.Moods.Take(host, request.Resource, request.Action);
        var timeoutMs = (int)request.Timeout.ToTimeSpan().TotalMilliseconds;
        var ms = mood switch
        {
            AgentMood.Hangs => int.MaxValue,
            AgentMood.Stuck => 2 * (timeoutMs + world.HazardRandom.Next(30_000)),
            AgentMood.Starved => 3 * timeoutMs,
            AgentMood.Long => 60_000 + world.HazardRandom.Next(60_000),
            _ => 20 + world.Random.Next(mood == AgentMood.Slow ? 4000 : 300),
        };
        timeoutMs *= mood == AgentMood.Starved ? 10 : 1;
        HasMissedDemote |= mood is AgentMood.Hangs or AgentMood.Fails && request.Action == ResourceAction.Demote;
        var program = new AgentProgram(Math.Min(ms, timeoutMs));
        var livesMs = mood == AgentMood.Stuck ? ms : program.AnswerMs;
        if (mood is AgentMood.Long or AgentMood.Stuck)
        {
            world.Tell(
                host.Name, $"the {request.Action} of {request.Resource} takes {ms / 1000} s of {timeoutMs / 1000}");
        }

        if (request.Action is not (ResourceAction.Monitor or ResourceAction.Notify))
        {
            _running[request.Resource] = program;
            host.After(timeoutMs, () => program.IsOverdue = true);
            host.After(livesMs, () => _running.Remove(request.Resource));
        }

        if (request.Action == ResourceAction.MigrateTo && PeerOf(request) is { } peer
            && Sees(request.Resource, request.Parameters))
        {
            peer.Programs._incoming.Add(request.Resource);
            world.Events.Plan(livesMs, () => peer.Programs._incoming.Remove(request.Resource));
        }

        if (ms == livesMs)
        {
            host.After(ms / 2, () =>
            {
                var response = Act(request, mood);
                program.Response = ms > timeoutMs ? TimedOut : mood == AgentMood.Lies ? Lie(request, response)
                    : response;
            });
        }

        return program;
    }

    private static ExecuteResponse Ended(Outcome outcome, ResourceState state, string reason = "", int exitCode = 0) =>
        new() { Outcome = outcome, State = state, Reason = reason, ExitCode = exitCode };

    public static bool Recurs(ExecuteRequest request) => request.Meta.ContainsKey("interval");

    /// <summary>A failure with an exit code, which means what it does to the OCF driver.</summary>
    private static ExecuteResponse Failed(int code, string reason) => Ended(
        code switch { 2 or 6 => Outcome.FailedEverywhere, 3 or 4 or 5 => Outcome.FailedHere, _ => Outcome.Failed },
        ResourceState.Unspecified, reason, code);

    private static string ValueOf(IDictionary<string, string> parameters) =>
        parameters.TryGetValue("value", out var value) ? value : "";

    private bool Sees(string resource, IDictionary<string, string> parameters) =>
        host.Active.Contains(resource) && !_hidden.Contains(resource)
        && host.StartedWith[resource] == ValueOf(parameters);

    private SimulatedHost? PeerOf(ExecuteRequest request) => world.Hosts.FirstOrDefault(other =>
        other.Name == request.PeerNode && other.HasPower && other.HasStorage == host.HasStorage
        && !world.Consensus.Network.IsCut(host.Id, other.Id) && !world.Consensus.Network.IsCut(other.Id, host.Id));

    private ExecuteResponse Act(ExecuteRequest request, AgentMood mood)
    {
        var (resource, isSeen) = (request.Resource, Sees(request.Resource, request.Parameters));
        switch (request.Action)
        {
            case not ResourceAction.Monitor when mood == AgentMood.NotInstalled:
                return Failed(5, "its program is missing");
            case ResourceAction.Start:
                world.Check(
                    isSeen || !host.Active.Contains(resource), "nothing runs twice",
                    $"{resource} starts on {host.Name} beside itself");
                host.StartedWith[resource] = ValueOf(request.Parameters);
                _hidden.Remove(resource);
                return Start(resource, mood);
            case ResourceAction.Stop when isSeen && mood == AgentMood.LosesPidFile
                && FootprintOf(resource).HasShownARun:
                return Hide(resource);
            case ResourceAction.Stop:
                _incoming.Remove(resource);
                return isSeen || !host.Active.Contains(resource)
                    ? Stop(resource, mood)
                    : Ended(Outcome.Ok, ResourceState.Stopped);
            case ResourceAction.Monitor:
                return Look(resource, request.Parameters, mood);
            case ResourceAction.Notify when request.Meta.GetValueOrDefault("command") == "admin-outdate":
                return world.Truth.Data.Outdate(host) ? Active(resource) : Failed(1, "it must not be marked");
            case ResourceAction.Promote when isSeen && world.Truth.Data.IsOutdated(host):
                return Failed(1, "its copy is outdated");
            case ResourceAction.Promote when isSeen:
                return Start(ClusterManifest.Promoted, mood);
            case ResourceAction.Demote when isSeen:
                return Stop(ClusterManifest.Promoted, mood);
            case ResourceAction.MigrateTo when isSeen && mood != AgentMood.Fails && PeerOf(request) is { } peer
                && peer.Programs._incoming.Remove(resource):
                peer.Programs._hidden.Remove(resource);
                world.Truth.Moved(host, peer, resource);
                return Ended(Outcome.Ok, ResourceState.Stopped);
            case ResourceAction.MigrateTo:
                return Failed(1, "it does not get there");
            case ResourceAction.MigrateFrom when isSeen:
                return Active(resource);
            case ResourceAction.Promote or ResourceAction.Demote or ResourceAction.MigrateFrom:
                return Ended(Outcome.Failed, ResourceState.Stopped, "it does not run", 7);
            default:
                return Ended(Outcome.Ok, ResourceState.Unspecified);
        }
    }

    /// <summary>
    /// Not among the lies, as nobody could do anything about it: that a probe or a stop has left nothing running.
    /// </summary>
    private ExecuteResponse Lie(ExecuteRequest request, ExecuteResponse truth)
    {
        var lie = (Recurs(request), truth.State) switch
        {
            (true, ResourceState.Started) =>
                Ended(Outcome.NotRunning, ResourceState.Stopped, "its pid file is gone", 7),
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
        var isPromoted = resource is ClusterManifest.Promoted or ClusterManifest.Replica
            && host.Active.Contains(ClusterManifest.Promoted);
        var response = Ended(Outcome.Ok, isPromoted ? ResourceState.Promoted : ResourceState.Started);
        if (resource == ClusterManifest.Replica)
        {
            var score = world.Truth.Data.MayBePromoted(host) ? $"{10 + host.Id}" : "";
            response.Attributes.Add(new AttributeChange { Name = $"promotion:{resource}", Value = score });
        }

        return response;
    }

    /// <summary>The daemon ends when it has written its buffers out.</summary>
    private ExecuteResponse Hide(string resource)
    {
        _hidden.Add(resource);
        world.Tell(host.Name, $"{resource} has lost its pid file");
        host.After(5000 + world.HazardRandom.Next(120_000), () =>
        {
            if (_hidden.Remove(resource) && host.Active.Contains(resource))
            {
                world.Truth.Ended(host, resource);
            }
        });
        return Failed(1, "its daemon is still writing");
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

        if (resource == ClusterManifest.Replica && HasMissedDemote)
        {
            HasMissedDemote = false;
            world.Truth.Stopped(host, ClusterManifest.Promoted);
        }

        world.Truth.Stopped(host, resource);
        return Ended(Outcome.Ok, resource == ClusterManifest.Promoted ? ResourceState.Started : ResourceState.Stopped);
    }

    public ExecuteResponse Look(string resource, IDictionary<string, string> parameters, AgentMood mood)
    {
        // Of all that an agent can say, only 7 says that nothing runs.
        if (mood == AgentMood.Fails)
        {
            int[] codes = [1, 2, 3, 4, 6, 127];
            return Failed(codes[world.Random.Next(codes.Length)], "it cannot tell");
        }

        if (!Sees(resource, parameters) && !_incoming.Contains(resource))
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
