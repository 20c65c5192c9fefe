using Microkernel.Drill.Checks;
using Microkernel.V1;

namespace Microkernel.Drill.Tests;

public sealed class ReplicaTests
{
    [Theory]
    [InlineData(10000, "")]
    [InlineData(1000, "disk on b is not connected to its primary, and would be promoted with old data")]
    public void Judge_SecondaryOfDrbd_MustBeConnected(int score, string found)
    {
        var now = new GetPlanResponse
        {
            Placements = { Place("disk:0", "a", promoted: true), Place("disk:1", "b", promoted: false) },
        };
        var then = new GetPlanResponse
        {
            Placements = { Place("disk:0", "b", promoted: true), Place("disk:1", "", promoted: false) },
            Actions = { new PlannedAction { Operation = "promote", Resource = "disk", Node = "b" } },
        };

        Assert.Equal(found, string.Concat(
            new PlacementCheck(OnDrbd(score), now, then, "a").Judge().Select(finding => finding.Message)));
    }

    [Fact]
    public void Judge_LossOfANodeThatAnArrayNeeds_IsAnObstacle()
    {
        var snapshot = OnDrbd(10000);
        snapshot.Status.Nodes.Single(node => node.Name == "a").Needed = "array cannot spare it";

        var finding = Assert.Single(new PlacementCheck(snapshot, new(), new(), "a").Judge());

        Assert.Equal((DrillWeight.Obstacle, "array cannot spare it"), (finding.Weight, finding.Message));
        Assert.Empty(new PlacementCheck(snapshot, new(), new(), "b").Judge());
    }

    [Fact]
    public void AgentsBefore_DiskThatRunsThereUnpromoted_IsYetToProvide() =>
        Assert.Equal(["drbd:resource", "ocf:heartbeat:Filesystem"], OnDrbd(10000).AgentsBefore("db", "b")
            .Order(StringComparer.Ordinal));

    private static DrillSnapshot OnDrbd(int score) => Surveys.Of(
        "a b",
        Surveys.Object("Resource", "disk", "agent: 'drbd:resource', clone: { promotable: {} }")
        + Surveys.Object("Resource", "files", "agent: 'ocf:heartbeat:Filesystem'")
        + Surveys.Object("Resource", "db", "agent: 'ocf:heartbeat:pgsql'")
        + Surveys.Object("Group", "shop", "members: [files, db]")
        + Surveys.Object("Order", "on-disk", "first: disk, firstAction: promote, then: shop, thenAction: start"),
        new ResourceStatus
        {
            Name = "disk",
            Instances =
            {
                new InstanceStatus { Node = "a", State = RunState.Started, Promoted = true },
                new InstanceStatus { Node = "b", State = RunState.Started, PromotionScore = score },
            },
        });

    private static PlannedPlacement Place(string resource, string node, bool promoted) =>
        new() { Resource = resource, Node = node, Promoted = promoted };
}
