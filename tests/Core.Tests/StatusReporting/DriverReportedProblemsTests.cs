using Microkernel.Api.StatusReporting;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Core.Tests.StatusReporting;

/// <summary>Problems that drivers report of their resources.</summary>
public class DriverReportedProblemsTests
{
    private const string SplitBrain = "critical MK-DRBD-SPLIT-BRAIN db has a split brain. | mkctl drbd resolve db";

    private static readonly ClusterSnapshot Running = Snapshots.Online("a", "b").Resources("db").Run("a", "db");

    [Fact]
    public void Problem_ThatTwoNodesReport_IsListedOnce()
    {
        var problem = Assert.Single(ProblemsOf(Reporting(Reporting(Running, "a", SplitBrain), "b", SplitBrain)));

        Assert.Equal(
            ("MK-DRBD-SPLIT-BRAIN", Severity.Critical, "db", "On a, b: db has a split brain.", "mkctl drbd resolve db"),
            (problem.Code, problem.Severity, problem.About.Name, problem.Message, problem.Remedy));
    }

    [Fact]
    public void Problem_ThatDiffersBetweenNodes_HasEachMessageAndTheWorstSeverity()
    {
        var degraded = Reporting(Running, "a", "warning MK-PATHS-MISSING db has one path. | Look.");

        var problem = Assert.Single(
            ProblemsOf(Reporting(degraded, "b", "critical MK-PATHS-MISSING db has no path. | Look.")));

        Assert.Equal(
            (Severity.Critical, "On b: db has no path. On a: db has one path."), (problem.Severity, problem.Message));
    }

    [Fact]
    public void Problem_WithAHeadline_KeepsItApartFromTheRemedy()
    {
        const string Report = "warning MINE-SLOW db lags. | Run: top | head | headline: db is slow";

        var problem = Assert.Single(ProblemsOf(Reporting(Running, "a", Report)));

        Assert.Equal(("db is slow", "Run: top | head"), (problem.Headline, problem.Remedy));
    }

    [Fact]
    public void Problem_OfANodeThatIsOffline_IsNotListed() =>
        Assert.Empty(ProblemsOf(Reporting(Running, "b", SplitBrain).Member("b", MemberState.Offline)));

    [Fact]
    public void Attribute_ThatIsMalformed_IsNoProblem() => Assert.Empty(ProblemsOf(Reporting(Running, "a", "1")));

    private static ClusterSnapshot Reporting(ClusterSnapshot snapshot, string node, string value) => snapshot with
    {
        Attributes = snapshot.Attributes.SetItem(
            new AttributeOfNode(node, "problem:db"),
            new AttributeRecord { Value = value, BootId = snapshot.Reports[node].BootId }),
    };

    private static List<Problem> ProblemsOf(ClusterSnapshot snapshot)
    {
        var problems = new List<Problem>();
        HostProblems.Add(problems, snapshot);
        return problems;
    }
}
