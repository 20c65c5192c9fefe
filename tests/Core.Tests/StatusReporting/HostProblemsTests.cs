using Microkernel.Api.StatusReporting;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Core.Tests.StatusReporting;

public class HostProblemsTests
{
    private static readonly MemberRecord Online = new() { State = MemberState.Online };

    [Fact]
    public void Add_DiskNearlyFull_IsCritical()
    {
        var problem = Assert.Single(Find(new NodeReport { DiskFull = true }, leader: "b"));

        Assert.Equal(("MK-DISK-FULL", Severity.Critical, "a"), (problem.Code, problem.Severity, problem.About.Name));
    }

    [Theory]
    [InlineData("a", 7200, "The clock of b is 2h ahead of that of a.")]
    [InlineData("a", -60, "The clock of b is 1m behind that of a.")]
    [InlineData("b", 7200, null)]
    public void Add_ClockThatDiffers_IsReportedWhileThatNodeLeads(string leader, long seconds, string? message)
    {
        var problems = Find(new NodeReport { ClockOffsets = { ["b"] = seconds } }, leader);

        Assert.Equal(message, problems.SingleOrDefault()?.Message);
    }

    private static List<Problem> Find(NodeReport report, string leader)
    {
        var empty = ClusterSnapshot.Empty;
        var problems = new List<Problem>();
        HostProblems.Add(problems, empty with
        {
            Leader = new LeaderRecord { Node = leader },
            Members = empty.Members.SetItem("a", Online),
            Reports = empty.Reports.SetItem("a", report),
        });
        return problems;
    }
}
