using Etcdserverpb;
using Microkernel.Driver;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Tests.Clusters;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Released;

/// <summary>
/// Upgrades a cluster that the latest release runs: a web service, a promotable clone and a renamed resource.
/// </summary>
public sealed class RollingUpgradeTests : ClusterTest
{
    private static readonly ReleasedHosts Release = new("ac4a3868");

    [Fact]
    public async Task Nodes_UpgradedOneAfterTheOther_NoResourceStopsOrStarts()
    {
        await using var running = await StartAsync();
        await using var client = await StartPatientClientAsync(running.Lab);
        var webServer = await running.WebServerAsync(running.Active);
        var before = await running.Cluster.StatusAsync(Scenario.Observer);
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
            (await running.EventsAsync()).Except(earlier),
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
        var events = (await running.EventsAsync()).Except(earlier).ToList();
        var fencing = Assert.Single(events, happened => happened.Code == "FencingSucceeded");
        var started = TimeOf(events, happened => IsStartOn(happened, running.Passive));
        Assert.Equal((running.Passive, running.Active), (fencing.Node, fencing.About.Name));
        Assert.True(fencing.Time.ToDateTimeOffset() <= started, $"fenced {fencing.Time}, started {started:O}");
    }

    private static async Task<RunningCluster> StartAsync()
    {
        var missing = ClusterPrograms.Missing() ?? Release.MissingPrograms();
        Assert.SkipWhen(missing is not null, missing ?? "");
        var lab = await StartLabAsync();
        try
        {
            var cluster = await Release.InstallAsync(lab, ownPrograms: true, Cancellation);
            await lab.TurnOnAsync(Cancellation);
            // Until the service answers, the status may be the stored one.
            await using var client = await StartClientAsync(lab);
            var status = await cluster.WaitForAsync(Scenario.Observer, IsAtRest, "the cluster at rest", Patience);
            return new RunningCluster(cluster, Scenario.ActiveNode(status)!);
        }
        catch
        {
            await LogsOfAsync(lab);
            await lab.DisposeAsync();
            throw;
        }
    }

    /// <summary>Follows the manual: the new packages restart the drivers, and then the core is replaced.</summary>
    private static async Task UpgradeAsync(RunningCluster running, string name)
    {
        var node = running.Cluster[name];
        var core = ClusterPrograms.OnHost(ClusterPrograms.Core);
        var old = DriversOf(await running.Cluster.StatusAsync(Scenario.Observer));
        Assert.Equal(Release.ProgramOnHost(ClusterPrograms.Core), await RunningCoreAsync(node));
        ReleasedHosts.InstallCurrentPrograms(node);
        foreach (var driver in node.Drivers.Values)
        {
            await driver.StopAsync(Cancellation);
            await driver.StartAsync(Cancellation);
        }

        await running.WaitForAsync(
            status => IsAtRest(status) && DriversOf(status).Except(old).Count() == node.Drivers.Count,
            $"new drivers on {name}");
        (await running.Observer.MkctlAsync("node", "upgrade", name, "--program", core)).EnsureSuccess();
        Assert.Equal(core, await RunningCoreAsync(node));

        IEnumerable<string> DriversOf(GetStatusResponse status) =>
            status.Nodes.Single(one => one.Name == name).Drivers.Select(driver => driver.InstanceId);
    }

    private static async Task<string> RunningCoreAsync(ClusterNode node)
    {
        var process = await node.Core.ProcessIdAsync(Cancellation);
        var line = await node.Host.ExecuteAsync(["cat", $"/proc/{process}/cmdline"], null, Cancellation);
        return line.EnsureSuccess().Output.Split('\0')[0];
    }

    private static async Task MakeLeaderAsync(RunningCluster running, string name)
    {
        var status = await running.WaitForAsync(IsAtRest, "the cluster at rest");
        var host = await running.Lab[status.Leader].FirstProcessAsync();
        using var channel = DriverSocketChannel.Open($"/proc/{host}/root/run/microkernel/core.sock");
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
