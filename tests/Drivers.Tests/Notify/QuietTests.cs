using Google.Protobuf.WellKnownTypes;
using Microkernel.V1;

namespace Microkernel.Notify.Tests;

/// <summary>Planned work, silences and acknowledgements.</summary>
public sealed class QuietTests
{
    private const string Clock = "WARNING: MK-CLOCK of a", ClockOver = "OVER: MK-CLOCK of a";

    private readonly Night _night = new();

    private IEnumerable<string> Sent => _night.Subjects.Where((_, index) => _night.Letters[index].Alerts.Count > 0);

    [Fact]
    public void Standby_WithTheWarningsThatItsPreviewNamed_SendsNothing()
    {
        _night.Status.Nodes[0].Standby = true;
        _night.Has("MK-DRILL", Severity.Warning, "b").Has("MK-RESOURCE-DEGRADED", Severity.Warning, "web").Pass(1800);

        _night.Status.Nodes[0].Standby = false;
        _night.Pass(40).HasNo("MK-DRILL").HasNo("MK-RESOURCE-DEGRADED").Pass(600);

        Assert.Empty(Sent);
    }

    [Fact]
    public void Standby_DoesNotExplainACopyThatFailsLater()
    {
        _night.Status.Nodes[0].Standby = true;

        _night.Pass(600).Has("MK-DRBD-DISCONNECTED", Severity.Warning, "web").Pass(30);

        Assert.Single(Sent);
    }

    [Fact]
    public void Maintenance_ThatIsForgotten_IsReportedAfterAnHour()
    {
        _night.Status.Maintenance = true;

        Assert.Empty(_night.Has("MK-MAINTENANCE", Severity.Warning, "office").Pass(3500).Subjects);
        Assert.Equal(["WARNING: MK-MAINTENANCE of office"], _night.Pass(200).Subjects);
    }

    [Theory]
    [InlineData("MK-ARRAY-DEGRADED", Severity.Warning)]
    [InlineData("MK-RESOURCE-DEGRADED", Severity.Critical)]
    public void Standby_HoldsNoOtherProblemBack(string code, Severity severity)
    {
        _night.Status.Nodes[0].Standby = true;

        Assert.Single(_night.Has(code, severity, "web").Pass(30).Subjects);
    }

    [Theory]
    [InlineData(45, 0)]
    [InlineData(400, 2)]
    public void Switchover_IsReportedOnlyIfTheReplicaStaysBehind(int seconds, int messages)
    {
        _night.Happens("OperationStarted", Severity.Info, "web", "operation", "stop").Pass(3).StartsWeb();

        _night.Has("MK-DRILL", Severity.Warning, "web").Pass(seconds).HasNo("MK-DRILL").Pass(60);

        Assert.Equal(messages, Sent.Count());
    }

    [Theory]
    [InlineData(120, 0)]
    [InlineData(400, 2)]
    public void Replica_ThatRecoversAfterAPowerCut_IsReportedOnlyIfThatTakesLong(int seconds, int messages)
    {
        var before = _night.Loses("a").Pass(1).Fences("a").Pass(30).HasNo("MK-NODE-OFFLINE").Pass(40).Letters.Count;

        _night.Has("MK-PATRONI-MEMBER", Severity.Warning, "web").Pass(seconds).HasNo("MK-PATRONI-MEMBER").Pass(60);

        Assert.Equal(messages, _night.Letters.Count - before);
    }

    [Fact]
    public void PowerCut_NamesTheServiceAndNotItsJob()
    {
        _night.Status.Resources.Add(
            new ResourceStatus { Name = "job", Agent = "schedule:job", State = RunState.Started });

        _night.Loses("a").Pass(1).Fences("a").Happens("OperationSucceeded", Severity.Info, "job", "operation", "start");

        Assert.Equal("web", Assert.Single(_night.Pass(30).Letters[0].Notification.Outages).Resource);
    }

    [Fact]
    public void Problem_ThatComesAndGoesInASilence_IsRecordedAndNotSent()
    {
        Silence(name: "a").Has("MK-CLOCK", Severity.Warning, "a").Pass(60).HasNo("MK-CLOCK").Pass(900);

        Assert.Equal([Clock, ClockOver], _night.Subjects);
        Assert.Empty(Sent);
        Assert.Empty(_night.State.Silences);
    }

    [Fact]
    public void Problem_ThatOutlastsItsSilence_IsSentThen()
    {
        Silence("MK-CLOCK").Has("MK-CLOCK", Severity.Warning, "a").Pass(590);
        Assert.Empty(Sent);

        _night.Pass(20).HasNo("MK-CLOCK").Pass(60);

        Assert.Equal([Clock, ClockOver], Sent);
    }

    [Fact]
    public void Warning_ThatOutlastsItsSilenceAndTheOutageBesideIt_IsSent()
    {
        Silence().Has("MK-CLOCK", Severity.Warning, "a").Has("MK-RESOURCE-DOWN", Severity.Critical, "web").Pass(120);

        _night.HasNo("MK-RESOURCE-DOWN").Pass(600);

        Assert.Equal([Clock], Sent);
    }

    [Fact]
    public void Host_FoundOffAfterAFencingThatWasWithdrawn_IsNotSaidToHaveLostPower()
    {
        _night.Happens("FencingStarted", Severity.Warning, "a", message: "its core is missing").Pass(3);

        _night.Loses("a").Pass(1).Fences("a", foundOff: true).Pass(30);

        Assert.StartsWith("CRITICAL: a was fenced", Assert.Single(Sent), StringComparison.Ordinal);
    }

    [Fact]
    public void AllClear_OfWhatWasSentBeforeTheSilence_IsSent()
    {
        _night.Has("MK-CLOCK", Severity.Warning, "a").Pass(60);

        Silence().HasNo("MK-CLOCK").Pass(60);

        Assert.Equal([Clock, ClockOver], Sent);
    }

    [Fact]
    public void Silence_OfAGroup_CoversTheCrashOfAMemberAndNothingElse()
    {
        _night.Status.Resources[0].Group = "shop";

        Silence(name: "shop").Happens("MonitorFailed", Severity.Warning, "web").Pass(1).StartsWeb().Pass(60)
            .Has("MK-CLOCK", Severity.Warning, "a").Pass(60);

        Assert.Equal([Clock], Sent);
    }

    [Fact]
    public void Silence_OfAHost_DoesNotCoverAServiceThatStaysDown()
    {
        Silence(name: "a").Loses("a").Pass(90);

        Assert.EndsWith("web DOWN", Assert.Single(Sent), StringComparison.Ordinal);
    }

    [Fact]
    public void Acknowledgement_CoversRepetitionsButNothingWorse_AndEndsWithItsProblem()
    {
        _night.Has("MK-RESOURCE-FAILURES", Severity.Warning, "web").Pass(3600);
        _night.State.Silences.Add(
            new Silence { Code = "MK-RESOURCE-FAILURES", Object = "web", Severity = Severity.Warning });

        _night.Happens("MonitorFailed", Severity.Warning, "web").Pass(1).StartsWeb().Pass(60);
        Assert.Single(Sent);
        _night.Has("MK-RESOURCE-DOWN", Severity.Critical, "web").Pass(60);
        Assert.StartsWith("CRITICAL", Sent.Last(), StringComparison.Ordinal);

        Assert.Empty(_night.HasNo("MK-RESOURCE-FAILURES").Pass(1).State.Silences);
    }

    private Night Silence(string code = "", string name = "")
    {
        var until = _night.Status.Time + TimeSpan.FromMinutes(10).ToDuration();
        _night.State.Silences.Add(
            new Silence { Code = code, Object = name, Until = until, Severity = Severity.Critical });
        return _night;
    }
}
