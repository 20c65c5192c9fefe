using Grpc.Core;
using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Tests.Recipes;

/// <summary>The guest web runs on web-disk0, and /b/1 is its backup.</summary>
public sealed class RevertGuestTests
{
    private readonly Pair _pair = new();
    private Job _job = new()
    {
        Spec = new() { RevertGuest = new() { Guest = "web", Backup = "/b" } },
        State = JobState.Running,
        Phase = JobPhase.Checking,
    };

    private string Volumes => _pair.Objects["Resource/web"].Resource.Parameters["volumes"];

    [Fact]
    public async Task Guest_KeepsItsDiskUntilTheCopyIsComplete_AndThatDiskIsNeverDeleted()
    {
        await StepAsync();
        Assert.Equal((JobPhase.Writing, "web-disk0"), (_job.Phase, Volumes));
        Assert.Equal("/b/1/web-disk0.qcow2", _pair.Objects["Resource/web-disk0b"].Resource.Parameters["image"]);

        _pair.IsFilled = true;
        await StepAsync();
        Assert.Equal((JobPhase.Settling, "web-disk0b"), (_job.Phase, Volumes));
        Assert.Equal(3, TiesTo("web-disk0"));
        Assert.Contains("generation-id", _pair.Objects["Resource/web"].Resource.Parameters.Keys);

        _pair.InUse = "web-disk0b";
        await StepAsync();
        Assert.Equal((JobState.Succeeded, 0, 3), (_job.State, TiesTo("web-disk0"), TiesTo("web-disk0b")));
        Assert.Contains("Resource/web-disk0", _pair.Objects);
    }

    [Fact]
    public async Task Guest_WhoseDiskIsLost_IsNotHeldDownByIt()
    {
        _pair.InUse = "";
        _pair.IsFilled = true;

        await StepAsync();

        Assert.Equal(("web-disk0b", 0), (Volumes, TiesTo("web-disk0")));
    }

    [Fact]
    public async Task Copy_ThatFails_LeavesTheGuestAsItWas()
    {
        _pair.Obstacle = "the image is damaged";

        await StepAsync();

        Assert.Equal((JobState.Failed, "web-disk0"), (_job.State, Volumes));
        Assert.Contains("the image is damaged", _job.Failure.Details);
    }

    [Fact]
    public async Task Backup_OfAnotherGuest_IsRefused()
    {
        _pair.SavedGuest = "mail";

        await StepAsync();

        Assert.Equal(JobFailureKind.Refused, _job.Failure.Kind);
        Assert.DoesNotContain("Resource/web-disk0b", _pair.Objects);
    }

    [Fact]
    public async Task Guest_ThatGotOtherDisksMeanwhile_IsLeftAlone()
    {
        await StepAsync();
        _pair.Objects["Resource/web"].Resource.Parameters["volumes"] = "web-disk0,more";
        _pair.IsFilled = true;

        await StepAsync();

        Assert.Equal((JobFailureKind.Conflict, "web-disk0,more"), (_job.Failure.Kind, Volumes));
    }

    private int TiesTo(string volume) =>
        GuestObjects.Uses("web", volume).Count(tie => _pair.Objects.ContainsKey(tie.Title()));

    /// <summary>Takes each step twice, as after the loss of a runner, until the job has ended or waits.</summary>
    private async Task StepAsync()
    {
        var stepper = new JobStepper(_pair, new ManualTime());
        for (var steps = 0; steps < 12 && _job.State == JobState.Running; steps++)
        {
            await stepper.StepAsync(_job);
            _job = await stepper.StepAsync(_job);
        }
    }

    private sealed class Pair : JobCalls
    {
        private static readonly string[] Hosts = ["a", "b"];

        public Dictionary<string, V1.Object> Objects { get; } = StorageObjects
            .Pool("fast", [("a", "/dev/sdb", "10.0.0.1"), ("b", "/dev/sdb", "10.0.0.2")])
            .Concat(StorageObjects.Volume("web-disk0", GuestObjects.Disk("fast", "16M")))
            .Concat(GuestObjects.Guest("web", new() { ["volumes"] = "web-disk0" })).ToDictionary(one => one.Title());

        public string SavedGuest { get; set; } = "web";

        public string InUse { get; set; } = "web-disk0";

        public bool IsFilled { get; set; }

        public string? Obstacle { get; set; }

        public override Task<T> ReadAsync<T>(Func<CallInvoker, CallOptions, AsyncUnaryCall<T>> start) =>
            start(new Invoker(Answer), default).ResponseAsync;

        public override Task<T> ChangeAsync<T>(Func<CallInvoker, CallOptions, AsyncUnaryCall<T>> start) =>
            ReadAsync(start);

        private object Answer(object request) => request switch
        {
            ListRequest => new ListResponse { Objects = { Objects.Values.Select(one => one.Clone()) } },
            GetStatusRequest => new GetStatusResponse
            {
                Nodes = { Hosts.Select(Node) },
                Resources = { new ResourceStatus { Name = "web", Managed = true } },
            },
            ListGuestBackupsRequest => new ListGuestBackupsResponse
            {
                Backups =
                {
                    new GuestBackup { Path = "/b/1", Guest = SavedGuest, Parameters = { ["volumes"] = "web-disk0" } },
                },
            },
            InstructResourceRequest => new InstructResourceResponse { Succeeded = true, Reason = "16" },
            WaitRequest when Obstacle is not null => new WaitResponse { Stuck = true, Obstacles = { Obstacle } },
            WaitRequest => new WaitResponse { Reached = IsFilled },
            ApplyRequest apply => Change(apply.Objects, apply.Prune, new ApplyResponse()),
            _ => Change([], ((DeleteRequest)request).Objects, new DeleteResponse()),
        };

        private object Change(IEnumerable<V1.Object> applied, IEnumerable<ObjectReference> deleted, object answer)
        {
            applied.ToList().ForEach(one => Objects[one.Title()] = one);
            deleted.ToList().ForEach(one => Objects.Remove($"{one.Kind}/{one.Name}"));
            return answer;
        }

        private NodeStatus Node(string name) => new()
        {
            Name = name,
            State = NodeState.Online,
            Attributes = { ["pool:fast"] = "120 100 web-disk0=16", [$"volume:{InUse}"] = "16 Primary complete" },
        };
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
