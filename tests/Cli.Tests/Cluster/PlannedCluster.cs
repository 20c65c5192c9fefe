using Google.Protobuf.WellKnownTypes;
using Microkernel.Model;
using Microkernel.Scheduling;
using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Messages;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Cluster;

/// <summary>
/// A scripted cluster of the nodes a and b whose plans are the real scheduler's. Each time that it is asked for its
/// status, it carries out the actions that wait for nothing.
/// </summary>
public sealed class PlannedCluster : IAsyncDisposable
{
    private const string Nodes =
        "kind: Node\nmetadata: { name: a }\nspec: { id: 1 }\n---\nkind: Node\nmetadata: { name: b }\nspec: { id: 2 }\n---\n";

    private readonly Dictionary<(string Node, string Resource), ResourceObservation> _seen = [];
    private readonly Dictionary<string, long> _changedAt = [];
    private readonly List<RequestedMove> _moves = [];

    private PlannedCluster(DeclaredCluster declared) => Declared = declared;

    public DeclaredCluster Declared { get; }

    /// <summary>Gets the actions that fail, as "start web on b".</summary>
    public HashSet<string> Failing { get; } = [];

    /// <summary>Gets or sets for how many more questions for the status an array cannot spare node a.</summary>
    public int NeededLooks { get; set; }

    /// <summary>Gets the actions that were carried out, in the same words.</summary>
    public List<string> Done { get; } = [];

    /// <summary>Gets what was asked of it that changes something.</summary>
    public IEnumerable<object> Changes =>
        Declared.Server.Requests.Where(request => request is not (GetStatusRequest or GetPlanRequest or ListRequest));

    /// <summary>Starts it, and lets it come to rest: what can run on a does.</summary>
    public static async Task<PlannedCluster> StartAsync(string manifests)
    {
        var cluster = new PlannedCluster(await DeclaredCluster.StartAsync(Nodes + manifests));
        cluster.Declared.Server
            .Answer<GetPlanRequest>(request => PlanMessages.Of(cluster.PlanOf(request)))
            .Answer<GetStatusRequest>(_ => cluster.Advance())
            .Answer<MoveRequest>(cluster.Move)
            .Answer<RestartRequest>(cluster.Restart)
            .Answer<SetStandbyRequest>(request => cluster.Change(
                request.Node, node => node.Standby = request.Standby, new SetStandbyResponse()))
            .Answer<SetLeaveRequest>(request => cluster.Change(
                request.Node, node => node.Leave = request.Leave, new SetLeaveResponse()));
        cluster.Declared.ChangeElsewhere("Node/b", node => node.Node.Standby = true);
        cluster.Settle();
        cluster.Declared.ChangeElsewhere("Node/b", node => node.Node.Standby = false);
        cluster.Settle();
        cluster.Done.Clear();
        return cluster;
    }

    /// <summary>Runs a command line, whose words have no blanks.</summary>
    public Task<CommandRun> RunAsync(string line) => Declared.RunAsync(line.Split(' '));

    /// <summary>Runs commands, with semicolons between, that must succeed; then comes to rest.</summary>
    public async Task PrepareAsync(string lines)
    {
        foreach (var line in lines.Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
        {
            var run = await RunAsync(line);
            Assert.True(run.ExitCode == ExitCodes.Ok, $"{line}: {run.Error}");
            Settle();
        }

        Declared.Server.Requests.Clear();
    }

    /// <summary>Returns where a resource is active; a star marks the promoted instance.</summary>
    public string PlacesOf(string resource) =>
        string.Join(' ', Active(resource)
            .Select(one => one.Key.Node + (one.Value.State == ObservedState.Promoted ? "*" : string.Empty)));

    public ValueTask DisposeAsync() => Declared.DisposeAsync();

    private void Settle()
    {
        for (var before = -1; before != Done.Count;)
        {
            before = Done.Count;
            Advance();
        }
    }

    private IEnumerable<KeyValuePair<(string Node, string Resource), ResourceObservation>> Active(string resource) =>
        _seen.Where(one => one.Key.Resource == resource && one.Value.State != ObservedState.Stopped)
            .OrderBy(one => one.Key.Node, StringComparer.Ordinal);

    private T Change<T>(string name, Action<NodeSpec> change, T answer)
    {
        foreach (var node in name.Length > 0 ? [name] : (string[])["a", "b"])
        {
            Declared.ChangeElsewhere($"Node/{node}", item => change(item.Node));
        }

        return answer;
    }

    private MoveResponse Move(MoveRequest request)
    {
        _moves.Add(WishOf(request));
        return new MoveResponse { Node = request.Node };
    }

    private static RequestedMove WishOf(MoveRequest move) =>
        move.Node.Length > 0 ? new(move.Resource, move.Node) : new(move.Resource, null, "a");

    private RestartResponse Restart(RestartRequest request)
    {
        request.Resources.SelectMany(Active).ToList()
            .ForEach(one => _seen[one.Key] = one.Value with { MustRestart = true });
        return new RestartResponse();
    }

    private Plan PlanOf(GetPlanRequest supposed)
    {
        var objects = supposed.Objects.Concat(Declared.Objects).DistinctBy(item => item.Title()).ToList();
        return Scheduler.Plan(new SchedulerInput
        {
            Time = DateTimeOffset.UnixEpoch,
            Quorate = true,
            Configuration = ClusterConfiguration.FromObjects(objects),
            Moves = [.. _moves, .. supposed.Moves.Select(WishOf)],
            Nodes =
            [
                .. objects.Where(item => item.Node is not null).Select(node => new NodeObservation
                {
                    Name = node.Name(),
                    Id = node.Node.Id,
                    Condition = NodeCondition.Online,
                    Standby = (node.Node.Standby || supposed.StandbyNodes.Contains(node.Name())) && NeededLooks == 0,
                    Leaving = node.Node.Leave,
                    Maintenance = node.Node.Maintenance,
                    Resources = [.. _seen.Where(one => one.Key.Node == node.Name()).Select(one => one.Value)],
                }),
            ],
        });
    }

    /// <summary>Returns the status, and then takes a step.</summary>
    private GetStatusResponse Advance()
    {
        var (status, plan) = (Status(), PlanOf(new GetPlanRequest()));
        NeededLooks = Math.Max(0, NeededLooks - 1);
        _moves.RemoveAll(plan.FulfilledMoves.Contains);
        foreach (var action in plan.Actions.Where(action => action.IsReady))
        {
            var (at, words) = ((action.Node, action.Resource),
                $"{PlanMessages.NameOf(action.Kind)} {action.Resource} on {action.Node}");
            var seen = _seen.GetValueOrDefault(at)
                ?? new ResourceObservation { Resource = action.Resource, State = ObservedState.Stopped };
            Done.Add(words);
            _changedAt[action.Resource] = _changedAt.GetValueOrDefault(action.Resource) + 1;
            // Scores as pgsql's.
            _seen[at] = action.Kind switch
            {
                _ when Failing.Contains(words) => seen with
                {
                    State = ObservedState.Failed,
                    MustRestart = false,
                    FailureCount = 1,
                    LastFailure = new FailureRecord(
                        Operation.Start, DateTimeOffset.UnixEpoch, Reason: "no such file"),
                },
                ActionKind.Start =>
                    seen with { State = ObservedState.Started, PromotionScore = 100, MustRestart = false },
                ActionKind.Demote => seen with { State = ObservedState.Started, PromotionScore = 100 },
                ActionKind.Promote => seen with { State = ObservedState.Promoted, PromotionScore = 1000 },
                _ => seen with { State = ObservedState.Stopped, PromotionScore = null },
            };
        }

        return status;
    }

    private GetStatusResponse Status()
    {
        var status = new GetStatusResponse
        {
            Quorate = true,
            Maintenance = Declared.Objects.Any(item => item.Cluster?.Maintenance == true),
        };
        status.Resources.Add(Declared.Objects.Where(item => item.Resource is not null).Select(StatusOf));
        status.Nodes.Add(Declared.Objects.Where(item => item.Node is not null).Select(node => new NodeStatus
        {
            Name = node.Name(),
            State = NodeState.Online,
            Standby = node.Node.Standby,
            Needed = NeededLooks > 0 && node.Name() == "a" ? "array cannot spare it" : "",
            MayPowerOff = node.Node.Leave && !status.Resources.Any(resource => resource.Nodes.Contains(node.Name())),
        }));
        status.Pending.Add(_moves.Select(move => (Kind: PendingKind.Move, move.Resource))
            .Concat(
                _seen.Where(one => one.Value.MustRestart).Select(one => (Kind: PendingKind.Restart, one.Key.Resource)))
            .Select(one => new PendingRequest
            {
                Kind = one.Kind,
                About = new ObjectReference { Name = one.Resource },
                Message = "it is pending",
            }));
        return status;
    }

    private ResourceStatus StatusOf(V1.Object resource)
    {
        var name = resource.Name();
        var instances = Active(name).Select(one => new InstanceStatus
        {
            Name = name,
            Node = one.Key.Node,
            State = one.Value.State == ObservedState.Failed ? RunState.Failed : RunState.Started,
            Promoted = one.Value.State == ObservedState.Promoted,
        }).ToList();
        return new ResourceStatus
        {
            Name = name,
            Group = Declared.Objects.FirstOrDefault(item => item.Group?.Members.Contains(name) == true)?.Name()
                ?? string.Empty,
            State = instances.FirstOrDefault()?.State ?? RunState.Stopped,
            Since = new Timestamp { Seconds = _changedAt.GetValueOrDefault(name) },
            Managed = !resource.Resource.HasManaged || resource.Resource.Managed,
            Disabled = resource.Resource.TargetRole == TargetRole.Stopped,
            Cloned = resource.Resource.Clone_ is not null,
            Nodes = { instances.Select(instance => instance.Node) },
            Instances = { instances },
            Failures =
            {
                _seen.Where(one => one.Key.Resource == name && one.Value.LastFailure is not null)
                    .Select(one => new ResourceFailure
                    {
                        Node = one.Key.Node,
                        Operation = "start",
                        Reason = one.Value.LastFailure!.Reason,
                    }),
            },
        };
    }
}
