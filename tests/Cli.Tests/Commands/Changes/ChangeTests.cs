using Microkernel.Cli.Tests.Cluster;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Commands.Changes;

/// <summary>Commands that change one thing of what is declared, and leave the rest as it is.</summary>
public class ChangeTests
{
    private const string Shop =
        """
        kind: Resource
        metadata: { name: web, labels: { tier: web } }
        spec: { agent: "ocf:heartbeat:apache", parameters: { configfile: /a.conf }, priority: 5 }
        ---
        kind: Resource
        metadata: { name: ip }
        spec: { agent: "ocf:heartbeat:IPaddr2", parameters: { ip: 10.0.0.5 } }
        ---
        kind: Group
        metadata: { name: shop }
        spec: { members: [ip, web] }
        ---
        kind: Node
        metadata: { name: vapp1 }
        spec: { id: 1, utilization: { memory: 4096 } }
        """;

    [Fact]
    public async Task DisableAndEnable_Resource_ChangeItsDesiredStateAlone()
    {
        await using var cluster = await DeclaredCluster.StartAsync(Shop);

        var disabled = await cluster.RunAsync("disable", "web");
        var stopped = cluster["Resource/web"].Resource.Clone();
        var enabled = await cluster.RunAsync("enable", "web");

        Assert.Equal("Resource/web disabled\n", disabled.Output);
        Assert.Equal((TargetRole.Stopped, 5, "/a.conf"), (stopped.TargetRole, stopped.Priority,
            stopped.Parameters["configfile"]));
        Assert.Equal(("Resource/web enabled\n", ""), (enabled.Output, enabled.Error));
        Assert.Equal(TargetRole.Unspecified, cluster["Resource/web"].Resource.TargetRole);
    }

    [Fact]
    public async Task Change_DryRun_ShowsThePlanAndChangesNothing()
    {
        await using var cluster = await DeclaredCluster.StartAsync(Shop);

        var run = await cluster.RunAsync("disable", "web", "--dry-run");

        Assert.Equal("Resource/web disabled (dry run)\n\nNothing to do.\n", run.Output);
        Assert.Equal(TargetRole.Unspecified, cluster["Resource/web"].Resource.TargetRole);
        Assert.True(Assert.Single(cluster.Applied).DryRun);
    }

    [Fact]
    public async Task Change_SomebodyElseWasFaster_KeepsBothChanges()
    {
        await using var cluster = await DeclaredCluster.StartAsync(Shop);
        var reads = 0;
        cluster.Server.Answer<GetRequest>(_ =>
        {
            var answer = new GetResponse { Object = cluster["Resource/web"].Clone() };
            if (++reads == 1)
            {
                cluster.ChangeElsewhere("Resource/web", o => o.Resource.Priority = 9);
            }

            return answer;
        });

        var run = await cluster.RunAsync("set", "web", "port=8080");

        Assert.Equal(ExitCodes.Ok, run.ExitCode);
        Assert.Equal((9, "8080"), (cluster["Resource/web"].Resource.Priority,
            cluster["Resource/web"].Resource.Parameters["port"]));
    }

    [Fact]
    public async Task Set_ParametersAndFields_ChangesThem()
    {
        await using var cluster = await DeclaredCluster.StartAsync(Shop);

        var run = await cluster.RunAsync(
            "set", "web", "configfile=", "options=-D x=1", "spec.stickiness=INFINITY", "spec.managed=false",
            "--monitor", "7s", "--limit", "start=2m");

        var web = cluster["Resource/web"].Resource;
        Assert.Equal("Resource/web configured\n", run.Output);
        Assert.Equal("-D x=1", Assert.Single(web.Parameters).Value);
        Assert.Equal((Scores.Infinity, false, 5), (web.Stickiness, web.Managed, web.Priority));
        Assert.Equal(7, Assert.Single(web.Operations, o => o.Operation == Operation.Monitor).Interval.Seconds);
        Assert.Equal(120, Assert.Single(web.Operations, o => o.Operation == Operation.Start).Timeout.Seconds);
    }

    [Fact]
    public async Task Set_OtherKinds_TakesFieldsWithoutSpec()
    {
        await using var cluster = await DeclaredCluster.StartAsync(Shop);

        await cluster.RunAsync("set", "vapp1", "attributes.rack=b.12", "maintenance=true");
        await cluster.RunAsync("set", "cluster", "stickiness=200");
        await cluster.RunAsync("set", "shop", "members=web,ip");

        var node = cluster["Node/vapp1"].Node;
        Assert.Equal(("b.12", true, 4096), (node.Attributes["rack"], node.Maintenance, node.Utilization["memory"]));
        Assert.Equal(200, cluster["Cluster/cluster"].Cluster.Stickiness);
        Assert.Equal(["web", "ip"], cluster["Group/shop"].Group.Members);
    }

    [Theory]
    [InlineData("priority: is it a field of the Resource, or a parameter of its agent?", "set", "web", "priority=3")]
    [InlineData("spec.stickines: Unknown field (did you mean stickiness?)", "set", "web", "spec.stickines=3")]
    [InlineData("found \"high\"; expected a whole number from -1000000", "set", "web", "spec.priority=high")]
    [InlineData("KEY=VALUE: 'port': expected a value such as target=10.0.0.5", "set", "web", "port")]
    [InlineData("KEY=VALUE: missing", "set", "web")]
    [InlineData("--limit: 'strat': expected one of start, stop", "set", "web", "--limit", "strat=1m")]
    [InlineData("--limit: 'start=1': expected a duration above 0", "set", "web", "--limit", "start=1")]
    [InlineData(
        "OBJECT: 'Secret/x': expected a resource, a group, a node or the cluster", "maintenance", "on", "secret/x")]
    public async Task Change_Wrong_NamesWhatWasExpectedAndChangesNothing(string message, params string[] arguments)
    {
        await using var cluster = await DeclaredCluster.StartAsync(
            Shop + "\n---\nkind: Secret\nmetadata: { name: x }\nspec: { values: { a: b } }");

        var run = await cluster.RunAsync(arguments);

        Assert.Equal((ExitCodes.Usage, ""), (run.ExitCode, run.Output));
        Assert.Contains(message, run.Error, StringComparison.Ordinal);
        Assert.Empty(cluster.Applied);
    }

    [Fact]
    public async Task Change_UnknownName_SuggestsTheNearest()
    {
        await using var cluster = await DeclaredCluster.StartAsync(Shop);

        var run = await cluster.RunAsync("disable", "wbe");

        Assert.Equal(ExitCodes.NotFound, run.ExitCode);
        Assert.StartsWith(
            "error: There is no resource or group named 'wbe'. Did you mean 'web'?", run.Error,
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task Label_SetAndRemoved_LeavesTheOthers()
    {
        await using var cluster = await DeclaredCluster.StartAsync(Shop);

        var run = await cluster.RunAsync("label", "web", "owner=shop", "tier-");

        Assert.Equal("Resource/web labeled\n", run.Output);
        Assert.Equal(new KeyValuePair<string, string>("owner", "shop"),
            Assert.Single(cluster["Resource/web"].Metadata.Labels));
    }

    [Fact]
    public async Task BanAndUnban_Resource_ForbidsTheNodeAndAllowsItAgain()
    {
        await using var cluster = await DeclaredCluster.StartAsync(Shop);

        await cluster.RunAsync("ban", "web", "vapp1");
        var ban = cluster["Location/cli-ban-web-on-vapp1"].Location;
        var unban = await cluster.RunAsync("unban", "web");

        Assert.Equal(("web", "vapp1", Scores.MinusInfinity), (ban.Resource, ban.Node, ban.Score));
        Assert.Equal("web may run on vapp1 again.\n", unban.Output);
        Assert.False(cluster.Has("Location/cli-ban-web-on-vapp1"));
    }

    [Fact]
    public async Task Ban_WithoutANode_IsFromWhereItRuns()
    {
        await using var cluster = await DeclaredCluster.StartAsync(Shop);
        cluster.Server.Answer<GetStatusRequest>(_ => new GetStatusResponse
        {
            Resources = { new ResourceStatus { Name = "web", Group = "shop", State = RunState.Started, Nodes =
                { "vapp2" } } },
        });

        await cluster.RunAsync("ban", "shop");

        Assert.True(cluster.Has("Location/cli-ban-shop-on-vapp2"));
    }

    [Fact]
    public async Task Unban_KeptOffByAConstraint_NamesIt()
    {
        await using var cluster = await DeclaredCluster.StartAsync(
            Shop
                + "\n---\nkind: Location\nmetadata: { name: never }\nspec: { resource: web, node: vapp1, score: -INFINITY }");

        var run = await cluster.RunAsync("unban", "web");

        Assert.Equal(ExitCodes.NotFound, run.ExitCode);
        Assert.Contains("mkctl delete location never", run.Error, StringComparison.Ordinal);
        Assert.True(cluster.Has("Location/never"));
    }

    [Theory]
    [InlineData("on", "Cluster/cluster in maintenance\n", true)]
    [InlineData("off", "Cluster/cluster out of maintenance\n", false)]
    public async Task Maintenance_WithoutAName_IsOfTheCluster(string command, string output, bool maintenance)
    {
        await using var cluster = await DeclaredCluster.StartAsync(
            $"kind: Cluster\nmetadata: {{ name: cluster }}\nspec: {{ maintenance: {(!maintenance).ToString().ToLowerInvariant()} }}");

        var run = await cluster.RunAsync("maintenance", command);

        Assert.Equal((output, maintenance), (run.Output, cluster["Cluster/cluster"].Cluster.Maintenance));
    }

    [Fact]
    public async Task Edit_InTheUsersEditor_AppliesWhatWasChanged()
    {
        await using var cluster = await DeclaredCluster.StartAsync(Shop);
        var editor = new Surroundings { Variables = new() { ["EDITOR"] = "sed -i s/a.conf/b.conf/" } };

        var run = await CommandRun.StartAsync(editor, "edit", "resource", "web", "--server", cluster.Server.Address);

        Assert.Equal("Resource/web configured\n", run.Output);
        Assert.Equal("/b.conf", cluster["Resource/web"].Resource.Parameters["configfile"]);
    }

    [Theory]
    [InlineData("true", ExitCodes.Ok, "Nothing was changed.")]
    [InlineData("false", ExitCodes.Failed, "The editor 'false' exited with 1; nothing was changed.")]
    [InlineData(
        "sed -i s/priority/prioriti/", ExitCodes.Refused, "Your text is kept. Fix it there, then: mkctl apply -f ")]
    public async Task Edit_NothingToApply_SaysSo(string editor, int exitCode, string message)
    {
        await using var cluster = await DeclaredCluster.StartAsync(Shop);

        var run = await CommandRun.StartAsync(
            new Surroundings { Variables = new() { ["EDITOR"] = editor } },
            "edit", "resource", "web", "--server", cluster.Server.Address);

        Assert.Equal(exitCode, run.ExitCode);
        Assert.Contains(message, run.Error, StringComparison.Ordinal);
        Assert.Empty(cluster.Applied);
    }

    private static GetStatusResponse StatusOf(DeclaredCluster cluster) => new()
    {
        Resources =
        {
            Web(cluster["Resource/web"].Resource.TargetRole == TargetRole.Stopped
                ? RunState.Stopped
                : RunState.Started),
        },
    };

    private static ResourceStatus Web(RunState state) => new()
    {
        Name = "web",
        State = state,
        Nodes = { state == RunState.Started ? ["vapp1"] : Array.Empty<string>() },
        Instances = { state == RunState.Started
            ? [new InstanceStatus { Name = "web", Node = "vapp1" }]
            : Array.Empty<InstanceStatus>() },
    };
}
