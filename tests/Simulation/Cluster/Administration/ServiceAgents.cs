using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver.V1;
using Simulation.Cluster.Hosts;

namespace Simulation.Cluster.Administration;

/// <summary>
/// The agent of all <see cref="Services"/>. It knows one by a file's content, or else by a parameter.
/// </summary>
internal sealed class ServiceAgents(ClusterWorld world)
{
    public static IEnumerable<Parameter> Parameters => [new Parameter { Name = "verbose", Reloadable = true }];

    public Services Services { get; } = new(world);

    /// <summary>Actions that fail, each once.</summary>
    public List<(SimulatedHost Host, ResourceAction Action)> Failures { get; } = [];

    /// <summary>Actions that fail each time, on every host.</summary>
    public HashSet<(string Instance, ResourceAction Action)> Broken { get; } = [];

    /// <summary>The daemons that end at once, although their starts succeed.</summary>
    public Func<SimulatedHost, string, bool> EndsAtOnce { get; set; } = (_, _) => false;

    /// <summary>Whether an action has failed since this was reset.</summary>
    public bool HasFailed { get; set; }

    /// <summary>A secret value with which every action fails.</summary>
    public string? Revoked { get; set; }

    /// <summary>The id for which every action answers "not configured".</summary>
    public string? Refused { get; set; }

    /// <summary>The instance whose agent does not answer for now.</summary>
    public string? Hanging { get; set; }

    /// <summary>The instance whose agent takes seconds for each action.</summary>
    public string? Slow { get; set; }

    /// <summary>Whether a demotion that finds no service reports success.</summary>
    public bool DemotesWhatIsNotThere { get; set; }

    /// <summary>Whether a stop fails if the file that names the service is missing.</summary>
    public bool StopNeedsItsFile { get; set; }

    /// <summary>Whether each action takes 10 ms, instead of up to 1.6 s.</summary>
    public bool AreQuick { get; set; }

    /// <summary>The host whose replicas get no promotion score.</summary>
    public SimulatedHost? OutOfSync { get; set; }

    public static string IdOf(SimulatedHost host, IDictionary<string, string> parameters) =>
        parameters.TryGetValue("config", out var path) ? host.Files.GetValueOrDefault(path, "")
        : parameters.TryGetValue("id", out var id) ? id : "";

    public async Task<ExecuteResponse> ActAsync(SimulatedHost host, ExecuteRequest request, TimeProvider time)
    {
        var id = request.SecretParameters.GetValueOrDefault("id") ?? IdOf(host, request.Parameters);
        var half = TimeSpan.FromMilliseconds(10 + world.Random.Next(world.Random.OneIn(6) ? 800 : 100));
        half = AreQuick ? TimeSpan.FromMilliseconds(5) : half;
        half += TimeSpan.FromSeconds(request.Resource == Slow ? 2 : 0);
        var isThere = Services.Find(host, request.Resource, id) is not null;
        do
        {
            await Task.Delay(half, time);
        }
        while (request.Resource == Hanging);
        if (id == Refused)
        {
            return new() { Outcome = Outcome.FailedEverywhere, ExitCode = 6, Started = time.GetUtcNow().ToTimestamp() };
        }

        // As 'ip address delete' and 'umount' fail if another stop has just done the same.
        var hasLostRace = Services.AreThings && request.Action == ResourceAction.Stop && isThere
            && Services.Find(host, request.Resource, id) is null;
        var response = Failures.Remove((host, request.Action)) || request.SecretParameters.Any(p => p.Value == Revoked)
            || Broken.Contains((request.Resource, request.Action)) || hasLostRace || !TryAct(host, request, id)
            ? new ExecuteResponse { Outcome = Outcome.Failed, ExitCode = 1 }
            : Describe(Services.Find(host, request.Resource, id), request);
        HasFailed |= response.Outcome == Outcome.Failed;
        await Task.Delay(half, time);
        response.Started = time.GetUtcNow().ToTimestamp();
        return response;
    }

    private ExecuteResponse Describe(Copy? copy, ExecuteRequest request)
    {
        if (copy is null)
        {
            return new ExecuteResponse
            {
                Outcome = request.Action == ResourceAction.Monitor ? Outcome.NotRunning : Outcome.Ok,
                State = ResourceState.Stopped,
            };
        }
        var response = new ExecuteResponse
        {
            Outcome = Outcome.Ok,
            State = copy.IsPromoted ? ResourceState.Promoted : ResourceState.Started,
        };
        if (request.Meta.GetValueOrDefault("promotable") == "true" && copy.Host != OutOfSync)
        {
            response.Attributes.Add(new AttributeChange { Name = $"promotion:{request.Resource}", Value = "10" });
        }
        // A monitor recurs only for what the cluster has recorded.
        copy.IsUnseen &= !AgentPrograms.Recurs(request);
        return response;
    }

    private bool TryAct(SimulatedHost host, ExecuteRequest request, string id)
    {
        var copy = Services.Find(host, request.Resource, id);
        switch (request.Action)
        {
            case ResourceAction.Start when id.Length == 0 && request.Parameters.ContainsKey("config"):
            case ResourceAction.Stop when id.Length == 0 && StopNeedsItsFile:
                return false;
            case ResourceAction.Start when EndsAtOnce(host, request.Resource):
                return true;
            case ResourceAction.Start:
                Services.Start(host, request.Resource, id);
                return true;
            case ResourceAction.Stop when copy is not null:
                Services.End(copy);
                Services.Stopped.Add(copy);
                return true;
            case ResourceAction.Promote when copy is not null:
                Services.Promote(copy);
                return true;
            case ResourceAction.Demote when copy is not null:
                copy.IsPromoted = false;
                return true;
            case ResourceAction.MigrateTo when copy is not null && PeerOf(host, request) is { } peer:
                Services.End(copy);
                Services.Start(peer, copy.Instance, copy.Id);
                return true;
            case ResourceAction.MigrateFrom or ResourceAction.Reload:
                return copy is not null;
            default:
                return request.Action is ResourceAction.Monitor or ResourceAction.Stop or ResourceAction.Notify
                    || (request.Action == ResourceAction.Demote && DemotesWhatIsNotThere);
        }
    }

    private SimulatedHost? PeerOf(SimulatedHost host, ExecuteRequest request) => world.Hosts.FirstOrDefault(other =>
        other.Name == request.PeerNode && other.HasPower && !world.Consensus.Network.IsCut(host.Id, other.Id));
}
