using Microkernel.V1;

namespace Microkernel.Notify.Tests;

public sealed class SuccessiveLossTests
{
    private readonly Night _night = new();

    private List<Notification> LastMessages => [.. _night.Letters.Select(letter => letter.Notification)
        .GroupBy(message => message.Incident).Select(all => all.Last()).OrderBy(message => message.Began)];

    [Fact]
    public void Quorum_IsLostJustAfterAFailover_EachHasItsOwnIncidentTimeAndOutage()
    {
        var first = _night.Status.Time;
        _night.Loses("a").Pass(2).Fences("a").Pass(4).LosesQuorum("a", "c").Pass(60)
            .Happens("QuorumLost", Severity.Critical, "b")
            .Happens("OperationStarted", Severity.Info, "web", "operation", "stop", "stop web: no quorum").Pass(20);

        _night.HasQuorum().StartsWeb().Pass(600);

        Assert.Equal(
            ["NodeLost: web back after 2.5 s", "MK-QUORUM-LOST: web back after 20.0 s"],
            LastMessages.Select(message => $"{message.Code}: {message.Effect}"));
        Assert.Equal(first, LastMessages[0].Began);
    }

    [Fact]
    public void Quorum_IsLostBeforeTheEventsOfAFailoverAreRead_ItsOutageStillBeginsWithTheFirstLoss()
    {
        var first = _night.Status.Time;
        _night.Loses("a");
        _night.Status.Time += new Google.Protobuf.WellKnownTypes.Duration { Seconds = 2 };
        _night.Fences("a");
        _night.Status.Time += new Google.Protobuf.WellKnownTypes.Duration { Seconds = 7 };

        _night.LosesQuorum("a", "c").Pass(60).HasQuorum().Pass(600);

        Assert.Equal((first, "web back after 2.5 s"), (LastMessages[0].Began, LastMessages[0].Effect));
    }

    [Fact]
    public void Node_IsLostAfterItsGracePeriod_TheOutageBeginsWithItsSilence()
    {
        _night.Happens("NodeSilent", Severity.Warning, "a", "silence_ms", "500").Pass(3);

        _night.Loses("a").Pass(2).Fences("a").Pass(60);

        Assert.Equal("web back after 5.5 s", Assert.Single(LastMessages).Effect);
    }

    [Fact]
    public void Node_IsLostAfterOneThatRanNothing_TheOutageBeginsWithItsOwnLoss()
    {
        _night.Happens("NodeLost", Severity.Critical, "a").Happens("FencingSucceeded", Severity.Warning, "a").Pass(4);

        _night.Loses("c").Pass(2).Fences("c").Pass(60);

        Assert.Equal("web back after 2.5 s", Assert.Single(LastMessages).Effect);
    }
}
