using Microkernel.Drill.Checks;
using Microkernel.Model.Agents;
using Microkernel.V1;

namespace Microkernel.Drill.Tests;

public sealed class ReplicaTests
{
    [Theory]
    [InlineData(10000, "")]
    [InlineData(1000, "disk on b is not connected to its primary, or has yet to catch up with it")]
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

    [Theory]
    [InlineData("drbd:resource", DrillWeight.Obstacle, 2)]
    [InlineData("ocf:heartbeat:mariadb", DrillWeight.Unchecked, 1)]
    public void Judge_PlanWithoutAPrimary_IsAnObstacleUnlessOneIsElected(string agent, DrillWeight weight, int count)
    {
        var then = new GetPlanResponse { Placements = { Place("disk:1", "b", promoted: false) } };
        var now = new GetPlanResponse(then)
        {
            Placements = { Place("disk:0", "a", promoted: true), Place("db", "a", promoted: false) },
        };

        Assert.Equal(
            Enumerable.Repeat(weight, count),
            new PlacementCheck(OnDrbd(0, agent), now, then, "a").Judge().Select(finding => finding.Weight));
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
    public void Judge_ClusterInMaintenance_NamesTheMaintenance()
    {
        var snapshot = Surveys.Of("a b", Surveys.Object("Cluster", "shop", "maintenance: true"));
        var now = new GetPlanResponse { Placements = { Place("db", "a", promoted: false) } };

        var finding = Assert.Single(new PlacementCheck(snapshot, now, now, "a").Judge());

        Assert.Equal("db would not be recovered while the cluster is in maintenance", finding.Message);
    }

    [Fact]
    public void Judge_LossOfTheLastHost_NamesTheServiceAndNotItsChecks()
    {
        var snapshot = Surveys.Of("a b", Surveys.Object("Resource", "scripts", "agent: 'check:notify', clone: {}"));
        var now = new GetPlanResponse
        {
            Placements = { Place("scripts:0", "a", promoted: false), Place("db", "a", promoted: false) },
        };

        var finding = Assert.Single(new PlacementCheck(snapshot, now, new(), "a").Judge());

        Assert.StartsWith("db would run nowhere", finding.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Judge_TargetThatIsBeingProbed_IsUnchecked()
    {
        var snapshot = Surveys.Of("a b", "");
        snapshot.Status.Nodes[1].State = NodeState.Joining;
        var now = new GetPlanResponse { Placements = { Place("db", "a", promoted: false) } };
        var then = new GetPlanResponse
        {
            Placements = { Place("db", "b", promoted: false) },
            Actions = { new PlannedAction { Operation = "start", Resource = "db", Node = "b" } },
        };

        Assert.Equal(DrillWeight.Unchecked, Assert.Single(new PlacementCheck(snapshot, now, then, "a").Judge()).Weight);
    }

    [Fact]
    public void Before_DiskThatRunsThereUnpromoted_IsYetToProvide() =>
        Assert.Equal(["drbd:resource", "ocf:heartbeat:Filesystem"], OnDrbd(10000).Before("db", "b")
            .Select(one => one.Resource.Agent)
            .Order(StringComparer.Ordinal));

    private static DrillSnapshot OnDrbd(int score, string agent = "drbd:resource") => Surveys.Of(
        "a b",
        Surveys.Object("Resource", "disk", $"agent: '{agent}', clone: {{ promotable: {{}} }}")
        + Surveys.Object("Resource", "files", "agent: 'ocf:heartbeat:Filesystem'")
        + Surveys.Object("Resource", "db", "agent: 'ocf:heartbeat:pgsql'")
        + Surveys.Object("Group", "shop", "members: [files, db]")
        + Surveys.Object("Order", "on-disk", "first: disk, firstAction: promote, then: shop, thenAction: start"),
        new ResourceStatus
        {
            Name = "disk",
            Agent = agent,
            ElectsPrimary = AgentTraitsTable.Shipped.Of(agent).ElectsPrimary,
            Instances =
            {
                new InstanceStatus { Node = "a", State = RunState.Started, Promoted = true },
                new InstanceStatus { Node = "b", State = RunState.Started, PromotionScore = score },
            },
        });

    private static PlannedPlacement Place(string resource, string node, bool promoted) =>
        new() { Resource = resource, Node = node, Promoted = promoted };
}
