using System.Globalization;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Drill.Checks;
using Microkernel.Drill.Switchovers;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Drill.Tests;

public sealed class SwitchoverTests
{
    /// <summary>The first Sunday of a month.</summary>
    private static readonly DateTimeOffset Now =
        DateTimeOffset.Parse("2027-01-03T01:30Z", CultureInfo.InvariantCulture);

    private static readonly Switchover Web = new("web", "a", "b", Promoted: false);

    [Theory]
    [InlineData("daily 01:00-02:00", true)]
    [InlineData("Sun 01:00-01:31", false)]
    [InlineData("Mon,Sat 22:00-02:00", true)]
    [InlineData("Sun 22:00-02:00", false)]
    [InlineData("first Sun 01:00-02:00 UTC", true)]
    [InlineData("second Sun 01:00-02:00", false)]
    [InlineData("", false)]
    public void Switchover_WithTimeLeftInItsWindow_IsDue(string window, bool isDue) =>
        Assert.Equal(isDue, Switchover.DueSince(new DrillTakeover { SwitchoverWindow = window }, Now) is not null);

    [Theory]
    [InlineData(10, false)]
    [InlineData(40, true)]
    public void Switchover_ProvenInThisWindow_IsNotRepeated(int minutesAgo, bool isDue) => Assert.Equal(
        isDue,
        Switchover.DueSince(
            new() { SwitchoverWindow = "daily 01:00-02:00", LastRan = Now.AddMinutes(-minutesAgo).ToTimestamp() },
            Now) is not null);

    [Theory]
    [InlineData("Sunday 02:00-03:00")]
    [InlineData("Sun 02:00-24:00")]
    [InlineData("Sun 02:00-02:01")]
    [InlineData("Sun 02:00-03:00 Nowhere/Town")]
    public void Window_Malformed_IsRefused(string text) => Assert.Null(SwitchoverWindow.Parse(text));

    [Theory]
    [InlineData(DrillWeight.Warning, "web", true)]
    [InlineData(DrillWeight.Obstacle, "bmc", true)]
    [InlineData(DrillWeight.Warning, "mail", false)]
    public void Switchover_WithAnObstacleOrADoubtAboutItsService_Waits(DrillWeight weight, string about, bool waits)
    {
        var report = new DrillReport { Findings = { Finding.Of(weight, DrillCheck.Target, "", about, "why", "") } };

        Assert.Equal(waits, Web.Objection(report, RunningOn("a").Status) is not null);
    }

    [Fact]
    public void Switchover_ThatWouldLeaveAResourceStopped_Waits()
    {
        var plan = new GetPlanResponse { Assessment = new() { Impacts = { new Impact { Resource = "mail" } } } };

        Assert.Equal("mail would stay stopped", Web.Objection(plan, RunningOn("a").Status));
    }

    [Fact]
    public void Switchover_ThatWouldNotReachItsStandby_Waits() =>
        Assert.Equal("its constraints keep it from b", Web.Objection(new GetPlanResponse(), RunningOn("a").Status));

    [Fact]
    public void Switchover_UnderAnotherExaminer_IsReadFromItsLocation() =>
        Assert.Equal(Web, Switchover.Of(Web.Location));

    [Theory]
    [InlineData("", DrillAssurance.Proven)]
    [InlineData("stickiness: 5", DrillAssurance.Proven)]
    [InlineData("parameters: { port: '81' }", DrillAssurance.NoObstacleFound)]
    public void Proof_AfterAChange_HoldsForTheSameDefinition(string change, DrillAssurance verdict) =>
        Assert.Equal(verdict, VerdictAfterRunOnStandby(RunningOn("a", change)));

    [Theory]
    [InlineData(DrillWeight.Obstacle, DrillAssurance.WouldFail)]
    [InlineData(DrillWeight.Warning, DrillAssurance.NoObstacleFound)]
    public void Proof_WithAFinding_DoesNotCount(DrillWeight weight, DrillAssurance verdict) => Assert.Equal(
        verdict,
        VerdictAfterRunOnStandby(RunningOn("a"), Finding.Of(weight, DrillCheck.Target, "Resource", "web", "", "")));

    [Fact]
    public void Proof_AfterAFailureThere_IsVoid()
    {
        var later = RunningOn("a");
        later.Status.Resources[0].Failures.Add(
            new ResourceFailure { Node = "b", Time = Now.AddHours(1).ToTimestamp() });

        Assert.Equal(DrillAssurance.NoObstacleFound, VerdictAfterRunOnStandby(later));
    }

    [Fact]
    public void Proof_AfterTheMachineWasReplaced_IsVoid()
    {
        var later = RunningOn("a");
        later.Status.Nodes.Single(node => node.Name == "b").Id = 3;

        Assert.Equal(DrillAssurance.NoObstacleFound, VerdictAfterRunOnStandby(later));
    }

    [Fact]
    public void Proof_WhileTheAgentsOwnCheckFails_DoesNotCount()
    {
        var snapshot = RunningOn("a") with { Proofs = Proofs.Of(RunningOn("b"), new(), Now) };
        var failover = new Failover([new DrillMove { Resource = "web", Node = "b" }], []) { Doubted = [("web", "b")] };

        Assert.Equal(DrillAssurance.NoObstacleFound, Takeovers.Of(snapshot, "a", failover, []).Single().Assurance);
    }

    [Fact]
    public void Proof_OfAResourceThatIsYetToRestart_IsNotTaken() => Assert.Empty(Proofs.Of(
        RunningOn("b"), new() { Actions = { new PlannedAction { Resource = "web", Operation = "stop" } } }, Now));

    private static DrillAssurance VerdictAfterRunOnStandby(DrillSnapshot later, params DrillFinding[] findings)
    {
        var proofs = Proofs.Of(later with { Proofs = Proofs.Of(RunningOn("b"), new(), Now) }, new(), Now.AddDays(1));
        var failover = new Failover([new DrillMove { Resource = "web", Node = "b" }], findings);
        return Takeovers.Of(later with { Proofs = proofs }, "a", failover, []).Single().Assurance;
    }

    private static DrillSnapshot RunningOn(string node, string more = "") => Surveys.Of(
        "a b", Surveys.Object("Resource", "web", $"agent: 'ocf:lab:site', {more}"),
        new ResourceStatus
        {
            Name = "web",
            Managed = true,
            Instances = { new InstanceStatus { Node = node, State = RunState.Started } },
        });
}
