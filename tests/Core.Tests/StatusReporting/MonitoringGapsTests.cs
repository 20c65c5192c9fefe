using Google.Protobuf.WellKnownTypes;
using Microkernel.Api.StatusReporting;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Node.V1;
using Microkernel.V1;
using DriverState = Microkernel.V1.DriverState;

namespace Microkernel.Core.Tests.StatusReporting;

/// <summary>A status claims nothing that the node that answers cannot know.</summary>
public class MonitoringGapsTests
{
    private static readonly DateTimeOffset Then = new(2026, 12, 1, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Instance_WithoutQuorum_OfAnotherNodeIsAsOfThen()
    {
        var snapshot = Cluster().Record("a", "web", Started()).Record("b", "db", Started());

        Assert.Null(Find(snapshot, "web", quorumLost: Then).Instances.Single().NotWatchedSince);
        Assert.Equal(
            Then, Find(snapshot, "db", quorumLost: Then).Instances.Single().NotWatchedSince.ToDateTimeOffset());
    }

    [Fact]
    public void Resource_WithoutQuorumAndNotHere_SaysThatOthersMayRunIt() =>
        Assert.Contains(
            "cannot tell whether another node does",
            Find(
                Cluster().Record("a", "web", new ResourceRecord { State = RecordedState.Stopped }), "web", Then).Reason,
            StringComparison.Ordinal);

    [Fact]
    public void Instance_DriverIsGone_IsNotWatchedSinceThen()
    {
        var snapshot = Cluster().Record("b", "db", Started());
        Assert.Null(Find(snapshot, "db").Instances.Single().NotWatchedSince);

        var driver = snapshot.Reports["b"].Drivers.Single();
        (driver.State, driver.Since) = ((int)DriverState.Unreachable, Then.ToTimestamp());
        driver.AgentClasses.Clear();

        Assert.Equal(Then, Find(snapshot, "db").Instances.Single().NotWatchedSince.ToDateTimeOffset());
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 0)]
    public void Problems_InstanceIsNotWatched_BlameTheAgentOnlyWhereTheCoreAnswers(bool isCoreGone, int count)
    {
        var instance = new InstanceStatus { Node = "b", NotWatchedSince = Then.ToTimestamp() };
        var status = new GetStatusResponse
        {
            Quorate = true,
            Nodes = { new NodeStatus { Name = "b", State = V1.NodeState.Online } },
            Resources = { new ResourceStatus { Name = "db", Instances = { instance } } },
        };

        var problems = new MonitoringGaps(Cluster(), "a", null, _ => isCoreGone ? Then : null).Problems(status);

        Assert.Equal(count, problems.Count());
    }

    [Fact]
    public void Instance_OfANodeThatHasBootedSince_IsNotShown()
    {
        var record = Started();
        record.BootId = "boot";
        var snapshot = Cluster().Record("b", "db", record);
        Assert.Single(Find(snapshot, "db").Instances);

        snapshot.Reports["b"].BootId = "the next boot";

        Assert.Empty(Find(snapshot, "db").Instances);
        Assert.Null(CloneInstanceLists.RoleOf(snapshot, new ResourceOnNode("b", "db")));
    }

    private static ClusterSnapshot Cluster()
    {
        var snapshot = Snapshots.Online("a", "b")
            .Declare("web", o => o.Resource = new ResourceSpec { Agent = "ocf:test:web" })
            .Declare("db", o => o.Resource = new ResourceSpec { Agent = "ocf:test:db" });
        foreach (var report in snapshot.Reports.Values)
        {
            report.Drivers.Add(new DriverReport
            {
                Name = "ocf",
                State = (int)DriverState.Active,
                AgentClasses = { "ocf" },
                Capabilities = { (int)Capability.Resources },
            });
        }

        return snapshot;
    }

    private static ResourceRecord Started() => new() { State = RecordedState.Started, Agent = "ocf:test:x" };

    private static ResourceStatus Find(ClusterSnapshot snapshot, string resource, DateTimeOffset? quorumLost = null) =>
        ResourceStatuses.Of(
            new MonitoringGaps(snapshot, "a", quorumLost, _ => null), new TransitionPublisher(TimeProvider.System),
            new Dictionary<string, string>(), DateTimeOffset.UnixEpoch).Single(found => found.Name == resource);
}
