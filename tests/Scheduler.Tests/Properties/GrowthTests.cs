using Microkernel.Model;
using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Tests.Worlds;
using Microkernel.V1;
using PlannedAction = Microkernel.Scheduling.Plans.PlannedAction;

namespace Microkernel.Scheduling.Tests.Properties;

/// <summary>
/// What a plan costs grows with the cluster, and no faster: counted in steps and bytes, not by a clock.
/// </summary>
public class GrowthTests
{
    private const int Small = 150;
    private const int Times = 10;

    /// <summary>
    /// Lists grow by doubling, so that one size may need up to twice as much for each entry as another.
    /// </summary>
    private const double Allowed = 1.5 * Times;

    [Theory]
    [InlineData("pairs")]
    [InlineData("chain")]
    [InlineData("hub")]
    [InlineData("cloned hub")]
    [InlineData("groups")]
    [InlineData("clones")]
    [InlineData("guests")]
    public void Plan_TenTimesTheResources_CostsTenTimesAsMuch(string shape)
    {
        // The first run compiles, and fills caches.
        CostsOf(shape, Small);

        foreach (var (few, many) in CostsOf(shape, Small).Zip(CostsOf(shape, Small * Times)))
        {
            Assert.InRange((double)many.Steps / few.Steps, 0, Allowed);
            Assert.InRange((double)many.Bytes / few.Bytes, 0, Allowed);
        }
    }

    /// <summary>
    /// Returns what it costs to start all, to find it at rest, and to recover from the loss of a node.
    /// </summary>
    private static List<(long Steps, long Bytes)> CostsOf(string shape, int count)
    {
        var (world, costs) = (Make(shape, count), new List<(long, long)>());
        var (configuration, resources) = (ClusterConfiguration.FromObjects(world.Objects), world.Resources.ToList());
        Assert.NotEmpty(Play());
        Assert.Empty(Play());
        world.Nodes["n1"] = world.Nodes["n1"] with { Condition = NodeCondition.Unclean };
        Assert.NotEmpty(Play());
        return costs;

        IReadOnlyList<PlannedAction> Play()
        {
            var input = new SchedulerInput
            {
                Time = world.Now,
                Quorate = true,
                Configuration = configuration,
                Nodes = [.. world.Nodes.Values.Select(
                    node => node with { Resources = resources.ConvertAll(name => world.At((node.Name, name))) })],
            };
            var bytes = GC.GetAllocatedBytesForCurrentThread();
            var plan = Scheduler.Plan(input);
            bytes = GC.GetAllocatedBytesForCurrentThread() - bytes;
            costs.Add((Scheduler.Decide(input).Target.Search.Steps, bytes));
            Assert.DoesNotContain(plan.Notices, notice => notice.Code == "no-node");
            foreach (var action in plan.Actions)
            {
                world.Apply(action);
            }

            return plan.Actions;
        }
    }

    private static World Make(string shape, int count)
    {
        var world = new World();
        foreach (var name in new[] { "n1", "n2", "n3" })
        {
            world.Nodes[name] = new NodeObservation
            {
                Name = name,
                Condition = NodeCondition.Online,
                Capacity = shape == "guests" ? new Dictionary<string, int> { ["memory"] = 2 * count } : [],
            };
        }

        for (var i = 0; i < count; i++)
        {
            var resource = (world[$"r{i}"] = new V1.Object { Resource = World.PlainResource("d1") }).Resource;
            resource.Utilization["memory"] = 1 + (i % 4);
            if ((shape == "clones" && i % 10 == 0) || (shape == "cloned hub" && i == 0))
            {
                resource.Clone_ = new CloneSpec();
            }

            if (shape == "groups" && i % 3 == 2)
            {
                world[$"g{i}"] =
                    new V1.Object { Group = new GroupSpec { Members = { $"r{i - 2}", $"r{i - 1}", $"r{i}" } } };
            }

            var other = shape switch
            {
                "chain" => i - 1,
                "hub" or "cloned hub" => 0,
                "pairs" when i % 2 == 1 => i - 1,
                _ => -1,
            };
            if (other < 0 || other == i)
            {
                continue;
            }

            world[$"c{i}"] = new V1.Object
            {
                Colocation = new() { Resource = $"r{i}", With = $"r{other}", Score = Scores.Infinity },
            };
            world[$"o{i}"] = new V1.Object { Order = new() { First = $"r{other}", Then = $"r{i}" } };
        }

        return world;
    }
}
