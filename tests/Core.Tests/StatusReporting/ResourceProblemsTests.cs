using Microkernel.Api.StatusReporting;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Core.Tests.StatusReporting;

public class ResourceProblemsTests
{
    [Theory]
    [InlineData(NodeState.Online, true)]
    [InlineData(NodeState.Unclean, true)]
    [InlineData(NodeState.Joining, false)]
    public void Find_ActiveOnTwoNodes_IsAProblemUnlessOneOfThemStillJoins(NodeState other, bool told)
    {
        var status = new GetStatusResponse
        {
            Quorate = true,
            Leader = "a",
            Nodes =
            {
                new NodeStatus { Name = "a", State = NodeState.Online }, new NodeStatus { Name = "b", State = other },
            },
            Resources = { new ResourceStatus { Name = "ip", State = RunState.Started, Nodes = { "a", "b" } } },
        };
        status.Resources[0].Instances.AddRange(
            status.Nodes.Select(one => new InstanceStatus { Name = "ip", Node = one.Name, State = RunState.Started }));

        var problems = ProblemFinder.Find(status, ClusterSnapshot.Empty, _ => null);

        Assert.Equal(told, problems.Any(problem => problem.Code == "MK-RESOURCE-MULTIPLE"));
    }

    [Theory]
    [InlineData("ocf", "MK-RESOURCE-FAILURES", "db cannot run on b: not installed")]
    [InlineData(
        "lsb", "MK-DRIVER-MISSING",
        "No driver on b runs ocf: agents: their resources run on other nodes only. Their state there is unknown.")]
    public void Find_NotInstalledOnOneNode_NamesTheAgentOrOnceTheDriver(string served, string code, string message)
    {
        var snapshot = Snapshots.Online("b")
            .Declare("db", o => o.Resource = new ResourceSpec { Agent = "ocf:test:db" });
        snapshot.Reports["b"].Drivers.Add(new DriverReport { Name = served, AgentClasses = { served } });
        var status = new GetStatusResponse
        {
            Quorate = true,
            Leader = "a",
            Nodes = { new NodeStatus { Name = "b", State = NodeState.Online } },
            Resources =
            {
                new ResourceStatus
                {
                    Name = "db",
                    Agent = "ocf:test:db",
                    State = RunState.Started,
                    Failures =
                    {
                        new ResourceFailure
                        {
                            Node = "b", Operation = "probe", Count = 1, Reason = "not installed", Unfit = true,
                        },
                    },
                },
            },
        };

        var problem = Assert.Single(
            ProblemFinder.Find(status, snapshot, _ => null),
            found => found.Code is "MK-RESOURCE-FAILURES" or "MK-DRIVER-MISSING");

        Assert.Equal((code, Severity.Warning, message), (problem.Code, problem.Severity, problem.Message));
    }

    [Fact]
    public void Find_ProbeThatOnceTimedOut_DoesNotSayThatItCannotRunThere()
    {
        var slow = new ResourceFailure { Node = "b", Operation = "probe", Count = 1, Reason = "not done in time" };
        var status = new GetStatusResponse
        {
            Resources = { new ResourceStatus { Name = "db", State = RunState.Started, Failures = { slow } } },
        };

        Assert.Contains(
            ProblemFinder.Find(status, ClusterSnapshot.Empty, _ => null),
            problem => problem.Message == "probe of db failed once on b: not done in time");
    }

    [Fact]
    public void Find_OneInstanceOfACloneFailed_NamesOnlyItsNode()
    {
        var clone = new ResourceStatus { Name = "leg", State = RunState.Failed, Reason = "busy", Nodes = { "a", "b" } };
        clone.Instances.Add(new InstanceStatus { Node = "a", State = RunState.Started });
        clone.Instances.Add(new InstanceStatus { Node = "b", State = RunState.Failed });

        var problems =
            ProblemFinder.Find(new GetStatusResponse { Resources = { clone } }, ClusterSnapshot.Empty, _ => null);

        Assert.Equal("leg failed on b: busy", problems.Single(one => one.Code == "MK-RESOURCE-FAILED").Message);
    }
}
