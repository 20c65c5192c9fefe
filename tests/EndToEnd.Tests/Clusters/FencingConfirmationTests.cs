using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Clusters;

[Collection(nameof(UndisturbedCluster))]
public sealed class FencingConfirmationTests(KeptCluster cluster) : ClusterTest
{
    [Fact]
    public async Task Confirm_OfANodeThatIsHeard_IsRefusedOnEveryNode()
    {
        var running = await cluster.GetAsync(() => StartClusterAsync());
        foreach (var asked in running.Nodes.Values)
        {
            var confirmed = await asked.MkctlAsync("fence", "confirm", running.Active, "--i-know-it-is-off");
            Assert.Equal(4, confirmed.ExitCode);
        }

        var status = await running.WaitForAsync(s => s.Leader.Length > 0, "a leader");
        Assert.Equal(NodeState.Online, status.Nodes.Single(n => n.Name == running.Active).State);
    }
}
