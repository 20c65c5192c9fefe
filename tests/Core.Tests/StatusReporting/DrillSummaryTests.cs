using Google.Protobuf.WellKnownTypes;
using Microkernel.Api;
using Microkernel.Api.StatusReporting;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Core.Tests.StatusReporting;

public sealed class DrillSummaryTests
{
    private static readonly DateTimeOffset Began = new(2026, 1, 1, 12, 0, 0, TimeSpan.Zero);

    private readonly ManualQuorum _quorum = new();

    [Fact]
    public void Status_NoSidecarEver_HasNoLine() => Assert.Null(StatusOf(Snapshots.Online("a", "b")).Drill);

    [Fact]
    public void Status_FreshDrill_Counts() =>
        Assert.Equal("no obstacle found for the loss of any host", StatusOf(Drilled()).Drill.Summary);

    [Fact]
    public void Status_HostLostSince_NoLongerClaimsThatItSurvives()
    {
        var drill = StatusOf(Drilled().Member("b", MemberState.Offline)).Drill;

        Assert.Equal(
            (DrillVerdict.Unknown, "not known: the cluster has changed since the last drill"),
            (drill.Verdict, drill.Summary));
        Assert.Empty(drill.Losses);
    }

    [Theory]
    [InlineData("MK-LINK-UNSTEADY the link of eth0 has returned", true)]
    [InlineData("MK-NO-LINK eth0 still has no link", false)]
    public void Drill_AfterADriverHasReportedAnotherKindOfObstacle_IsDueAgain(string obstacle, bool isDue)
    {
        var unplugged = Snapshots.Online("a", "b").Attribute("b", "obstacle:ip", "MK-NO-LINK eth0 has no link");

        var later = unplugged.Attribute("b", "obstacle:ip", obstacle);

        Assert.Equal(isDue, DrillInputs.Of(later, _quorum) != DrillInputs.Of(unplugged, _quorum));
    }

    [Fact]
    public void Status_WithoutQuorum_IsNotKnown() =>
        Assert.Equal(DrillVerdict.Unknown, StatusOf(Drilled(), quorate: false).Drill.Verdict);

    [Fact]
    public void Status_ThreeDrillsMissed_IsAWarning()
    {
        var status = StatusOf(Drilled(), minutes: 16);

        Assert.Equal(DrillVerdict.Unknown, status.Drill.Verdict);
        Assert.True(Assert.Single(status.Problems) is { Code: "MK-DRILL-UNKNOWN", Severity: Severity.Warning });
    }

    [Fact]
    public void Status_FindingsOfOneObject_AreOneProblemThatOutlastsAChange() => Assert.Equal(
        "At the last drill, first (and 1 more). The cluster would not survive the loss of a or b.",
        Assert.Single(StatusOf(Drilled(Obstacle("first", "a"), Obstacle("second", "b")).Resources("web")
            .Run("a", "web")).Problems).Message);

    private static DrillFinding Obstacle(string message, string lost) => new()
    {
        Weight = DrillWeight.Obstacle,
        About = new ObjectReference { Kind = "FenceDevice", Name = "pdu" },
        Message = message,
        Losses = { lost },
    };

    private ClusterSnapshot Drilled(params DrillFinding[] findings)
    {
        var snapshot = Snapshots.Online("a", "b");
        snapshot.Reports["a"].Drivers.Add(
            new DriverReport { State = (int)DriverState.Active, Capabilities = { (int)Driver.V1.Capability.Drill } });
        return snapshot.With(ApiTables.Drill, new DrillReport
        {
            Time = Began.ToTimestamp(),
            Took = new Duration(),
            Interval = TimeSpan.FromMinutes(5).ToDuration(),
            Basis = DrillInputs.Of(snapshot, _quorum),
            Losses = { new DrillLoss
            {
                Node = "a",
                Verdict = findings.Length == 0 ? DrillVerdict.Survives : DrillVerdict.Fails,
            } },
            Findings = { findings },
        });
    }

    private GetStatusResponse StatusOf(ClusterSnapshot snapshot, int minutes = 4, bool quorate = true)
    {
        var status = new GetStatusResponse { Quorate = quorate, Time = Began.AddMinutes(minutes).ToTimestamp() };
        DrillSummary.AddTo(status, snapshot, _quorum);
        return status;
    }
}
