using Microkernel.V1;

namespace Microkernel.Cli.Tests.Commands.Contract;

/// <summary>A command answers for the services that it touches, and for no others.</summary>
public class OutageTests
{
    [Theory]
    [InlineData("standby n1", "start web@n2", "web did not come back: its start failed on n2: no such file")]
    [InlineData("node down n1", "start mail@n2", "mail did not come back")]
    [InlineData("standby n1", "promote db@n2", "db is down: no instance is promoted")]
    [InlineData("ban site n1", "start web@n2", "web did not come back")]
    [InlineData("move site n2", "start web@n2", "start of web failed on n2: no such file")]
    public async Task Wait_AServiceThatItMovesFails_SaysSo(string command, string failing, string said)
    {
        await using var cluster = await Office.AfterAsync();
        cluster.Hosts.Failing.Add(failing);

        var run = await cluster.RunAsync($"{command} --wait");

        Assert.True(run.ExitCode == ExitCodes.Failed && run.Error.Contains(said, StringComparison.Ordinal), $"{run}");
    }

    [Fact]
    public async Task Drain_OfAPinnedServiceBesideAnUnrelatedFailedStart_Succeeds()
    {
        await using var cluster = await Office.AfterAsync("ban site n2; disable mail");
        cluster.Hosts.Failing.UnionWith(["start mail@n1", "start mail@n2"]);
        await cluster.PrepareAsync("enable mail");

        Assert.Equal(ExitCodes.Ok, (await cluster.RunAsync("standby n1 --wait")).ExitCode);
    }

    [Fact]
    public async Task Wait_BesideAnUnrelatedSlowStart_EndsFirst()
    {
        await using var cluster = await Office.AfterAsync("disable mail");
        cluster.Hosts.Slow("mail", seconds: 15);
        await cluster.RunAsync("enable mail");

        var run = await cluster.RunAsync("move site n2 --wait");

        Assert.Equal((ExitCodes.Ok, ""), (run.ExitCode, cluster.Hosts.PlacesOf("mail")));
    }

    [Fact]
    public async Task Refusal_ForAnObstacle_AlsoNamesTheRiskThatForceWouldAccept()
    {
        await using var cluster = await Office.AfterAsync("unmanage mail; standby n2");

        Assert.Matches("(?s)mail stays on n1.*web would be stopped", (await cluster.RunAsync("standby n1")).Error);
    }

    [Fact]
    public async Task Disable_OfWhatAnotherNeeds_SaysWhatElseStops()
    {
        await using var cluster = await Office.AfterAsync();

        Assert.Matches("^warning: this also stops web on n1", (await cluster.RunAsync("disable ip")).Error);
    }

    [Fact]
    public async Task HarmlessCommands_WithOneHostOff_AreAccepted()
    {
        await using var cluster = await Office.AfterAsync();
        cluster.Hosts.LoseSecondHost();

        await cluster.PrepareAsync(
            "restart site; disable mail --wait; enable mail --wait; ban mail n2 --wait; unban mail; standby n2 --wait;"
            + "unstandby n2 --wait; set mail spec.priority=5; unmanage web --wait; manage web --wait; restart db");

        Assert.Equal(("n1", "n1*"), (cluster.Hosts.PlacesOf("mail"), cluster.Hosts.PlacesOf("db")));
    }

    [Fact]
    public async Task Status_AfterTheLossOfAHost_HasOneNextStep()
    {
        await using var cluster = await Office.AfterAsync("ban site n1");
        cluster.Hosts.LoseSecondHost();

        var status = (await cluster.RunAsync("status")).Output;

        Assert.Matches("(?s)CRITICAL MK-NODE-OFFLINE.*As a result:.*MK-RESOURCE-DOWN.*MK-RESOURCE-DEGRADED", status);
        Assert.True(status.Split("next:").Length == 2, status);
    }

    [Theory]
    [InlineData("disable mail", "enable mail")]
    [InlineData("", "move mail n2")]
    [InlineData("", "node down n1")]
    public async Task Health_DuringARequestedStart_IsNeverCritical(string before, string command)
    {
        await using var cluster = await Office.AfterAsync(before);
        cluster.Hosts.Slow("mail", seconds: 15);
        await cluster.RunAsync(command);

        var seen = Enumerable.Range(0, 80).Select(_ => (GetStatusResponse)cluster.Hosts.Call(new GetStatusRequest()));

        var worst = seen.MaxBy(status => status.Health.Severity)!;
        Assert.True(worst.Health.Severity == Severity.Warning, $"{worst.Problems}");
    }

    [Fact]
    public async Task Wait_AgainstAnEarlierCore_PollsTheStatusAndSaysSo()
    {
        await using var cluster = await Office.AfterAsync();
        cluster.Server.Answer<WaitRequest>(_ => cluster.Hosts.Call(new WaitRequest()));

        var run = await cluster.RunAsync("move mail n2 --wait");

        Assert.Equal((ExitCodes.Ok, "n2"), (run.ExitCode, cluster.Hosts.PlacesOf("mail")));
        Assert.Contains("earlier version", run.Error, StringComparison.Ordinal);
    }
}
