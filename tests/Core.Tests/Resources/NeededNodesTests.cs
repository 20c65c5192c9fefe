using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Core.Tests.Resources;

public sealed class NeededNodesTests
{
    private static readonly ClusterSnapshot Legs = Snapshots.Online("n1", "n2", "n3").Resources("array", "disk")
        .Run("n1", "disk").Run("n2", "disk").Run("n3", "disk");

    private static readonly ClusterSnapshot Whole =
        Legs.Run("n1", "array").Attribute("n1", "needs:array", "4 2 n1 n2 n3");

    private static readonly ClusterSnapshot Rebuilding = Whole.Attribute("n1", "needs:array", "6 2 n1 n2");

    [Fact]
    public void WholeArray_SparesAnyOneNode() => Assert.Empty(NeededNodes.Of(Whole));

    [Fact]
    public void TwoNodes_AskedAtOnce_OnlyTheEarlierGoes() =>
        Assert.Equal(["n1", "n2"], Needed(Standby(Standby(Whole, "n3", revision: 1), "n2", revision: 2)));

    [Fact]
    public void Standby_DuringARebuild_IsKeptFromTheSchedulerExceptForTheRebuiltNode()
    {
        var snapshot = Standby(Standby(Rebuilding, "n2"), "n3");

        var nodes = new SchedulerInputs().Build(snapshot, quorate: true, [], DateTimeOffset.UnixEpoch).Nodes;

        Assert.Equal(["n3"], nodes.Where(node => node.Standby).Select(node => node.Name));
        Assert.Equal("array cannot spare it: it needs n1 and n2", NeededNodes.Of(snapshot)["n2"]);
    }

    [Fact]
    public void NodeThatIsOff_CountsAsLostBeforeTheDriverReportsIt() =>
        Assert.Equal(["n1", "n2"], Needed(Whole.Member("n3", MemberState.Offline)));

    [Fact]
    public void ArrayThatHasTooFewLegsAnyway_HoldsNobody() =>
        Assert.Empty(Needed(Rebuilding.Member("n2", MemberState.Offline)));

    [Fact]
    public void Shutdown_OfAllHosts_WaitsForNothing()
    {
        Assert.Equal(["n1", "n2"], Needed(Leave(Leave(Rebuilding, "n1"), "n2")));
        Assert.Empty(Needed(Leave(Leave(Leave(Rebuilding, "n1"), "n2"), "n3")));
    }

    [Fact]
    public void DisabledArray_HoldsNobody() => Assert.Empty(Needed(Rebuilding.Declare(
        "array",
        found => found.Resource = new ResourceSpec { Agent = "ocf:test:any", TargetRole = TargetRole.Stopped })));

    [Fact]
    public void ArrayThatMoves_GoesByTheNewestReport() => Assert.Equal(
        ["n2", "n3"],
        Needed(Legs.Attribute("n1", "needs:array", "8 2 n1 n2").Attribute("n2", "needs:array", "12 2 n2 n3")));

    [Theory]
    [InlineData("n1 n2")]
    [InlineData("4 two n1 n2")]
    [InlineData("4 2")]
    public void Report_InOtherWords_HoldsNobody(string told) =>
        Assert.Empty(Needed(Whole.Attribute("n1", "needs:array", told)));

    private static IEnumerable<string> Needed(ClusterSnapshot snapshot) => NeededNodes.Of(snapshot).Keys.Order();

    private static ClusterSnapshot Standby(ClusterSnapshot snapshot, string node, long revision = 0) =>
        snapshot.Declare(
            node, found => (found.Node, found.Metadata.Revision) = (new NodeSpec { Standby = true }, revision));

    private static ClusterSnapshot Leave(ClusterSnapshot snapshot, string node) =>
        snapshot.Declare(node, found => found.Node = new NodeSpec { Leave = true });
}
