using Microkernel.V1;

namespace Microkernel.Cli.Tests.Commands.Contract;

/// <summary>
/// Exit 0 means that what was asked is so, or will be; what cannot happen is refused at once with the cause.
/// </summary>
public class RefusalTests
{
    [Theory]
    [InlineData("standby n2", "move site n2", "site cannot move to n2 now: n2 is in standby")]
    [InlineData("ban mail n2", "move mail", "location cli-ban-mail-on-n2 rules out n2")]
    [InlineData("create location mail n1", "move mail n2", "it would go back at once")]
    [InlineData(
        "create location db n1 --role promoted --score 900", "move db --to n2 --wait", "it would go back at once")]
    [InlineData("ban db n2 --role promoted", "move db n2", "location cli-ban-db-on-n2-promoted rules out n2")]
    [InlineData("maintenance on", "move site n2", "the cluster is in maintenance")]
    [InlineData("disable mail", "move mail n2", "its target role is Stopped")]
    [InlineData("unmanage mail", "disable mail", "mail stays on n1: no action is taken on it: it is not managed")]
    [InlineData("unmanage web", "disable ip", "web, which needs it, is unmanaged or blocked")]
    [InlineData("unmanage mail", "ban mail n1", "it is not managed")]
    [InlineData("unmanage mail", "standby n1", "it is not managed")]
    [InlineData("unmanage mail", "node down n1 --wait", "it is not managed")]
    [InlineData("maintenance on node/n1", "cluster stop", "n1 is in maintenance")]
    [InlineData("disable mail; ban mail n1 n2", "enable mail", "mail does not start: no node can run it")]
    [InlineData("disable site web", "enable web --wait", "the target role of group site is Stopped")]
    [InlineData("maintenance on", "disable mail --wait", "the cluster is in maintenance")]
    public async Task Command_ThatCannotHappen_IsRefusedWithTheCauseAndChangesNothing(
        string before, string command, string cause)
    {
        await using var cluster = await Office.AfterAsync(before);

        var run = await cluster.RunAsync(command);
        var preview = command == "cluster stop" ? run : await cluster.RunAsync($"{command} --dry-run");

        Assert.Equal(run.ExitCode, preview.ExitCode);
        Assert.Contains(cause, preview.Output + preview.Error, StringComparison.Ordinal);
        Assert.Contains(cause, run.Error, StringComparison.Ordinal);
        Assert.Equal((ExitCodes.Refused, ""), (run.ExitCode, run.Output));
        Assert.Empty(cluster.Changes);
    }

    [Fact]
    public async Task Move_Forced_WarnsAndHappensWhenTheObstacleIsGone()
    {
        await using var cluster = await Office.AfterAsync("standby n2");

        var run = await cluster.RunAsync("move mail n2 --force");
        var request = Assert.IsType<MoveRequest>(Assert.Single(cluster.Changes));
        await cluster.PrepareAsync("unstandby n2");

        Assert.Equal(
            (ExitCodes.Ok, "warning: not possible yet: mail cannot move to n2 now: n2 is in standby\n"),
            (run.ExitCode, run.Error));
        Assert.True(request.Force);
        Assert.Equal("n2", cluster.Hosts.PlacesOf("mail"));
    }

    [Theory]
    [InlineData(
        "standby n2; disable site web", "enable web", "the target role of group site is Stopped", "enable site", "web",
        "n1")]
    [InlineData("standby n2; disable db db-ip", "enable db-ip", "it must be with db", "enable db", "db-ip", "n1")]
    [InlineData("maintenance on", "disable mail", "the cluster is in maintenance", "maintenance off", "mail", "")]
    [InlineData(
        "standby n2; disable mail; maintenance on node/n1", "enable mail", "n1 is in maintenance",
        "maintenance off node/n1", "mail", "n1")]
    [InlineData("maintenance on", "ban mail n1", "the cluster is in maintenance", "maintenance off", "mail", "n2")]
    [InlineData(
        "ban mail n1", "create location mail n2 --score=-INFINITY --force", "mail runs nowhere",
        "unban mail", "mail", "n1")]
    public async Task Step_OfAScript_IsTakenWithAWarningAndTakesEffectWithTheNext(
        string before, string step, string warning, string next, string resource, string places)
    {
        await using var cluster = await Office.AfterAsync(before);

        var run = await cluster.RunAsync(step);
        await cluster.PrepareAsync(next);

        Assert.Matches($"(?m)^warning: .*{warning}", run.Error);
        Assert.Equal((ExitCodes.Ok, places), (run.ExitCode, cluster.Hosts.PlacesOf(resource)));
    }

    [Fact]
    public async Task Standby_OfTheLastNodeThatMayRunAResource_SaysThatItStops()
    {
        await using var cluster = await Office.AfterAsync("create location mail n2 --score=-INFINITY");

        var run = await cluster.RunAsync("standby n1");

        Assert.Equal(ExitCodes.Ok, run.ExitCode);
        Assert.StartsWith("warning: mail would be stopped on n1", run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("standby n1")]
    [InlineData("node down n1")]
    public async Task Wait_AServiceIsTiedToTheDrainedNode_SucceedsAndNamesIt(string command)
    {
        await using var cluster = await Office.AfterAsync("create location mail n2 --score=-INFINITY");

        var run = await cluster.RunAsync($"{command} --wait");

        Assert.Equal(ExitCodes.Ok, run.ExitCode);
        Assert.Contains("warning: mail would be stopped on n1", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Ban_FromTheLastNode_IsRefused()
    {
        await using var cluster = await Office.AfterAsync("ban mail n2");

        var run = await cluster.RunAsync("ban mail n1 --wait");

        Assert.Equal(ExitCodes.Refused, run.ExitCode);
        Assert.Contains("mail would be stopped on n1", run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ban mail n2", "disable mail")]
    [InlineData("ban mail n2", "standby n1 --force")]
    [InlineData("ban mail n2; ban mail n1 --force", "standby n1")]
    [InlineData("standby n2", "standby n1 --force")]
    [InlineData("ban mail n2; set cluster shutdownLock=true", "node down n1 --force")]
    public async Task Wait_AServiceIsDownAsAskedOrAsBefore_Succeeds(string before, string command)
    {
        await using var cluster = await Office.AfterAsync(before);

        Assert.Equal(ExitCodes.Ok, (await cluster.RunAsync($"{command} --wait")).ExitCode);
    }

    [Theory]
    [InlineData("ban mail n1 --role promoted")]
    [InlineData("create location mail n1 --role promoted")]
    public async Task Role_ThatTheResourceDoesNotHave_IsRefused(string command)
    {
        await using var cluster = await Office.AfterAsync();

        var run = await cluster.RunAsync(command);

        Assert.Equal(ExitCodes.Refused, run.ExitCode);
        Assert.Contains("mail is not a promotable clone", run.Error, StringComparison.Ordinal);
        Assert.Empty(cluster.Changes);
    }

    [Fact]
    public async Task Unban_OfOneRole_LeavesTheOtherBanAndSaysSo()
    {
        await using var cluster = await Office.AfterAsync("ban db n2; ban db n2 --role promoted");

        var run = await cluster.RunAsync("unban db --role started");

        Assert.Equal("db may run on n2 again.\n", run.Output);
        Assert.Equal("warning: Location/cli-ban-db-on-n2-promoted still keeps its promoted role off n2\n", run.Error);
    }

    [Theory]
    [InlineData("restart mail", GetPlanRequest.CheckedOneofCase.CheckedRestart)]
    [InlineData("fence n1 --force", GetPlanRequest.CheckedOneofCase.CheckedFence)]
    [InlineData("node remove n1", GetPlanRequest.CheckedOneofCase.CheckedRemoval)]
    public async Task DryRun_OfWhatTheClusterRefuses_IsRefused(string line, GetPlanRequest.CheckedOneofCase call)
    {
        await using var cluster = await Office.AfterAsync();
        cluster.Server.Answer<GetPlanRequest>(request => new GetPlanResponse
        {
            Notices = { new PlanNotice { Code = request.CheckedCase == call ? "refused" : "" } },
        });

        Assert.Equal(ExitCodes.Refused, (await cluster.RunAsync($"{line} --dry-run")).ExitCode);
        Assert.Empty(cluster.Changes);
    }

    [Fact]
    public async Task MaintenanceOff_WhileWhatRunsIsProbedAgain_DoesNotSayThatItRunsNowhere()
    {
        await using var cluster = await Office.AfterAsync("maintenance on");

        Assert.Equal("", (await cluster.RunAsync("maintenance off")).Error);
    }
}
