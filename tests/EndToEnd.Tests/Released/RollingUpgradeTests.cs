using Etcdserverpb;
using Google.Protobuf;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Tests.Clusters;
using Microkernel.EndToEnd.Topology;
using Microkernel.Released.Tests;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Released;

/// <summary>
/// Upgrades a running cluster of the last release. It has a web service, a promotable clone and a renamed resource.
/// </summary>
public sealed class RollingUpgradeTests : ClusterTest
{
    private ReleasedStack _release = null!;

    [Fact]
    public async Task Nodes_UpgradedOneAfterTheOther_NoResourceStopsOrStarts()
    {
        await using var running = await StartAsync();
        await using var client = await StartPatientClientAsync(running.Lab);
        var webServer = await running.WebServerAsync(running.Active);
        var before = await running.StatusAsync(Scenario.Observer);
        var earlier = await running.EventsAsync();

        await UpgradeAsync(running, running.Passive);
        // Each version plans from what the other has recorded.
        await MakeLeaderAsync(running, running.Passive);
        await UpgradeAsync(running, Scenario.Observer);
        await MakeLeaderAsync(running, running.Active);
        await UpgradeAsync(running, running.Active);

        var after = await running.WaitForAsync(IsAtRest, "the cluster at rest");
        var last = client.Seen()[^1];
        await client.WaitForAsync(answer => answer.Sent > last.Ended, Patience);
        Assert.Contains(earlier, happened => IsStartOn(happened, running.Active));
        Assert.DoesNotContain(
            await ReleasedStack.EventsAfterAsync(running, earlier[^1].Sequence),
            happened => happened.Code is "OperationStarted" or "FencingStarted" or "NodeLost");
        Assert.Equal(Placement(before), Placement(after));
        Assert.Equal(webServer, await running.WebServerAsync(running.Active));
        Assert.All(client.Seen(), answer => Assert.True(answer.IsGood, answer.ToLine()));
    }

    /// <summary>The survivor leads. The lost host has the other version, and starts its replica on return.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task ActiveHost_LosesItsPowerInAMixedCluster_IsFencedAndReplaced(bool newCoreLeads)
    {
        await using var running = await StartAsync();
        await UpgradeAsync(running, newCoreLeads ? running.Passive : running.Active);
        await MakeLeaderAsync(running, running.Passive);
        await using var client = await StartClientAsync(running.Lab);
        var earlier = await running.EventsAsync();

        await running.Lab[running.Active].KillAsync(Cancellation);

        await client.WaitForAsync(answer => answer.Body == running.Passive, Patience);
        await running.WaitForAsync(
            status => IsAtRest(status) && Scenario.ActiveNode(status) == running.Passive,
            $"the service on {running.Passive}, and the fenced host back");
        var events = await ReleasedStack.EventsAfterAsync(running, earlier[^1].Sequence);
        var fencing = Assert.Single(events, happened => happened.Code == "FencingSucceeded");
        var started = TimeOf(events, happened => IsStartOn(happened, running.Passive));
        Assert.Equal((running.Passive, running.Active), (fencing.Node, fencing.About.Name));
        Assert.True(fencing.Time.ToDateTimeOffset() <= started, $"fenced {fencing.Time}, started {started:O}");
    }

    [Fact]
    public async Task ClientAndDrivers_WithTodaysCores_ConfigureMoveAndFailOver()
    {
        await using var running = await StartAsync();
        foreach (var node in running.Nodes.Values)
        {
            await UpgradeCoreAsync(running, node);
        }

        await using var client = await StartClientAsync(running.Lab);
        await File.WriteAllTextAsync(
            Path.Combine(running.Observer.Host.Home, "added.yaml"),
            "{ kind: Resource, metadata: { name: added }, spec: { agent: 'ocf:heartbeat:Dummy' } }", Cancellation);
        await OldClientAsync(running.Observer, "apply -f /run/host/added.yaml");
        await running.WaitForAsync(
            status => IsAtRest(status) && status.Resources.Any(one => one.Name == "added"), "the new resource running");
        Assert.Contains("added", await OldClientAsync(running.Observer, "get resources"), StringComparison.Ordinal);
        await OldClientAsync(running.Observer, "delete resource added");
        await OldClientAsync(running.Observer, "backup /run/host/today.mkb");
        await OldClientAsync(running.Observer, $"standby {running.Active} --wait");
        var moved = await client.WaitForAsync(answer => answer.Body == running.Passive, Patience);
        await OldClientAsync(running.Observer, $"unstandby {running.Active} --wait");
        await running.WaitForAsync(IsAtRest, "the cluster at rest");
        var earlier = await running.EventsAsync();

        await running.Lab[running.Passive].KillAsync(Cancellation);

        await client.WaitForAsync(answer => answer.Sent > moved.Ended && answer.Body == running.Active, Patience);
        await running.WaitForAsync(status => Scenario.ActiveNode(status) == running.Active, "the service recovered");
        var events = await ReleasedStack.EventsAfterAsync(running, earlier[^1].Sequence);
        var fenced = TimeOf(events, happened => happened.Code == "FencingSucceeded");
        var started = TimeOf(events, happened => IsStartOn(happened, running.Active));
        Assert.True(fenced <= started, $"fenced {fenced:O}, started {started:O}");
        var shown = await OldClientAsync(running.Observer, "status -o json");
        Assert.Equal(running.Active, Scenario.ActiveNode(JsonParser.Default.Parse<GetStatusResponse>(shown)));
    }

    private async Task<string> OldClientAsync(ClusterNode node, string arguments)
    {
        string[] line = [_release.ProgramOnHost(ClusterPrograms.Client), .. arguments.Split(' ')];
        return (await node.Host.ExecuteAsync(line, Patience, Cancellation)).EnsureSuccess().Output;
    }

    private async Task<TestCluster<WebStack>> StartAsync()
    {
        _release = new ReleasedStack(ReleasedVersion.Latest, ownPrograms: true);
        var running = await TestCluster.StartAsync<WebStack>(LabTopology.Demo, _release);
        await running.RunOrEndAsync(async () =>
        {
            // Until the service answers, the status may be the stored one.
            await using var client = await StartClientAsync(running.Lab);
            var status = await running.WaitForAsync(IsAtRest, "the cluster at rest");
            _release.Active = Scenario.ActiveNode(status)!;
        });
        return running;
    }

    /// <summary>Follows the manual: the new packages restart the drivers, and then the core is replaced.</summary>
    private async Task UpgradeAsync(TestCluster<WebStack> running, string name)
    {
        var node = running[name];
        var old = DriversOf(await running.StatusAsync(Scenario.Observer));
        ReleasedStack.InstallCurrentPrograms(node);
        foreach (var driver in node.Drivers.Values)
        {
            await driver.StopAsync(Cancellation);
            await driver.StartAsync(Cancellation);
        }

        await running.WaitForAsync(
            status => IsAtRest(status) && DriversOf(status).Except(old).Count() == node.Drivers.Count,
            $"new drivers on {name}");
        await UpgradeCoreAsync(running, node);

        IEnumerable<string> DriversOf(GetStatusResponse status) =>
            status.Nodes.Single(one => one.Name == name).Drivers.Select(driver => driver.InstanceId);
    }

    private async Task UpgradeCoreAsync(TestCluster<WebStack> running, ClusterNode node)
    {
        var core = ClusterPrograms.OnHost(ClusterPrograms.Core);
        Assert.Equal(_release.ProgramOnHost(ClusterPrograms.Core), await RunningCoreAsync(node));
        // The command must give up before the lab kills it, or its reason is lost.
        (await running.Observer.MkctlAsync("node", "upgrade", node.Name, "--program", core, "--wait", "90s"))
            .EnsureSuccess();
        Assert.Equal(core, await RunningCoreAsync(node));
    }

    private static async Task<string> RunningCoreAsync(ClusterNode node)
    {
        var process = await node.Core.ProcessIdAsync(Cancellation);
        var line = await node.Host.ExecuteAsync(["cat", $"/proc/{process}/cmdline"], null, Cancellation);
        return line.EnsureSuccess().Output.Split('\0')[0];
    }

    private static async Task MakeLeaderAsync(TestCluster<WebStack> running, string name)
    {
        var status = await running.WaitForAsync(IsAtRest, "the cluster at rest");
        using var channel = await CoreSocket.OpenAsync(running.Lab[status.Leader]);
        await new Maintenance.MaintenanceClient(channel).MoveLeaderAsync(
            new MoveLeaderRequest { TargetID = status.Nodes.Single(node => node.Name == name).Id },
            cancellationToken: Cancellation);
        await running.WaitForAsync(now => now.Leader == name && IsAtRest(now), $"{name} as the leader");
    }

    private static bool IsAtRest(GetStatusResponse status) => status is { Quorate: true, Transition: null }
        && status.Nodes.All(node => node.State == NodeState.Online)
        && status.Resources.All(resource => resource.Disabled || resource.State == RunState.Started)
        && status.Resources.Any(resource => resource.Nodes.Count == 2 && resource.Instances.Any(one => one.Promoted));

    private static IEnumerable<string> Placement(GetStatusResponse status) =>
        from resource in status.Resources
        from instance in resource.Instances
        select $"{resource.Name} {instance.Node} {instance.State} {instance.Promoted} {resource.Failures.Count}";
}
