using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>What nodes measure and have decides where things run.</summary>
public sealed class AttributeTests : InstancesTest
{
    [Fact]
    public async Task Node_LosesItsWayToTheClients_ServiceGoesWhereTheyAreReached()
    {
        await using var running = await StartClusterAsync();
        var sample = Scenario.Sample("instances/connectivity.yaml");
        var tooEarly = await running.Observer.MkctlAsync("apply", "-f", sample);
        Assert.Contains("would be stopped", tooEarly.Error, StringComparison.Ordinal);
        await running.Observer.ShellAsync($"sed '/^---/,$d' {sample} | mkctl apply -f -");
        await running.WaitForAsync(
            s => RunsOn(s, "reach", "vapp1", "vapp2") && Scenario.ActiveNode(s) is not null
                && s.Nodes.Where(n => !n.Witness).All(n => n.Attributes.GetValueOrDefault("pingd") == "1000"),
            "both nodes reach the clients");
        await ApplyAsync(running, "connectivity.yaml");
        var active = Scenario.ActiveNode(await running.StatusAsync(Scenario.Observer))!;

        await running.Lab.Links.CutAsync(active, "client", LabTopology.Service);

        var moved = await running.WaitForAsync(
            s => Scenario.ActiveNode(s) is { } node && node != active, $"the service away from {active}");
        Assert.Equal("0", moved.Nodes.Single(n => n.Name == active).Attributes["pingd"]);
        Assert.All(moved.Nodes, n => Assert.Equal(NodeState.Online, n.State));
    }

    [Fact]
    public async Task Services_TooLargeForOneNode_NeverShareIt()
    {
        await using var running = await StartClusterAsync();
        await ApplyAsync(running, "utilization.yaml");
        await running.WaitForAsync(
            s => Find(s, "big-1").Nodes.Concat(Find(s, "big-2").Nodes).Order().SequenceEqual(["vapp1", "vapp2"]),
            "one on each node");

        var refused = await running.Observer.MkctlAsync("standby", "vapp1");
        Assert.Contains("vapp2 has no room", refused.Error, StringComparison.Ordinal);
        (await running.Observer.MkctlAsync("standby", "vapp1", "--force")).EnsureSuccess();

        var left = await running.WaitForAsync(
            s => Scenario.ActiveNode(s) == "vapp2"
                && (string[])["big-1", "big-2"] is var all && all.Count(r => RunsOn(s, r, "vapp2")) == 1
                && all.Count(r => Find(s, r).State == RunState.Stopped) == 1,
            "one of them on the node that is left, the other stopped");
        Assert.All(left.Nodes, n => Assert.Equal(NodeState.Online, n.State));
    }
}
