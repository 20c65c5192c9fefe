using Microkernel.V1;

namespace Microkernel.Cli.Tests.Commands.Contract;

/// <summary>
/// Exit 0 means that what was asked is so, or will be; what cannot happen is refused at once with the cause.
/// </summary>
public class RefusalTests
{
    [Theory]
    [InlineData("standby b", "move site b", "site cannot move to b now: b is in standby")]
    [InlineData("ban mail b", "move mail", "location cli-ban-mail-on-b rules out b")]
    [InlineData("create location mail a", "move mail b", "it would go back at once")]
    [InlineData(
        "create location db a --role promoted --score 900", "move db --to b --wait", "it would go back at once")]
    [InlineData("ban db b --role promoted", "move db b", "location cli-ban-db-on-b-promoted rules out b")]
    [InlineData("maintenance on", "move site b", "the cluster is in maintenance")]
    [InlineData("disable mail", "move mail b", "its target role is Stopped")]
    [InlineData("unmanage mail", "disable mail", "mail stays on a: no action is taken on it: it is not managed")]
    [InlineData("unmanage web", "disable ip", "web, which needs it, is unmanaged or blocked")]
    [InlineData("unmanage mail", "ban mail a", "it is not managed")]
    [InlineData("unmanage mail", "standby a", "it is not managed")]
    [InlineData("unmanage mail", "node down a --wait", "it is not managed")]
    [InlineData("maintenance on a", "cluster stop", "a is in maintenance")]
    [InlineData("disable mail; ban mail a b", "enable mail", "mail does not start: no node can run it")]
    [InlineData("disable site web", "enable web --wait", "the target role of group site is Stopped")]
    [InlineData("maintenance on", "disable mail --wait", "the cluster is in maintenance")]
    public async Task Command_ThatCannotHappen_IsRefusedWithTheCauseAndChangesNothing(
        string before, string command, string cause)
    {
        await using var cluster = await Office.AfterAsync(before);

        var run = await cluster.RunAsync(command);

        Assert.Contains(cause, run.Error, StringComparison.Ordinal);
        Assert.Equal((ExitCodes.Refused, ""), (run.ExitCode, run.Output));
        Assert.Empty(cluster.Changes);
    }

    [Fact]
    public async Task Move_Forced_WarnsAndHappensWhenTheObstacleIsGone()
    {
        await using var cluster = await Office.AfterAsync("standby b");

        var run = await cluster.RunAsync("move mail b --force");
        var request = Assert.IsType<MoveRequest>(Assert.Single(cluster.Changes));
        await cluster.PrepareAsync("unstandby b");

        Assert.Equal(
            (ExitCodes.Ok, "warning: not possible yet: mail cannot move to b now: b is in standby\n"),
            (run.ExitCode, run.Error));
        Assert.True(request.Force);
        Assert.Equal("b", cluster.PlacesOf("mail"));
    }

    [Theory]
    [InlineData(
        "standby b; disable site web", "enable web", "the target role of group site is Stopped", "enable site", "web",
        "a")]
    [InlineData("standby b; disable db db-ip", "enable db-ip", "it must be with db", "enable db", "db-ip", "a")]
    [InlineData("maintenance on", "disable mail", "the cluster is in maintenance", "maintenance off", "mail", "")]
    [InlineData(
        "standby b; disable mail; maintenance on a", "enable mail", "a is in maintenance", "maintenance off a", "mail",
        "a")]
    [InlineData("maintenance on", "ban mail a", "the cluster is in maintenance", "maintenance off", "mail", "b")]
    [InlineData(
        "ban mail a", "create location mail b --score=-INFINITY", "mail runs nowhere", "unban mail", "mail", "a")]
    public async Task Step_OfAScript_IsTakenWithAWarningAndTakesEffectWithTheNext(
        string before, string step, string warning, string next, string resource, string places)
    {
        await using var cluster = await Office.AfterAsync(before);

        var run = await cluster.RunAsync(step);
        await cluster.PrepareAsync(next);

        Assert.Matches($"^warning: .*{warning}", run.Error);
        Assert.Equal((ExitCodes.Ok, places), (run.ExitCode, cluster.PlacesOf(resource)));
    }

    [Fact]
    public async Task Standby_OfTheLastNodeThatMayRunAResource_SaysThatItStops()
    {
        await using var cluster = await Office.AfterAsync("ban mail b");

        var run = await cluster.RunAsync("standby a");

        Assert.Equal(ExitCodes.Ok, run.ExitCode);
        Assert.StartsWith("warning: mail runs nowhere: ", run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("standby a")]
    [InlineData("node down a")]
    public async Task Wait_AServiceIsTiedToTheDrainedNode_SucceedsAndNamesIt(string command)
    {
        await using var cluster = await Office.AfterAsync("ban mail b");

        var run = await cluster.RunAsync($"{command} --wait");

        Assert.Equal(ExitCodes.Ok, run.ExitCode);
        Assert.Contains("warning: mail runs nowhere: ", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Wait_AServiceThatRanRunsNowhere_Fails()
    {
        await using var cluster = await Office.AfterAsync("ban mail b");

        var run = await cluster.RunAsync("ban mail a --wait");

        Assert.Equal(ExitCodes.Failed, run.ExitCode);
        Assert.Contains("has ended, but mail runs nowhere: ", run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ban mail b", "disable mail")]
    [InlineData("ban mail b", "standby a --force")]
    [InlineData("ban mail b; ban mail a", "standby a")]
    [InlineData("standby b", "standby a")]
    [InlineData("ban mail b; set cluster shutdownLock=true", "node down a")]
    public async Task Wait_AServiceIsDownAsAskedOrAsBefore_Succeeds(string before, string command)
    {
        await using var cluster = await Office.AfterAsync(before);

        Assert.Equal(ExitCodes.Ok, (await cluster.RunAsync($"{command} --wait")).ExitCode);
    }

    [Theory]
    [InlineData("ban mail a --role promoted")]
    [InlineData("create location mail a --role promoted")]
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
        await using var cluster = await Office.AfterAsync("ban db b; ban db b --role promoted");

        var run = await cluster.RunAsync("unban db --role started");

        Assert.Equal("db may run on b again.\n", run.Output);
        Assert.Equal("warning: Location/cli-ban-db-on-b-promoted still keeps its promoted role off b\n", run.Error);
    }

    [Theory]
    [InlineData("restart mail", GetPlanRequest.CheckedOneofCase.CheckedRestart)]
    [InlineData("fence a --force", GetPlanRequest.CheckedOneofCase.CheckedFence)]
    [InlineData("node remove a", GetPlanRequest.CheckedOneofCase.CheckedRemoval)]
    public async Task DryRun_OfWhatTheClusterRefuses_IsRefused(string line, GetPlanRequest.CheckedOneofCase call)
    {
        await using var cluster = await Office.AfterAsync();
        cluster.Declared.Server.Answer<GetPlanRequest>(request => new GetPlanResponse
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
        cluster.Declared.Server.Answer<GetPlanRequest>(_ => new GetPlanResponse
        {
            Actions = { new PlannedAction { Operation = "probe", Resource = "mail", Node = "a" } },
            Notices = { new PlanNotice { Code = "no-node", Resource = "mail", Message = "mail runs nowhere" } },
        });

        Assert.Equal("", (await cluster.RunAsync("maintenance off")).Error);
    }
}
