using Google.Protobuf.WellKnownTypes;
using Microkernel.Notify.V1;
using Microkernel.V1;

namespace Microkernel.Notify.Tests;

public sealed class IncidentTests
{
    private const string Failover = "CRITICAL: a was fenced; web back after 1.5 s";
    private const string FailoverOver = "OVER: a was fenced; web back after 1.5 s";

    private readonly Night _night = new();

    [Fact]
    public void Failover_IsOneMessageWithCauseOutageAndNextStep_AndOneWhenTheNodeIsBack()
    {
        _night.Loses("a").Pass(1).Fences("a").Pass(3600);
        Assert.Equal([Failover], _night.Subjects);
        Assert.Matches(
            "(?s)Cause.*NodeSilent of a.*FencingSucceeded of a.*Outage.*web was down for 1.5 s, and was started on b.*Next.*Fix a",
            _night.Letters[0].Notification.Text);

        _night.HasNo("MK-NODE-OFFLINE").Pass(60);

        Assert.Equal([Failover, FailoverOver], _night.Subjects);
        Assert.Single(_night.Letters.DistinctBy(letter => letter.Notification.Incident));
        Assert.Empty(_night.State.Incidents);
    }

    [Fact]
    public void Host_FoundOff_IsSaidToHaveLostPower() => Assert.Equal(
        ["CRITICAL: a lost power; web back after 1.5 s"],
        _night.Loses("a").Pass(1).Fences("a", foundOff: true).Pass(60).Subjects);

    [Fact]
    public void Failover_WithTheWarningsThatFollowFromIt_IsStillTwoMessages()
    {
        _night.Loses("a").Pass(1).Fences("a").Pass(20).Has("MK-DRILL", Severity.Warning, "b")
            .Has("MK-DRBD-DISCONNECTED", Severity.Warning, "web").Pass(3600);

        _night.HasNo("MK-NODE-OFFLINE").Pass(90).HasNo("MK-DRILL").HasNo("MK-DRBD-DISCONNECTED").Pass(600);

        Assert.Equal([Failover, FailoverOver], _night.Subjects);
    }

    [Fact]
    public void Warning_OutlastsTheLossThatExplainedIt_IsReported() => Assert.Equal(
        [Failover, FailoverOver, "WARNING: MK-DRILL of b"],
        _night.Loses("a").Pass(1).Fences("a").Has("MK-DRILL", Severity.Warning, "b").Pass(60)
            .HasNo("MK-NODE-OFFLINE").Pass(320).Subjects);

    [Fact]
    public void Warning_BecomesAnOutage_Escalates()
    {
        _night.Has("MK-RESOURCE-FAILURES", Severity.Warning, "web").Pass(60);

        _night.Status.Resources[0].State = RunState.Stopped;
        _night.Has("MK-RESOURCE-DOWN", Severity.Critical, "web").Pass(60);

        Assert.Equal([0u, 1u], _night.Letters.Select(letter => letter.Notification.Escalations));
    }

    [Fact]
    public void Resource_GoesDownAgainWhileAnotherKeepsTheIncidentOpen_EscalatesOnce()
    {
        _night.Status.Resources.Add(new ResourceStatus { Name = "db", State = RunState.Stopped });
        _night.Loses("a").Pass(60).StartsWeb().Pass(45);

        _night.Status.Resources[0].State = RunState.Stopped;
        _night.Happens("MonitorFailed", Severity.Warning, "web").Pass(300);

        Assert.Equal([0u, 1u], _night.Letters.Select(letter => letter.Notification.Escalations));
    }

    [Fact]
    public void Fencing_OfOneOfTwoAfterManyWarnings_IsNotHeldBack()
    {
        for (var number = 0; number < 7; number++)
        {
            _night.Happens($"Trouble{number}", Severity.Warning, "office").Pass(13);
        }

        _night.Happens("FencingStarted", Severity.Warning, "a").Fences("a").Pass(30);

        Assert.StartsWith("CRITICAL: a was fenced", _night.Subjects.Last(), StringComparison.Ordinal);
    }

    [Fact]
    public void Outage_IsReportedAgain_DoesNotEscalate()
    {
        _night.Status.Resources[0].State = RunState.Stopped;
        _night.Has("MK-RESOURCE-DOWN", Severity.Critical, "web").Pass(700);

        _night.Happens("OperationFailed", Severity.Warning, "web", "operation", "start").Pass(60);

        Assert.Equal([0u, 0u], _night.Letters.Select(letter => letter.Notification.Escalations));
    }

    [Theory]
    [InlineData(8)]
    [InlineData(28)]
    public void Driver_ThatIsAwayTwiceForAMoment_IsNotReported(int secondsApart)
    {
        const string Away = "MK-DRIVER-UNREACHABLE";
        _night.Status.Resources[0].State = RunState.Starting;
        _night.Has(Away, Severity.Critical, "a").Pass(1).HasNo(Away).Pass(secondsApart);

        _night.StartsWeb().Has(Away, Severity.Critical, "a").Pass(3).HasNo(Away).Pass(90);

        Assert.Empty(_night.Subjects);
    }

    [Fact]
    public void Transition_IsReportedOnlyIfItDoesNotEnd()
    {
        _night.Has("MK-IN-TRANSITION", Severity.Critical, "office").Status.Problems[0].Transient = true;

        Assert.Empty(_night.Pass(290).Subjects);
        Assert.Single(_night.Pass(30).Subjects);
    }

    [Fact]
    public void Resource_IsDeclaredDuringAFailover_IsNoOutage()
    {
        _night.Loses("a").Pass(1).Status.Resources.Add(
            new ResourceStatus { Name = "new", State = RunState.Stopped, Created = _night.Status.Time });

        Assert.Equal([Failover], _night.Fences("a").Pass(60).Subjects);
    }

    [Fact]
    public void Replica_StartsButIsNotPromoted_TheResourceStaysDown()
    {
        _night.Status.Resources[0].Promotable = true;
        _night.Status.Resources[0].Verdict = new Verdict { Availability = Availability.Down };

        _night.Loses("a").Pass(1).Fences("a").Pass(60).HasNo("MK-NODE-OFFLINE").Pass(600);

        Assert.Equal(["CRITICAL: a was fenced; web DOWN"], _night.Subjects);
    }

    [Fact]
    public void Resource_ThatWasReportedDown_PagesNobodyAgainWhenItsStartFails()
    {
        _night.Loses("a").Pass(60).Status.Resources[0].State = RunState.Stopped;

        _night.Happens("OperationFailed", Severity.Warning, "web", "operation", "start")
            .Has("MK-RESOURCE-DOWN", Severity.Critical, "web").Pass(60);

        Assert.Equal(["CRITICAL: a lost and NOT fenced; web DOWN"], _night.Subjects);
    }

    [Fact]
    public void Failover_SeenLateAndAfterAPassingProblem_HasItsOwnBeginningAndItsOutage()
    {
        _night.Has("MK-NO-FENCING", Severity.Warning, "a").Pass(3).HasNo("MK-NO-FENCING");
        _night.Status.Resources[0].Created = _night.Status.Time;
        var lost = _night.Pass(3).Status.Time;

        _night.Loses("a").Fences("a").HasNo("MK-NODE-OFFLINE").Boots["a"] = "2";

        var message = Assert.Single(_night.Pass(60).Letters).Notification;
        Assert.Equal((lost, "web back after 0.5 s"), (message.Began, message.Effect));
        Assert.DoesNotContain("no quorum saw it go", message.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Resource_IsDisabledWhileItIsDown_IsNotSaidToBeBack()
    {
        _night.Status.Resources[0].State = RunState.Stopped;
        _night.Has("MK-RESOURCE-DOWN", Severity.Critical, "web").Pass(60).Status.Resources[0].Disabled = true;

        Assert.Equal(
            [
                "CRITICAL: MK-RESOURCE-DOWN of web; web DOWN",
                "OVER: MK-RESOURCE-DOWN of web; web no longer meant to run",
            ],
            _night.HasNo("MK-RESOURCE-DOWN").Pass(60).Subjects);
    }

    [Fact]
    public void Alert_IsTheFirstToBeDeclared_HearsOnlyOfWhatIsOpen()
    {
        var mail = _night.Receivers[0];
        _night.Receivers.Clear();
        _night.Has("MK-CLOCK", Severity.Warning, "c").Pass(60).HasNo("MK-CLOCK").Pass(60)
            .Has("MK-NO-FENCING", Severity.Warning, "a").Pass(60).Receivers.Add(mail);

        var sent = Assert.Single(_night.Pass(60).Letters, letter => letter.Alerts.Count > 0);

        Assert.Equal("MK-NO-FENCING", sent.Notification.Code);
    }

    [Fact]
    public void Failover_NodeIsBackWithinSeconds_IsOneMessage() => Assert.Equal(
        ["CRITICAL, over already: a was fenced; web back after 1.5 s"],
        _night.Loses("a").Pass(1).Fences("a").Pass(2).HasNo("MK-NODE-OFFLINE").Pass(600).Subjects);

    [Fact]
    public void Node_IsLostAgainSoonAfterwards_IsReportedAgain()
    {
        for (var time = 0; time < 2; time++)
        {
            _night.Loses("a").Pass(1).Fences("a").Pass(20).HasNo("MK-NODE-OFFLINE").Pass(20);
        }

        Assert.Equal([Failover, FailoverOver, Failover, FailoverOver], _night.Subjects);
    }

    [Fact]
    public void Fencing_FailsForAnHour_IsOneMessage_AndOneWithTheWholeOutageWhenTheServiceIsBack()
    {
        _night.Loses("a");
        for (var minute = 0; minute < 60; minute++)
        {
            _night.Happens("FencingFailed", Severity.Critical, "a").Pass(60);
        }

        _night.Fences("a").Pass(60).HasNo("MK-NODE-OFFLINE").Pass(60);

        Assert.Collection(
            _night.Subjects,
            first => Assert.Equal("CRITICAL: a lost and NOT fenced; web DOWN", first),
            over => Assert.StartsWith(
                "OVER: a lost and NOT fenced; web back after 1h", over, StringComparison.Ordinal));
        Assert.Matches("(?s)Still open.*MK-NODE-OFFLINE", _night.Letters[1].Notification.Text);
    }

    [Fact]
    public void Recovery_DoesNotEnd_IsReportedAfterHalfAMinute()
    {
        _night.Status.Transition = new TransitionStatus();

        Assert.Empty(_night.Loses("a").Pass(29).Subjects);
        Assert.Single(_night.Pass(2).Subjects);
    }

    [Fact]
    public void Problem_OfACodeThatIsNewToTheDriver_IsReportedWithItsRemedy()
    {
        _night.Has("MK-ANYTHING", Severity.Warning, "office").Pass(60).HasNo("MK-ANYTHING").Pass(60);

        Assert.Equal(["WARNING: MK-ANYTHING of office", "OVER: MK-ANYTHING of office"], _night.Subjects);
        Assert.Contains("Fix office.", _night.Letters[0].Notification.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Problem_LastsForSeconds_OrIsOnlyInformation_IsNotReported()
    {
        _night.Has("MK-NODE-LEFT", Severity.Info, "c").Has("MK-RING-FAULT", Severity.Warning, "ring").Pass(8)
            .HasNo("MK-RING-FAULT").Pass(60);

        Assert.Empty(_night.Subjects);
        Assert.Empty(_night.State.Incidents);
    }

    [Fact]
    public void Problem_StaysForEver_HidesNoOtherAndIsNotStoredAgain()
    {
        var atRest = _night.Has("MK-NO-FENCING", Severity.Warning, "a").Pass(60).State.Clone();
        _night.Status.Revision++;
        Assert.Equal(atRest, _night.Pass(200).State);
        Assert.Equal(atRest.Incidents, _night.Pass(600).State.Incidents);

        _night.Loses("a").Pass(1).Fences("a").Pass(60).HasNo("MK-NODE-OFFLINE").Pass(60);

        Assert.Equal(["WARNING: MK-NO-FENCING of a", Failover, FailoverOver], _night.Subjects);
    }

    [Fact]
    public void Resource_FailsAgainAndAgain_IsOneMessageUntilItStaysDown()
    {
        for (var time = 0; time < 20; time++)
        {
            _night.HasNo("MK-RESOURCE-FAILURES").Has("MK-RESOURCE-FAILURES", Severity.Warning, "web")
                .Happens("MonitorFailed", Severity.Warning, "web").Pass(2).StartsWeb().Pass(58);
        }

        _night.Status.Resources[0].State = RunState.Stopped;
        _night.Happens("MonitorFailed", Severity.Warning, "web")
            .Has("MK-RESOURCE-DOWN", Severity.Critical, "web").Pass(60);

        Assert.Equal(
            [
                "WARNING: MK-RESOURCE-FAILURES of web; web back after 2.0 s",
                "CRITICAL: MK-RESOURCE-DOWN of web; web DOWN",
            ],
            _night.Subjects);
    }

    [Fact]
    public void Resource_FailsAgainADayLaterWithoutCleanup_IsReportedAgain()
    {
        _night.Has("MK-RESOURCE-FAILURES", Severity.Warning, "web").Happens("MonitorFailed", Severity.Warning, "web")
            .Pass(2).StartsWeb().Pass(60);
        _night.Status.Time += TimeSpan.FromDays(1).ToDuration();

        Assert.Equal(
            2, _night.Happens("MonitorFailed", Severity.Warning, "web").Pass(1).StartsWeb().Pass(60).Letters.Count);
    }

    [Fact]
    public void Warnings_Flap_AreFiveInTenMinutesAndHoldNothingCriticalUp()
    {
        for (var time = 0; time < 10; time++)
        {
            _night.Has("MK-RING-FAULT", Severity.Warning, "ring").Pass(20).HasNo("MK-RING-FAULT").Pass(20);
        }

        Assert.Equal(5, _night.Subjects.Count(subject => subject.StartsWith("WARNING", StringComparison.Ordinal)));

        Assert.Equal(Failover, _night.Loses("a").Pass(1).Fences("a").Pass(10).Subjects.Last());
    }

    [Fact]
    public void Alert_CriticalOnly_GetsBothMessagesOfACriticalIncidentAndNoneOfAWarning()
    {
        _night.Receivers.Add(new Receiver
        {
            Name = "pager",
            Spec = new AlertSpec { Webhook = new WebhookAlert(), CriticalOnly = true },
        });

        _night.Has("MK-CLOCK", Severity.Warning, "c").Pass(60).Loses("a").Pass(1).Fences("a").Pass(60)
            .HasNo("MK-NODE-OFFLINE").Pass(60);

        Assert.Equal([false, true, true], _night.Letters.Select(letter => letter.Alerts.Contains("pager")));
    }

    [Fact]
    public void Forecast_HasComeTrue_NothingIsOverBeforeTheServiceIsBack()
    {
        _night.Has("MK-DRILL", Severity.Warning, "a").Pass(60).HasNo("MK-DRILL").Loses("a").Pass(600);
        Assert.DoesNotContain(_night.Subjects, subject => subject.StartsWith("OVER", StringComparison.Ordinal));

        _night.Fences("a").Pass(60);

        Assert.Contains("OVER: MK-DRILL of a", _night.Subjects);
    }

    [Fact]
    public void Quorum_IsLostForAnElection_IsNotReported() =>
        Assert.Empty(_night.LosesQuorum().Pass(3).HasQuorum().Pass(60).Subjects);

    [Fact]
    public void Quorum_IsLostAsTheClusterIsShutDown_IsNotReported()
    {
        _night.Status.Nodes[1].MayPowerOff = true;

        Assert.Empty(_night.LosesQuorum("a", "c").Pass(600).Subjects);
    }

    [Fact]
    public void Quorum_IsLostAndComesBack_IsOneMessageAndOneWithTheOutageSinceTheStop()
    {
        _night.LosesQuorum("a", "c").Pass(60).Happens("QuorumLost", Severity.Critical, "b")
            .StopsWebForLostQuorum().Pass(20);
        Assert.Equal(["CRITICAL: MK-QUORUM-LOST of office"], _night.Subjects);

        _night.HasQuorum().Loses("a").Pass(1).Fences("a").Pass(600);

        Assert.Equal(
            ["CRITICAL: MK-QUORUM-LOST of office", "OVER: MK-QUORUM-LOST of office; web back after 21.0 s"],
            _night.Subjects);
        Assert.Empty(_night.Own.Incidents);
    }

    [Fact]
    public void Move_WhoseStartFails_CountsTheOutageFromTheStop()
    {
        _night.Status.Resources[0].State = RunState.Starting;
        _night.Happens("OperationStarted", Severity.Info, "web", "operation", "stop").Pass(45)
            .Happens("OperationFailed", Severity.Warning, "web", "operation", "start").Pass(9).StartsWeb().Pass(60);

        Assert.EndsWith("web back after 54.0 s", _night.Subjects.Last(), StringComparison.Ordinal);
    }

    [Fact]
    public void Stop_AfterALiveMigration_IsNoPartOfALaterOutage()
    {
        _night.Happens("OperationStarted", Severity.Info, "web", "operation", "stop").Pass(45)
            .Happens("MonitorFailed", Severity.Warning, "web").Pass(2).StartsWeb().Pass(60);

        Assert.EndsWith("web back after 2.0 s", _night.Subjects.Last(), StringComparison.Ordinal);
    }

    [Fact]
    public void Hosts_AllLoseTheirPowerAndComeBackTogether_IsReportedWithoutAGuessAtTheOutage()
    {
        foreach (var node in (string[])["a", "b", "c"])
        {
            _night.Boots[node] = "2";
        }

        Assert.Equal(
            ["CRITICAL, over already: a, b, c restarted; web back"], _night.Pass(1).StartsWeb().Pass(60).Subjects);
    }

    [Theory]
    [InlineData(23, 1)]
    [InlineData(25, 0)]
    public void Message_IsNotDelivered_WaitsForADay(int hours, int left)
    {
        _night.State.Outbox.Add(new Letter
        {
            Notification = new Notification { Time = _night.Status.Time - TimeSpan.FromHours(hours).ToDuration() },
        });

        Assert.Equal(left, _night.Pass(1).Letters.Count);
    }

    [Fact]
    public void Clock_IsSetBackADay_HoldsNoMessageUp()
    {
        _night.Has("MK-CLOCK", Severity.Warning, "c").Pass(1).Status.Time -= TimeSpan.FromDays(1).ToDuration();

        Assert.Single(_night.Pass(30).Subjects);
    }
}
