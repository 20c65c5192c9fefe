using Microkernel.V1;

namespace Microkernel.Cli.Tests.Commands.Contract;

/// <summary>
/// <c>--wait</c> ends with 0 when it is so, and as soon as it is known to fail it names the obstacle.
/// </summary>
public class WaitTests
{
    [Theory]
    [InlineData("", "move site b --wait", "site runs on b.", "web", "b")]
    [InlineData("", "move mail --wait", "mail runs on b.", "mail", "b")]
    [InlineData("disable web", "move site b --wait", "site runs on b.", "ip", "b")]
    [InlineData("", "move db b --wait", "db is promoted on b.", "db-ip", "b")]
    [InlineData("", "move db --wait", "db is promoted on b.", "db", "a b*")]
    [InlineData("", "ban db --role promoted --wait", "Location/cli-ban-db-on-a-promoted created", "db", "a b*")]
    [InlineData("", "disable db db-ip --wait", "Resource/db-ip disabled", "db-ip", "")]
    [InlineData("standby b; disable db db-ip", "enable db db-ip --wait", "Resource/db-ip enabled", "db-ip", "a")]
    [InlineData("", "standby a --wait", "a is in standby, and nothing runs there.", "web", "b")]
    [InlineData("", "cluster stop --wait", "All resources have stopped", "db", "")]
    public async Task Wait_NothingInTheWay_EndsWhenItIsSo(
        string before, string command, string said, string resource, string places)
    {
        await using var cluster = await Office.AfterAsync(before);

        var run = await cluster.RunAsync(command);

        Assert.Equal((ExitCodes.Ok, "", places), (run.ExitCode, run.Error, cluster.PlacesOf(resource)));
        Assert.Contains(said, run.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "move mail b --wait", "mkctl cancel mail")]
    [InlineData("disable mail; ban mail a", "enable mail --wait", "mkctl disable mail")]
    [InlineData("ban mail a", "restart mail", "mkctl cancel mail")]
    public async Task Wait_TheStartFails_EndsWithWhatTheAgentSaid(string before, string command, string undo)
    {
        await using var cluster = await Office.AfterAsync(before);
        cluster.Failing.Add("start mail on b");

        var run = await cluster.RunAsync(command);

        Assert.Contains("  start of mail failed on b: no such file\n", run.Error, StringComparison.Ordinal);
        Assert.Contains($"To take the request back: {undo}", run.Error, StringComparison.Ordinal);
        Assert.Equal(ExitCodes.Failed, run.ExitCode);
    }

    [Fact]
    public async Task Standby_OfANodeThatAnArrayNeeds_IsTakenAndWaitsUntilItCanBeSpared()
    {
        await using var cluster = await Office.AfterAsync();
        cluster.NeededLooks = 10;

        var taken = await cluster.RunAsync("standby a");
        var waited = await cluster.RunAsync("standby a --wait");

        Assert.Equal((ExitCodes.Ok, ExitCodes.Ok, "b"), (taken.ExitCode, waited.ExitCode, cluster.PlacesOf("web")));
        Assert.Contains("a waits, because array cannot spare it", taken.Error, StringComparison.Ordinal);
    }

    /// <summary>It is what a host does when it shuts down.</summary>
    [Fact]
    public async Task NodeDown_ForcedBesideAnUnmanagedResource_HandsTheRestOverAndThenNamesIt()
    {
        await using var cluster = await Office.AfterAsync("unmanage mail");

        var run = await cluster.RunAsync("node down a --wait --force");

        Assert.Contains(
            "  mail stays on a: no action is taken on it: it is not managed\n", run.Error, StringComparison.Ordinal);
        Assert.Equal((ExitCodes.Failed, "b", "b*"), (run.ExitCode, cluster.PlacesOf("web"), cluster.PlacesOf("db")));
    }

    [Theory]
    [InlineData("move mail b --wait")]
    [InlineData("restart mail")]
    public async Task Wait_AnotherOperatorCancels_Fails(string command)
    {
        await using var cluster = await Office.AfterAsync();
        cluster.Declared.Server.Answer<MoveRequest>(_ => new MoveResponse())
            .Answer<RestartRequest>(_ => new RestartResponse());

        var run = await cluster.RunAsync(command);

        Assert.Contains("the request was cancelled", run.Error, StringComparison.Ordinal);
        Assert.Equal(ExitCodes.Failed, run.ExitCode);
    }

    [Fact]
    public async Task Restart_IsOneRequest_AndStartsItWhereItRan()
    {
        await using var cluster = await Office.AfterAsync();

        var run = await cluster.RunAsync("restart ip");

        Assert.Equal((ExitCodes.Ok, "ip restarted on a.\n"), (run.ExitCode, run.Output));
        Assert.Equal(["stop web on a", "stop ip on a", "start ip on a", "start web on a"], cluster.Done);
        Assert.Equal(new RestartRequest { Resources = { "ip" } }, Assert.Single(cluster.Changes));
    }

    [Theory]
    [InlineData(
        PendingKind.Disable, "mkctl enable mail", ExitCodes.Refused, "next: To undo it: mkctl enable mail")]
    [InlineData(PendingKind.Cleanup, "", ExitCodes.Ok, "Nothing is pending for mail.")]
    public async Task Cancel_OfWhatADeclarationAsksFor_NamesTheCommandThatTakesItBack(
        PendingKind kind, string undo, int exitCode, string said)
    {
        await using var cluster = await Office.AfterAsync();
        cluster.Declared.Server.Answer<CancelRequest>(_ => new CancelResponse())
            .Answer<GetStatusRequest>(_ => new GetStatusResponse
            {
                Pending =
                { new PendingRequest { Kind = kind, About = new ObjectReference { Name = "mail" }, Undo = undo } },
            });

        var run = await cluster.RunAsync("cancel mail");

        Assert.Contains(said, run.Output + run.Error, StringComparison.Ordinal);
        Assert.Equal(exitCode, run.ExitCode);
    }
}
