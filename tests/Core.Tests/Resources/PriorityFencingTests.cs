using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Core.Tests.Resources;

public class PriorityFencingTests
{
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(3);

    [Fact]
    public void Of_NodeThatRunsLessByPriority_Waits()
    {
        var snapshot = Running(("a", "database", 100), ("b", "web", 0), ("b", "mail", 0));
        Assert.Equal(TimeSpan.Zero, PriorityFencing.Of(snapshot, "a", "b"));
        Assert.Equal(Delay, PriorityFencing.Of(snapshot, "b", "a"));
    }

    [Fact]
    public void Of_NoPriorities_FewerResourcesWait()
    {
        var snapshot = Running(("b", "web", 0));
        Assert.Equal(Delay, PriorityFencing.Of(snapshot, "a", "b"));
        Assert.Equal(TimeSpan.Zero, PriorityFencing.Of(snapshot, "b", "a"));
    }

    [Fact]
    public void Of_NothingRuns_ExactlyOneWaits()
    {
        var snapshot = Running();
        Assert.Equal(
            [TimeSpan.Zero, Delay],
            new[] { PriorityFencing.Of(snapshot, "a", "b"), PriorityFencing.Of(snapshot, "b", "a") });
    }

    [Theory]
    [InlineData("0.5.0", "b")]
    [InlineData("0.4.0", "a")]
    public void Node_WithTheOnlyCurrentCopy_GoesFirstIfBothKnowThatRule(string versionOfB, string waiting)
    {
        var running = Running(("a", "disk", 0), ("b", "database", 100));
        var snapshot = running with
        {
            Reports = running.Reports.SetItem("a", new() { Version = "0.5.0" })
                .SetItem("b", new() { Version = versionOfB }),
            Attributes = running.Attributes.SetItem(new("a", "needs:disk"), new() { Value = "1 1 a" }),
        };

        Assert.Equal(
            (waiting == "a", waiting == "b"),
            (PriorityFencing.Yields(snapshot, "a", "b"), PriorityFencing.Yields(snapshot, "b", "a")));
    }

    private static ClusterSnapshot Running(params (string Node, string Resource, int Priority)[] active)
    {
        Object[] declared =
        [
            new()
            {
                Metadata = new ObjectMeta { Name = Defaults.ClusterName },
                Cluster = new ClusterSpec { PriorityFencingDelay = Duration.FromTimeSpan(Delay) },
            },
            .. active.Select(on => new Object
            {
                Metadata = new ObjectMeta { Name = on.Resource },
                Resource = new ResourceSpec { Priority = on.Priority },
            }),
        ];
        return new ClusterSnapshot
        {
            Objects = ClusterSnapshot.Empty.Objects.AddRange(
                declared.Select(o => KeyValuePair.Create(ObjectCodec.Key(o), o))),
            Resources = active.Aggregate(ResourceRecords.Empty, (records, on) => records.SetItem(
                new ResourceOnNode(on.Node, on.Resource), new ResourceRecord { State = RecordedState.Started })),
        };
    }
}
