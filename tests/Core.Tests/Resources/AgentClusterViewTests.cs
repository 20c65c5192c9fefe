using Microkernel.Core.Tests.Transitions;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Core.Tests.Resources;

public sealed class AgentClusterViewTests
{
    [Theory]
    [InlineData(PendingOrder.Promote, ResourceState.Started)]
    [InlineData(PendingOrder.Unspecified, ResourceState.Promoted)]
    public void Of_AnotherInstance_IsPromotedOnlyWhenItsPromotionHasEnded(PendingOrder pending, ResourceState told)
    {
        var snapshot = Snapshots.Online("a", "b").Resources("db")
            .Record(
                "a", "db", new ResourceRecord { State = RecordedState.Started, Promoted = true, Pending = pending });

        Assert.Equal(told, FactsOnB(snapshot, asksForFacts: false).Single(node => node.Name == "a").State);
    }

    [Fact]
    public void Of_LargeClusterAndDriverThatAsks_HasOwnNodePeerAndWhereItRuns()
    {
        var snapshot = Cluster("abcdefgh").Resources("db").Run("e", "db")
            .Record("f", "db", new ResourceRecord { State = RecordedState.Stopped });

        Assert.Equal("bce", string.Concat(FactsOnB(snapshot, asksForFacts: true, peer: "c").Select(node => node.Name)));
    }

    [Theory]
    [InlineData("abcdefgh", "", false)]
    [InlineData("abcde", "", true)]
    [InlineData("abcdefgh", ", clone: {}", true)]
    public void Of_ReleasedDriverOrSmallClusterOrClone_HasAllNodes(string nodes, string clone, bool asksForFacts)
    {
        var snapshot = Cluster(nodes)
            .Declare($"kind: Resource\nmetadata: {{ name: db }}\nspec: {{ agent: 'ocf:test:db'{clone} }}");

        Assert.Equal(nodes, string.Concat(FactsOnB(snapshot, asksForFacts).Select(node => node.Name)));
    }

    private static ClusterSnapshot Cluster(string nodes)
    {
        var snapshot = Snapshots.Online([.. nodes.Select(name => $"{name}")]);
        foreach (var report in snapshot.Reports.Values)
        {
            report.LimitsVoters = true;
        }

        return snapshot;
    }

    private static IEnumerable<NodeFacts> FactsOnB(ClusterSnapshot snapshot, bool asksForFacts, string peer = "") =>
        AgentClusterView.Of(
            snapshot, ResourceDefinition.Declared(snapshot, Snapshots.Vault, "db")!, "b", peer, asksForFacts);
}
