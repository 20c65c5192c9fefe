using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Tests.DatabaseJobs;

/// <summary>The API of a cluster with the database pg, whose primary is on a and whose replica is on b.</summary>
internal sealed class PretendedDatabase : CallInvoker
{
    private readonly Dictionary<string, string> _restartIds = new() { ["a"] = "none", ["b"] = "none" };
    private readonly Dictionary<(string Node, string Id), int> _commands = [];

    public List<V1.Object> Objects { get; } =
    [
        Resource("pg", "etcd:gateway"), Resource("pg-patroni", "systemd:patroni"),
        Resource("pg-ip", "ocf:heartbeat:IPaddr2"),
        new() { Metadata = new() { Name = "web" }, Resource = new() },
    ];

    /// <summary>What has happened to the database, in order. A request that changes nothing is left out.</summary>
    public List<string> Effects { get; } = [];

    public string? Primary { get; set; } = "a";

    public bool HasSuccessor { get; set; } = true;

    /// <summary>How often the replica restarts before it has all its settings.</summary>
    public int RestartsNeeded { get; set; }

    public Timestamp ReplicaSince { get; set; } = new();

    public string? Obstacle { get; set; }

    /// <summary>The step of restore.py that fails.</summary>
    public string? FailingStep { get; set; }

    public Action<string>? AfterEffect { get; set; }

    /// <summary>Changes each status before it is answered.</summary>
    public Action<GetStatusResponse>? Distort { get; set; }

    /// <summary>Runs a job. A runner that is lost has taken its step, and has not recorded it.</summary>
    public async Task<Job> RunAsync(JobSpec spec, bool losesRunners = false)
    {
        var job = new Job { Spec = spec, State = JobState.Running, Phase = JobPhase.Checking, Started = new() };
        var stepper = new JobStepper(new Calls(this), new ManualTime());
        for (var steps = 0; job.State == JobState.Running; steps++)
        {
            Assert.True(steps < 100, $"the job ends: {job}");
            if (losesRunners)
            {
                await new JobStepper(new Calls(this), new ManualTime()).StepAsync(job);
            }

            job = await stepper.StepAsync(job);
        }

        return job;
    }

    public IMessage Answer(IMessage request) => request switch
    {
        GetStatusRequest => Status(),
        ListRequest => new ListResponse { Objects = { Objects } },
        GetPlanRequest => new GetPlanResponse { Obstacles = { Obstacle is null ? [] : new[] { Obstacle } } },
        WaitRequest => new WaitResponse { Reached = true },
        InstructResourceRequest order => Obey(order),
        MoveRequest move => Move(move),
        RestartRequest restart => Note($"restart all of {string.Join('+', restart.Resources)}", new RestartResponse()),
        ApplyRequest apply => Apply(apply),
        GetRequest get => new GetResponse { Object = Objects.Single(one => one.Name() == get.Name).Clone() },
        CleanupRequest => new CleanupResponse(),
        StartHostCommandRequest start => Run(start),
        GetHostCommandRequest get => _commands.TryGetValue((get.Node, get.Id), out var code)
            ? new GetHostCommandResponse { Started = true, ExitCode = code, Output = ByteString.CopyFromUtf8("no\n") }
            : new GetHostCommandResponse(),
        DeleteRequest { DryRun: true } => new DeleteResponse(),
        DeleteRequest delete => Delete(delete),
        _ => throw new RpcException(new(StatusCode.Unimplemented, request.Descriptor.Name)),
    };

    public override AsyncUnaryCall<TResponse> AsyncUnaryCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options, TRequest request) => new(
        Task.FromResult((TResponse)Answer((IMessage)request)), Task.FromResult(new Metadata()), () => default,
        () => [], () => { });

    public override TResponse BlockingUnaryCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options, TRequest request) =>
        throw new NotSupportedException();

    public override AsyncServerStreamingCall<TResponse> AsyncServerStreamingCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options, TRequest request) =>
        throw new NotSupportedException();

    public override AsyncClientStreamingCall<TRequest, TResponse> AsyncClientStreamingCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options) => throw new NotSupportedException();

    public override AsyncDuplexStreamingCall<TRequest, TResponse> AsyncDuplexStreamingCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options) => throw new NotSupportedException();

    private static V1.Object Resource(string name, string agent)
    {
        var named = new V1.Object { Metadata = new() { Name = name, Created = new() { Seconds = 1 } } };
        named.Metadata.Labels[Databases.Label] = "pg";
        return new(named) { Resource = new() { Agent = agent } };
    }

    private T Note<T>(string effect, T answer)
    {
        Effects.Add(effect);
        AfterEffect?.Invoke(effect);
        return answer;
    }

    private InstructResourceResponse Obey(InstructResourceRequest order)
    {
        var done = new InstructResourceResponse { Succeeded = true };
        if (order.Command.Split('-') is ["admin", var command])
        {
            return Effects.Contains(command) ? done : Note(command, done);
        }

        var isRepeated = _restartIds[order.Node] == order.Arguments["id"];
        _restartIds[order.Node] = order.Arguments["id"];
        return isRepeated ? done : Note($"restart {order.Node}", done);
    }

    private StartHostCommandResponse Run(StartHostCommandRequest start)
    {
        var step = start.Command[5];
        _commands.Add((start.Node, start.Id), step == FailingStep ? 1 : 0);
        return Note($"{step} on {start.Node}", new StartHostCommandResponse());
    }

    private MoveResponse Move(MoveRequest move)
    {
        Primary = move.Node;
        return Note($"switch to {move.Node}", new MoveResponse());
    }

    private ApplyResponse Apply(ApplyRequest apply)
    {
        var changed = apply.Objects.Except(Objects).ToList();
        changed.ForEach(one => Objects[Objects.FindIndex(old => old.Name() == one.Name())] = one);
        var verb = changed.Exists(one => one.Resource.TargetRole == TargetRole.Stopped) ? "disable" : "enable";
        return changed.Count == 0
            ? new()
            : Note($"{verb} {string.Join('+', changed.Select(one => one.Name()))}", new ApplyResponse());
    }

    private DeleteResponse Delete(DeleteRequest delete)
    {
        Objects.RemoveAll(one => delete.Objects.Contains(one.Reference()));
        return Note($"delete {string.Join('+', delete.Objects.Select(one => one.Name))}", new DeleteResponse());
    }

    private GetStatusResponse Status()
    {
        var status = new GetStatusResponse { Quorate = true };
        var gateway = new ResourceStatus { Name = "pg", Managed = true, Cloned = true };
        gateway.Database = new() { Name = "pg" };
        foreach (var (name, id) in _restartIds)
        {
            var node = new NodeStatus { Name = name, Since = name == "b" ? ReplicaSince : new() };
            node.Attributes["restarted:pg"] = id;
            if (name == "b" && Effects.Count(one => one == "restart b") < RestartsNeeded)
            {
                node.Attributes["restart-pending:pg"] = "max_connections";
            }

            status.Nodes.Add(node);
            gateway.Nodes.Add(name);
            gateway.Instances.Add(new InstanceStatus
            {
                Node = name,
                State = RunState.Started,
                Promoted = name == Primary,
                PromotionScore = HasSuccessor ? 1 : -1,
            });
        }

        status.Resources.Add([gateway, new(gateway) { Name = "pg-patroni" }, new() { Name = "web" }]);
        Distort?.Invoke(status);
        return status;
    }

    private sealed class Calls(CallInvoker core) : JobCalls
    {
        public override Task<T> ReadAsync<T>(Func<CallInvoker, CallOptions, AsyncUnaryCall<T>> start) =>
            start(core, default).ResponseAsync;

        public override Task<T> ChangeAsync<T>(Func<CallInvoker, CallOptions, AsyncUnaryCall<T>> start) =>
            ReadAsync(start);
    }
}
