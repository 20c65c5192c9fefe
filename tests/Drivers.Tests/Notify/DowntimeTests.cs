using Google.Protobuf.WellKnownTypes;
using Microkernel.Model.Reports;
using Microkernel.Notify.Downtimes;
using Microkernel.V1;

namespace Microkernel.Notify.Tests;

public sealed class DowntimeTests
{
    private readonly Night _night = new();
    private readonly Timestamp _began;

    public DowntimeTests() => _began = _night.Pass(60).Status.Time;

    private ResourceStatus Web => _night.Status.Resources[0];

    [Fact]
    public void Failover_CountsFromTheLastHeartbeat_AndNamesItsIncident()
    {
        _night.Loses("a").Pass(7).Fences("a").Pass(60);

        Assert.Equal((0, 7.5, 0), Seconds());
        Assert.Equal(_night.Letters[0].Notification.Incident, Assert.Single(_night.Downtimes).Incident);
    }

    [Fact]
    public void Stop_ForTheFailureOfAnotherResource_IsUnplanned()
    {
        _night.Status.Resources.Add(new ResourceStatus { Name = "disk", State = RunState.Failed });

        Stops().Pass(3).StartsWeb().Pass(60);

        Assert.Equal((0, 3, 0), Seconds());
    }

    [Fact]
    public void Stop_LongAfterTheFailureOfAnotherResource_IsPlanned()
    {
        _night.Status.Resources.Add(new ResourceStatus { Name = "disk", State = RunState.Failed, Since = _began });
        _night.Pass(3600);

        Stops().Pass(3).StartsWeb().Pass(60);

        Assert.Equal((3, 0, 0), Seconds());
    }

    [Theory]
    [InlineData(true, DowntimeKind.Planned)]
    [InlineData(false, DowntimeKind.Unspecified)]
    public void Member_ThatWasDisabled_IsPlannedDowntimeIfItHasACheck(bool isChecked, DowntimeKind expected)
    {
        _night.Status.Resources.Add(
            new ResourceStatus { Name = "ip", Group = "shop", State = RunState.Started, Since = new() });
        Web.Group = "shop";
        Web.Checked = isChecked;
        _night.Pass(10);
        Web.Verdict = new() { Availability = Availability.Stopped };
        _night.Pass(200);

        Web.Verdict = new() { Availability = Availability.Available };
        _night.StartsWeb().Pass(60);

        Assert.Equal(expected, _night.Downtimes.SingleOrDefault(one => one.Service == "shop")?.Kind ?? default);
    }

    [Fact]
    public void Address_WithoutALink_CountsAlthoughItRuns()
    {
        _night.Pass(10).Happens("ProblemBegan", Severity.Info, "web", "problem", "MK-NO-LINK")
            .Has("MK-NO-LINK", Severity.Critical, "web").Pass(11);

        _night.Happens("ProblemEnded", Severity.Info, "web", "problem", "MK-NO-LINK").HasNo("MK-NO-LINK").Pass(60);

        Assert.Equal((0, 15, 0), Seconds());
    }

    [Fact]
    public void Quorum_ThatWasLostForAWhile_LeavesThatTimeUnknown()
    {
        var lost = _night.Status.Time;
        _night.Status.Time += TimeSpan.FromSeconds(30).ToDuration();

        _night.Downtimes.AddRange(Bookkeeper.Advance(_night.State, _night.Status, [], lost)!.Downtimes);

        Assert.Equal((0, 0, 30), Seconds());
    }

    [Fact]
    public void Move_ThatNoStatusHasShown_CountsAsPlanned()
    {
        Stops();
        _night.Status.Time += TimeSpan.FromMilliseconds(300).ToDuration();

        _night.StartsWeb().Pass(60);

        Assert.Equal((0.3, 0, 0), Seconds());
    }

    [Fact]
    public void Move_WhoseStartFails_IsUnplannedFromThenOn()
    {
        Stops().Pass(2).Happens("OperationFailed", Severity.Warning, "web", "operation", "start").Pass(3);

        _night.StartsWeb().Pass(60);

        Assert.Equal((2, 3, 0), Seconds());
    }

    [Fact]
    public void Check_ThatFails_CountsUntilItPassesAndNotUntilTheRestart()
    {
        Web.Checked = true;
        _night.Pass(10);
        Web.Verdict = new() { Availability = Availability.Down };
        _night.Happens("CheckFailed", Severity.Warning, "web", "age_ms", "1500").Pass(20);
        Stops().Pass(1).StartsWeb().Pass(9);

        Web.Verdict = new() { Availability = Availability.Available };
        _night.Happens("CheckPassed", Severity.Info, "web", "age_ms", "500").Pass(60);

        Assert.Equal((0, 31, 0), Seconds());
        Assert.EndsWith("web back after 31.0 s", _night.Subjects.Last(), StringComparison.Ordinal);
    }

    [Fact]
    public void Maintenance_IsUnknown_AndLeavesThePercentageAlone()
    {
        Web.Verdict = new() { Availability = Availability.Unknown };
        _night.Pass(100);

        Web.Verdict = new() { Availability = Availability.Available };
        _night.Pass(60);

        Assert.Equal(((0.0, 0.0, 100.0), 100), (Seconds(), Report(_began).Percent));
    }

    [Fact]
    public void Blackout_IsUnknownOnce_FromTheLastObservationOn()
    {
        _night.Status.Time += TimeSpan.FromHours(1).ToDuration();

        _night.StartsWeb().Pass(60);

        Assert.Equal((0, 0, 3602), Seconds());
    }

    [Fact]
    public void Period_BeforeTheRecordBegan_HasNoPercentage()
    {
        var day = TimeSpan.FromDays(1).ToDuration();

        var report = new AvailabilityReport(_began - day - day, _began - day, [])
            .Of("web", _night.State.Ledger.Services["web"]);

        Assert.Equal((false, day), (report.HasPercent, report.Unknown));
    }

    [Fact]
    public void Downtime_StillOpenAndBegunBeforeThePeriod_IsCutToIt()
    {
        Web.Verdict = new() { Availability = Availability.Down };
        _night.Pass(600);

        var report = Report(_began + TimeSpan.FromSeconds(500).ToDuration());

        Assert.Equal((100, 0), (report.Unplanned.Seconds, report.Percent));
    }

    private Night Stops() => _night.Happens("OperationStarted", Severity.Info, "web", "operation", "stop");

    private ServiceAvailability Report(Timestamp since) =>
        new AvailabilityReport(since, _night.Status.Time, _night.Downtimes)
            .Of("web", _night.State.Ledger.Services["web"]);

    private (double Planned, double Unplanned, double Unknown) Seconds()
    {
        var report = Report(_began - TimeSpan.FromSeconds(1).ToDuration());
        return (Of(report.Planned), Of(report.Unplanned), Of(report.Unknown));

        static double Of(Duration length) => length.ToTimeSpan().TotalSeconds;
    }
}
