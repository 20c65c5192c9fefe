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

    [Fact]
    public void Add_CoreFromBeforeThePreviousRelease_IsReported()
    {
        Assert.Equal("MK-OLD-CORE", Assert.Single(Find(new NodeReport { Version = "0.3.0" }, leader: "b")).Code);
        Assert.Empty(Find(new NodeReport { Version = "0.4.0" }, leader: "b"));
    }

    [Theory]
    [InlineData("Node: The clock of b is 2h ahead of that of a.", 7200, 0)]
    [InlineData("Node: The clock of a is 1m behind that of b.", 60, 70)]
    [InlineData("Cluster: The clocks of a and b differ by 1m, and either may be wrong.", -60)]
    [InlineData("Cluster: The clocks of a and c differ by 2h, and either may be wrong.", 60, 7200)]
    public void Clock_ThatDiffers_IsBlamedOnlyByAMajority(string said, params int[] offsets)
    {
        var problem = Assert.Single(ClockProblems.Of(ComparedByA(offsets), "office"));

        Assert.Equal(said, $"{problem.About.Kind}: {problem.Message}");
    }

    [Fact]
    public void Clocks_ComparedByAFormerLeader_AreNotReported() =>
        Assert.Empty(ClockProblems.Of(ComparedByA([60]) with { Leader = new LeaderRecord { Node = "b" } }, "office"));

    private static ClusterSnapshot ComparedByA(int[] offsets)
    {
        var snapshot = ClusterSnapshot.Empty with { Leader = new LeaderRecord { Node = "a" } };
        foreach (var (node, seconds) in "a b c".Split(' ').Zip(offsets.Prepend(0)))
        {
            snapshot = snapshot with
            {
                Members = snapshot.Members.SetItem(node, Online),
                Reports = snapshot.Reports.SetItem(node, new NodeReport()),
            };
            snapshot.Reports["a"].ClockOffsets[node] = seconds;
        }

        return snapshot;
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
