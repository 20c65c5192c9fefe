using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Cli.Tests.Cluster;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Commands;

public class OperationTests
{
    [Fact]
    public async Task Move_ToNode_AsksForIt()
    {
        await using var cluster = await StartAsync();
        cluster.Answer<MoveRequest>(request => new MoveResponse { Node = request.Node });

        var run = await cluster.RunAsync("move", "web", "--to", "vapp2");

        Assert.Equal("web is to move to vapp2; follow it with 'mkctl status'.\n", run.Output);
        Assert.Equal(new MoveRequest { Resource = "web", Node = "vapp2" }, Assert.Single(Changes(cluster)));
    }

    [Theory]
    [InlineData("standby", true)]
    [InlineData("unstandby", false)]
    public async Task Standby_Node_SetsIt(string command, bool standby)
    {
        await using var cluster = await StartAsync();
        cluster.Answer<SetStandbyRequest>(_ => new SetStandbyResponse());

        var run = await cluster.RunAsync(command, "vapp1");

        Assert.Equal(ExitCodes.Ok, run.ExitCode);
        Assert.Equal(new SetStandbyRequest { Node = "vapp1", Standby = standby }, Assert.Single(Changes(cluster)));
    }

    [Theory]
    [InlineData("down", true)]
    [InlineData("up", false)]
    public async Task NodeDownAndUp_Node_SetsWhetherItLeaves(string command, bool leave)
    {
        await using var cluster = await StartAsync();
        cluster.Answer<SetLeaveRequest>(_ => new SetLeaveResponse());

        var run = await cluster.RunAsync("node", command, "vapp1");

        Assert.Equal(ExitCodes.Ok, run.ExitCode);
        Assert.Equal(
            new SetLeaveRequest { Node = "vapp1", Leave = leave, Force = false }, Assert.Single(Changes(cluster)));
    }

    [Theory]
    [InlineData("node down vapp1 --wait", ExitCodes.Failed, "")]
    [InlineData("node down vapp1 --wait --force", ExitCodes.Ok, "vapp1 is offline.\n")]
    public async Task NodeDown_WhoseVoteIsNeededInTheEnd_DoesNotReleaseTheHost(string line, int code, string output)
    {
        await using var cluster = await StartAsync();
        cluster.Answer<SetLeaveRequest>(_ => new SetLeaveResponse());
        cluster.Answer<GetStatusRequest>(_ => new GetStatusResponse
        {
            Nodes = { new NodeStatus { Name = "vapp1", State = NodeState.Offline, NeededForQuorum = true } },
        });

        var run = await cluster.RunAsync(line.Split(' '));

        Assert.Equal((code, output), (run.ExitCode, run.Output));
        Assert.Contains("lose its quorum", run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("stop", true)]
    [InlineData("start", false)]
    public async Task ClusterStopAndStart_AsksOnceForAllNodes_AndWaitsForEach(string command, bool leave)
    {
        await using var cluster = await StartAsync();
        var looks = 0;
        cluster.Answer<SetLeaveRequest>(_ => new SetLeaveResponse());
        cluster.Answer<GetStatusRequest>(_ => new GetStatusResponse
        {
            Quorate = true,
            Nodes = { new NodeStatus
            {
                Name = "vapp1",
                MayPowerOff = ++looks > 2,
                State = looks > 2 ? NodeState.Online : NodeState.Joining,
            } },
        });

        var run = await cluster.RunAsync("cluster", command, "--wait");

        Assert.Equal((ExitCodes.Ok, 3), (run.ExitCode, looks));
        Assert.Equal(
            new SetLeaveRequest { AllNodes = true, Leave = leave, Force = false }, Assert.Single(
            cluster.Requests.OfType<SetLeaveRequest>()));
    }

    [Fact]
    public async Task NodeDown_WithoutAName_IsTheNodeOfThisHost()
    {
        await using var cluster = await StartAsync();
        cluster.Answer<GetStatusRequest>(_ => new GetStatusResponse { Node = "vapp2" });
        cluster.Answer<SetLeaveRequest>(_ => new SetLeaveResponse());

        var run = await cluster.RunAsync("node", "down");

        Assert.Equal(ExitCodes.Ok, run.ExitCode);
        Assert.Equal(
            new SetLeaveRequest { Node = "vapp2", Leave = true, Force = false }, Assert.Single(Changes(cluster)));
    }

    [Fact]
    public async Task NodeDown_WithoutANameWhereInitSavedAContext_AsksTheCoreOfThisHost()
    {
        await using var cluster = await StartAsync();
        cluster.Answer<GetStatusRequest>(_ => new GetStatusResponse { Node = "vapp1" })
            .Answer<SetLeaveRequest>(_ => new SetLeaveResponse());
        var home = Path.GetDirectoryName(cluster.SocketPath)!;
        Directory.CreateDirectory(Path.Combine(home, "mkctl"));
        await File.WriteAllTextAsync(
            Path.Combine(home, "mkctl", "config.yaml"),
            "current: office\ncontexts:\n  office:\n    servers: ['127.0.0.1:1']\n",
            TestContext.Current.CancellationToken);

        var run = await CommandRun.StartAsync(
            new Surroundings { LocalCore = cluster.SocketPath, Variables = new() { ["XDG_CONFIG_HOME"] = home } },
            "node", "down");

        Assert.Equal((ExitCodes.Ok, ""), (run.ExitCode, run.Error));
        Assert.Equal(
            new SetLeaveRequest { Node = "vapp1", Leave = true, Force = false }, Assert.Single(Changes(cluster)));
    }

    [Fact]
    public async Task Cleanup_OfSeveral_IsOneCall()
    {
        await using var cluster = await ScriptedCluster.StartAsync();
        cluster.Answer<CleanupRequest>(_ => new CleanupResponse());

        await cluster.RunAsync("cleanup", "web", "db");

        Assert.Equal(
            new CleanupRequest { Resource = "web", OtherResources = { "db" } }, Assert.Single(cluster.Requests));
    }

    [Fact]
    public async Task NodeDown_WithoutANameFromElsewhere_IsRefused()
    {
        var run = await CommandRun.StartAsync("node", "down", "--server", "127.0.0.1:1", "--insecure");

        Assert.Equal(ExitCodes.Usage, run.ExitCode);
        Assert.Contains("NODE: name the node", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Cleanup_OnNode_TellsHowMany()
    {
        await using var cluster = await ScriptedCluster.StartAsync();
        cluster.Answer<CleanupRequest>(_ => new CleanupResponse { Forgotten = 3 });

        var run = await cluster.RunAsync("cleanup", "web", "--node", "vapp2");

        Assert.Equal("3 failures of web cleared.\n", run.Output);
        Assert.Equal(new CleanupRequest { Resource = "web", Node = "vapp2" }, Assert.Single(cluster.Requests));
    }

    [Fact]
    public async Task Delete_ByKindAndNames_SendsAllAtOnce()
    {
        await using var cluster = await ScriptedCluster.StartAsync();
        cluster.Answer<DeleteRequest>(_ => new DeleteResponse { Revision = 9 });

        var run = await cluster.RunAsync("delete", "locations", "a", "b");

        Assert.Equal("Location/a deleted\nLocation/b deleted\n", run.Output);
        Assert.Equal(2, Assert.IsType<DeleteRequest>(Assert.Single(Changes(cluster))).Objects.Count);
    }

    [Fact]
    public async Task Delete_StillReferredTo_IsRefused()
    {
        await using var cluster = await ScriptedCluster.StartAsync();
        cluster.Answer<DeleteRequest>(_ => throw new RpcException(
            new Status(StatusCode.FailedPrecondition, "Group/web refers to Resource/ip")));

        var run = await cluster.RunAsync("delete", "resource", "ip");

        Assert.Equal(ExitCodes.Refused, run.ExitCode);
        Assert.StartsWith("error: Group/web refers to Resource/ip\nnext: ", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Plan_Steps_ReadsAsGolden()
    {
        await using var cluster = await ScriptedCluster.StartAsync();
        cluster.Answer<GetPlanRequest>(_ => new GetPlanResponse
        {
            Actions =
            {
                new PlannedAction
                {
                    Id = 1, Operation = "fence", Node = "vapp2", Reason = "silent and may run ip-10.1.4.150",
                },
                new PlannedAction
                {
                    Id = 2, Operation = "start", Resource = "ip-10.1.4.150", Node = "vapp1", After = { 1 },
                    Reason = "vapp2 is lost",
                },
                new PlannedAction
                {
                    Id = 3, Operation = "start", Resource = "http", Node = "vapp1", After = { 1, 2 },
                    Reason = "follows ip-10.1.4.150 in the group VirtualHTTP",
                },
            },
            Placements =
            {
                new PlannedPlacement { Resource = "http", Node = "vapp1", Reason = "the only node that may run it" },
                new PlannedPlacement { Resource = "db", Reason = "targetRole is Stopped" },
            },
        });

        var run = await cluster.RunAsync("plan");

        Golden.Matches("Commands/plan.golden.txt", run.Output);
    }

    [Fact]
    public async Task DriverList_OfNode_ShowsItsDrivers()
    {
        await using var cluster = await ScriptedCluster.StartAsync();
        cluster.Answer<GetStatusRequest>(_ => StatusView.SampleStatus.Troubled());

        var run = await cluster.RunAsync("driver", "list", "--node", "vapp2");
        var unknown = await cluster.RunAsync("driver", "list", "--node", "vapp9");

        Assert.Equal(
            """
            NODE   DRIVER     VERSION  STATE        SINCE  CAN
            vapp2  fencing    0.1.0    active       30h    fencing
            vapp2  heartbeat  0.1.0    UNREACHABLE  30h    heartbeat
            vapp2  ocf        0.1.0    active       30h    resources

            """,
            run.Output);
        Assert.Equal(
            (ExitCodes.NotFound, "error: --node: 'vapp9': no such node.\nnext: There are vapp1, vapp2, witness.\n"),
            (unknown.ExitCode, unknown.Error));
    }

    [Theory]
    [InlineData(true, ExitCodes.Ok)]
    [InlineData(false, ExitCodes.Failed)]
    public async Task AgentTest_OnNode_ShowsWhatTheAgentDid(bool succeeded, int exitCode)
    {
        await using var cluster = await ScriptedCluster.StartAsync();
        cluster.Answer<InstructResourceRequest>(_ => new InstructResourceResponse
        {
            Succeeded = succeeded,
            Reason = "start: exit code 0, success\n+ touch /run/web",
        });

        var run = await cluster.RunAsync("agent", "test", "web", "start", "--on", "vapp2");

        Assert.Equal((exitCode, "start: exit code 0, success\n+ touch /run/web\n"), (run.ExitCode, run.Output));
        Assert.Equal(
            new InstructResourceRequest
            {
                Node = "vapp2",
                Resource = "web",
                Command = "test",
                Arguments =
                { ["action"] = "start" }
            },
            Assert.Single(cluster.Requests));
    }

    [Fact]
    public async Task Version_WithoutServer_ShowsItsOwn()
    {
        var run = await CommandRun.StartAsync("version", "-o", "json", "--server", "unix:///no/such.sock");

        Assert.Equal(ExitCodes.Ok, run.ExitCode);
        Assert.Contains("\"mkctl\": \"", run.Output, StringComparison.Ordinal);
        Assert.Contains("unix:///no/such.sock: no such socket", run.Error, StringComparison.Ordinal);
    }

    private static async Task<ScriptedCluster> StartAsync() => (await ScriptedCluster.StartAsync())
        .Answer<GetStatusRequest>(_ => new GetStatusResponse())
        .Answer<GetPlanRequest>(_ => new GetPlanResponse())
        .Answer<ListRequest>(_ => new ListResponse
        {
            Objects = { ((string[])["vapp1", "vapp2"])
                .Select(name => new V1.Object { Metadata = new ObjectMeta { Name = name }, Node = new NodeSpec() }) },
        });

    private static IEnumerable<object> Changes(ScriptedCluster cluster) =>
        cluster.Requests.Where(one => one is not (GetStatusRequest or GetPlanRequest or ListRequest or WaitRequest));
}
