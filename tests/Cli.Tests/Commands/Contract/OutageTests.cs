using Microkernel.Cli.Tests.Cluster;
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
        await using var cluster = await Office.AfterAsync("create location site n2 --score=-INFINITY; disable mail");
        cluster.Hosts.Failing.UnionWith(["start mail@n1", "start mail@n2"]);
        await cluster.PrepareAsync("enable mail");

        Assert.Equal(ExitCodes.Ok, (await cluster.RunAsync("standby n1 --wait")).ExitCode);
    }

    [Fact]
    public async Task Fence_OfTheOnlyHostOfAPinnedService_IsNoDrainAndNeedsForce()
    {
        await using var cluster = await Office.AfterAsync("ban mail n1");

        var run = await cluster.RunAsync("fence n2 --yes");

        Assert.Equal((ExitCodes.Refused, "n2"), (run.ExitCode, cluster.Hosts.PlacesOf("mail")));
        Assert.Contains("mail would be stopped", run.Error, StringComparison.Ordinal);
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
    public async Task Edit_ThatItsAgentRejects_NamesTheOtherRisksOfTheManifestToo()
    {
        await using var cluster = await Office.AfterAsync("ban site n2");
        var manifests = new Surroundings
        {
            Input = """
                { kind: Resource, metadata: { name: mail }, spec: { agent: 'model:plain', parameters: { installed-on: x } } }
                ---
                { kind: Location, metadata: { name: away }, spec: { resource: site, node: n1, score: -INFINITY } }
                """,
        };
        string[] apply = ["apply", "-f", "-", "--server", cluster.Server.Address];

        var refused = await CommandRun.StartAsync(manifests, apply);
        var forced = await CommandRun.StartAsync(manifests, [.. apply, "--force"]);

        Assert.Matches("(?s)mail.*not installed.*--force would also accept that ip", refused.Error);
        Assert.Matches("(?s)forced: ip.*forced: mail would be stopped", forced.Error);
        Assert.Equal((ExitCodes.Refused, ExitCodes.Ok), (refused.ExitCode, forced.ExitCode));
    }

    [Fact]
    public async Task Ban_ThatEndsForAHostWhereTheAgentsCheckFails_NeedsForce()
    {
        await using var cluster = await Office.AfterAsync();
        cluster.Hosts.Declare("Resource app = parameters: { installed-on: n2 }; "
            + "Location away = resource: app, node: n1, score: -INFINITY; "
            + "Location home = resource: app, node: n1, score: INFINITY");

        var run = await cluster.RunAsync("delete location/away");

        Assert.Equal((ExitCodes.Refused, "n2"), (run.ExitCode, cluster.Hosts.PlacesOf("app")));
        Assert.Contains("not installed", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Maintenance_ThatEndsAfterAnEditWhichItsAgentRejects_NeedsForce()
    {
        await using var cluster = await Office.AfterAsync("maintenance on");
        cluster.Hosts.Declare("Resource mail = parameters: { installed-on: nowhere }");

        var run = await cluster.RunAsync("maintenance off");

        Assert.Equal((ExitCodes.Refused, "n1"), (run.ExitCode, cluster.Hosts.PlacesOf("mail")));
        Assert.Contains("not installed", run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("standby n1", "unstandby n1")]
    [InlineData("node down n1", "node up n1")]
    [InlineData("cluster stop", "cluster start")]
    public async Task Wait_ForAHostWhosePinnedServiceFailsToReturn_SaysSo(string drain, string command)
    {
        await using var cluster = await Office.AfterAsync($"create location mail n2 --score=-INFINITY; {drain} --wait");
        cluster.Hosts.Failing.Add("start mail@n1");

        var run = await cluster.RunAsync($"{command} --wait");

        Assert.Contains("mail did not come back", run.Error, StringComparison.Ordinal);
        Assert.Equal(ExitCodes.Failed, run.ExitCode);
    }

    [Theory]
    [InlineData("disable mail")]
    [InlineData("standby n1")]
    [InlineData("move mail n2")]
    public async Task DryRun_WithoutAQuorum_FailsLikeTheCommand(string command)
    {
        await using var cluster = await Office.AfterAsync();
        cluster.Hosts.LoseQuorum();

        Assert.Equal(ExitCodes.Unreachable, (await cluster.RunAsync($"{command} --dry-run")).ExitCode);
    }

    [Theory]
    [InlineData("", "disable ip", "this would also stop web on n1")]
    [InlineData("ban mail n2", "standby n1", "cli-ban-mail-on-n2")]
    [InlineData("ban mail n2", "node down n1", "mail would be stopped on n1")]
    [InlineData("set cluster shutdownLock=true", "node down n1", "would be stopped on n1")]
    [InlineData("unmanage ip", "fence n1 --yes", "ip is needed")]
    public async Task Command_ThatStopsAServiceItDoesNotName_NeedsForce(string before, string command, string said)
    {
        await using var cluster = await Office.AfterAsync(before);

        var refused = await cluster.RunAsync(command);

        Assert.Equal((ExitCodes.Refused, "n1"), (refused.ExitCode, cluster.Hosts.PlacesOf("web")));
        Assert.Contains(said, refused.Error, StringComparison.Ordinal);
        Assert.Equal(ExitCodes.Ok, (await cluster.RunAsync($"{command} --force --dry-run")).ExitCode);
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
}
