using Microkernel.EndToEnd.Demo;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Clusters;

[Expects(Harm.Fencing)]
public sealed class OperatorFencingTests : ClusterTest
{
    [Fact]
    public async Task Fence_OfTheLeaderByAnOperator_AnotherLeaderFencesItAndTheServiceMoves()
    {
        await using var running = await StartClusterAsync();
        var leader = (await running.WaitForAsync(s => s.Leader.Length > 0, "a leader")).Leader;

        var fenced = await running.Observer.MkctlAsync(
            "fence", leader, "--yes", "--reason", "test", "--timeout", "60s");

        fenced.EnsureSuccess();
        Assert.False(await running.Lab.Bmc.IsOnAsync(leader, Cancellation));
        var survivor = leader == "vapp1" ? "vapp2" : "vapp1";
        await running.WaitForAsync(
            s => s.Leader != leader && Scenario.ActiveNode(s) == survivor,
            $"another leader and the service on {survivor}");
        // Anyone who asks for what is done already is told so, and no wish is left behind that hits the node when it is
        // back.
        (await running.Observer.MkctlAsync("fence", leader, "--yes", "--timeout", "20s")).EnsureSuccess();
        await running.Lab[leader].TurnOnAsync(Cancellation);
        await running.WaitForAsync(
            s => s.Nodes.Single(n => n.Name == leader).State == NodeState.Online, $"{leader} back");
    }
}
