using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Model;
using Microkernel.Model.Reports;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Tests.Recipes;

/// <summary>The hosts a and b of the cluster lab, as jobs see them. The guest web runs on a, on web-disk0.</summary>
internal sealed class GuestPair : JobCalls
{
    private static readonly string[] Hosts = ["a", "b"];

    private long _changes;

    public Dictionary<string, V1.Object> Objects { get; } = StorageObjects
        .Pool("fast", [("a", "/dev/sdb", "10.0.0.1"), ("b", "/dev/sdb", "10.0.0.2")])
        .Concat(StorageObjects.Volume("web-disk0", GuestObjects.Disk("fast", "16M")))
        .Concat(GuestObjects.Guest("web", new() { ["volumes"] = "web-disk0" })).ToDictionary(one => one.Title());

    public GuestBackup Backup { get; } = new()
    {
        Path = "/b/1",
        Guest = "web",
        Verified = true,
        Time = new() { Seconds = 1000 },
        Parameters = { ["volumes"] = "web-disk0" },
    };

    /// <summary>Of both hosts.</summary>
    public Dictionary<string, string> Attributes { get; } = [];

    public string InUse { get; set; } = "web-disk0";

    public bool IsFilled { get; set; }

    public string? Obstacle { get; set; }

    public string? Lost { get; set; }

    public Timestamp Now { get; set; } = new();

    /// <summary>The volumes on which b has seen a guest run.</summary>
    public List<string> Used { get; } = [];

    public HashSet<string> Destroyed { get; } = [];

    /// <summary>The text of the file that describes a guest.</summary>
    public string Description { get; set; } = "";

    public Job Job { get; private set; } = new();

    public IEnumerable<string> Volumes =>
        Objects.Values.Where(one => one.Resource?.Agent == StorageObjects.VolumeAgent).Select(one => one.Name());

    public IDictionary<string, string> ParametersOf(string name) => Objects[$"Resource/{name}"].Resource.Parameters;

    public Guest Listed(string name) => GuestList.Of(Objects.Values, Status()).Single(guest => guest.Name == name);

    public int TiesTo(string volume) => GuestObjects.Uses("web", volume).Count(tie => Objects.ContainsKey(tie.Title()));

    public Task StartAsync(JobSpec spec)
    {
        Job = new() { Spec = spec, State = JobState.Running, Phase = JobPhase.Checking };
        return StepAsync();
    }

    /// <summary>Takes each step twice, as after the loss of a runner, until the job has ended or waits.</summary>
    public async Task StepAsync()
    {
        var stepper = new JobStepper(this, new ManualTime());
        for (var steps = 0; steps < 20 && Job.State == JobState.Running; steps++)
        {
            await stepper.StepAsync(Job);
            Job = await stepper.StepAsync(Job);
        }
    }

    /// <summary>Lets the guest's host report the end of the job's export, and takes the next steps.</summary>
    public Task EndExportAsync(string report)
    {
        Attributes["export:web"] = $"{Job.Checkpoint.Mark} {report}";
        return StepAsync();
    }

    /// <summary>Expands a recipe, and applies its objects.</summary>
    public async Task<ExpandResponse> ApplyAsync(ExpandRequest request)
    {
        var answer = await RecipeBook.ExpandAsync(request, new Reader(this), CancellationToken.None);
        Change(answer.Objects, [], answer);
        return answer;
    }

    public override Task<T> ReadAsync<T>(Func<CallInvoker, CallOptions, AsyncUnaryCall<T>> start) =>
        start(new Invoker(Answer), default).ResponseAsync;

    public override Task<T> ChangeAsync<T>(Func<CallInvoker, CallOptions, AsyncUnaryCall<T>> start) => ReadAsync(start);

    private object Answer(object request) => request switch
    {
        ListRequest => new ListResponse { Objects = { Objects.Values.Select(one => one.Clone()) } },
        GetStatusRequest => Status(),
        ListGuestBackupsRequest => new ListGuestBackupsResponse { Backups = { Backup } },
        DescribeGuestHostRequest => new DescribeGuestHostResponse(),
        InstructResourceRequest order => Obey(order),
        WaitRequest { Storage: null } => new WaitResponse { Reached = true },
        WaitRequest when Obstacle is not null => new WaitResponse { Stuck = true, Obstacles = { Obstacle } },
        WaitRequest => new WaitResponse { Reached = IsFilled },
        ApplyRequest apply => Change(apply.Objects, apply.Prune, new ApplyResponse()),
        _ => Change([], ((DeleteRequest)request).Objects, new DeleteResponse()),
    };

    private InstructResourceResponse Obey(InstructResourceRequest order)
    {
        var volume = order.Arguments.GetValueOrDefault("volume", "");
        if (order.Command == "admin-export")
        {
            Attributes["export:web"] = $"{order.Arguments["id"]} open 500";
        }
        else if (order.Command == "admin-destroy")
        {
            Destroyed.Add(volume);
        }

        var results = new Dictionary<string, string>
        {
            ["size-mib"] = "16",
            ["export"] = "begun",
            ["text"] = Description,
            ["used"] = order.Node == "b" && Used.Contains(volume) ? "true" : "false",
            ["volumes"] = string.Join(',', Volumes),
        };
        return new() { Succeeded = true, Results = { results } };
    }

    private object Change(IEnumerable<V1.Object> applied, IEnumerable<ObjectReference> deleted, object answer)
    {
        foreach (var one in applied.Select(one => one.Clone()))
        {
            one.Metadata.Created = Objects.TryGetValue(one.Title(), out var old)
                ? old.Metadata.Created
                : new Timestamp { Seconds = ++_changes };
            Objects[one.Title()] = one;
        }

        deleted.ToList().ForEach(one => Objects.Remove($"{one.Kind}/{one.Name}"));
        return answer;
    }

    private GetStatusResponse Status() => new()
    {
        Cluster = "lab",
        Time = Now,
        Nodes = { Hosts.Select(Node) },
        Resources = { Objects.Values.Where(one => one.Resource is not null).Select(StatusOf) },
    };

    private ResourceStatus StatusOf(V1.Object declared)
    {
        var isOff = declared.Resource.TargetRole == TargetRole.Stopped;
        var nodes = isOff ? [] : declared.Resource.Clone_ is null ? ["a"] : Hosts;
        return new()
        {
            Name = declared.Name(),
            Managed = true,
            Disabled = isOff,
            State = isOff ? RunState.Stopped : RunState.Started,
            Nodes = { nodes },
            Instances = { nodes.Select(node => new InstanceStatus { Node = node, State = RunState.Started }) },
        };
    }

    private NodeStatus Node(string name)
    {
        var node = new NodeStatus
        {
            Name = name,
            State = name == Lost ? NodeState.Offline : NodeState.Online,
            Drivers = { new DriverStatus { Name = "libvirt" } },
            Attributes = { Attributes, { "pool:fast", "520 500 web-disk0=16" } },
        };
        foreach (var volume in Volumes.Where(one => one == InUse || (IsFilled && one != "web-disk0")))
        {
            node.Attributes[$"volume:{volume}"] = $"16 {(volume == InUse ? "Primary" : "Secondary")} complete";
            node.Attributes[$"promotion:{volume}"] = "10000";
        }

        return node;
    }

    private sealed class Reader(GuestPair pair) : IClusterReader
    {
        public Task<IReadOnlyList<V1.Object>> ListAsync(CancellationToken cancellation) =>
            Task.FromResult<IReadOnlyList<V1.Object>>([.. pair.Objects.Values]);

        public Task<GetStatusResponse> GetStatusAsync(CancellationToken cancellation) => Task.FromResult(pair.Status());

        public Task<InstructResourceResponse> InstructAsync(
            InstructResourceRequest request, CancellationToken cancellation) => Task.FromResult(pair.Obey(request));

        public async Task<T?> AskGuestHostAsync<T>(
            Func<GuestService.GuestServiceClient, CallOptions, AsyncUnaryCall<T>> ask, CancellationToken cancellation)
            where T : class => await pair.ReadAsync((core, options) => ask(new(core), options));
    }

    private sealed class Invoker(Func<object, object> answer) : CallInvoker
    {
        public override AsyncUnaryCall<TResponse> AsyncUnaryCall<TRequest, TResponse>(
            Method<TRequest, TResponse> method, string? host, CallOptions options, TRequest request) =>
            new(Task.FromResult((TResponse)answer(request)), null!, null!, null!, null!);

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
    }
}
