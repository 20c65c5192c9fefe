using Microkernel.V1;

namespace Microkernel.Cli.Tests.Commands.Contract;

/// <summary>
/// <c>--wait</c> ends with 0 when it is so, and as soon as it is known to fail it names the obstacle.
/// </summary>
public class WaitTests
{
    [Theory]
    [InlineData("", "move site n2 --wait", "site runs on n2.", "web", "n2")]
    [InlineData("", "move mail --wait", "mail runs on n2.", "mail", "n2")]
    [InlineData("disable web", "move site n2 --wait", "site runs on n2.", "ip", "n2")]
    [InlineData("", "move db n2 --wait", "db is promoted on n2.", "db-ip", "n2")]
    [InlineData("", "move db --wait", "db is promoted on n2.", "db", "n1 n2*")]
    [InlineData("", "ban db --role promoted --wait", "Location/cli-ban-db-on-n1-promoted created", "db", "n1 n2*")]
    [InlineData("", "disable db db-ip --wait", "Resource/db-ip disabled", "db-ip", "")]
    [InlineData("standby n2; disable db db-ip", "enable db db-ip --wait", "Resource/db-ip enabled", "db-ip", "n1")]
    [InlineData("", "standby n1 --wait", "n1 is in standby, and nothing runs there.", "web", "n2")]
    [InlineData("", "create location mail n2 --wait", "created", "mail", "n2")]
    [InlineData("", "create clone mail --wait", "Resource/mail", "mail", "n1 n2")]
    [InlineData("", "delete resource/mail --wait", "deleted", "mail", "")]
    [InlineData("", "cluster stop --wait", "All resources have stopped", "db", "")]
    public async Task Wait_NothingInTheWay_EndsWhenItIsSo(
        string before, string command, string said, string resource, string places)
    {
        await using var cluster = await Office.AfterAsync(before);

        var run = await cluster.RunAsync(command);

        Assert.Equal((ExitCodes.Ok, "", places), (run.ExitCode, run.Error, cluster.Hosts.PlacesOf(resource)));
        Assert.Contains(said, run.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "move mail n2 --wait", "mkctl cancel mail")]
    [InlineData("disable mail; ban mail n1", "enable mail --wait", "mkctl disable mail")]
    [InlineData("ban mail n1", "restart mail", "mkctl cancel mail")]
    public async Task Wait_TheStartFails_EndsWithWhatTheAgentSaid(string before, string command, string undo)
    {
        await using var cluster = await Office.AfterAsync(before);
        cluster.Hosts.Failing.Add("start mail@n2");

        var run = await cluster.RunAsync(command);

        Assert.Contains("  start of mail failed on n2: no such file\n", run.Error, StringComparison.Ordinal);
        Assert.Contains($"To take the request back: {undo}", run.Error, StringComparison.Ordinal);
        Assert.Equal(ExitCodes.Failed, run.ExitCode);
    }

    /// <summary>It is what a host does when it shuts down.</summary>
    [Fact]
    public async Task NodeDown_ForcedBesideAnUnmanagedResource_HandsTheRestOverAndThenNamesIt()
    {
        await using var cluster = await Office.AfterAsync("unmanage mail");

        var run = await cluster.RunAsync("node down n1 --wait --force");

        Assert.Contains(
            "  mail stays on n1: no action is taken on it: it is not managed\n", run.Error, StringComparison.Ordinal);
        Assert.Equal(
            (ExitCodes.Failed, "n2", "n2*"),
            (run.ExitCode, cluster.Hosts.PlacesOf("web"), cluster.Hosts.PlacesOf("db")));
    }

    [Theory]
    [InlineData("move mail n2 --wait")]
    [InlineData("restart mail")]
    public async Task Wait_AnotherOperatorCancels_Fails(string command)
    {
        await using var cluster = await Office.AfterAsync();
        var revision = ((GetStatusResponse)cluster.Hosts.Call(new GetStatusRequest())).Revision;
        cluster.Server.Answer<MoveRequest>(_ => new MoveResponse())
            .Answer<RestartRequest>(_ => new RestartResponse { Revision = revision });

        var run = await cluster.RunAsync(command);

        Assert.Contains("the request was cancelled", run.Error, StringComparison.Ordinal);
        Assert.Equal(ExitCodes.Failed, run.ExitCode);
    }

    [Fact]
    public async Task Restart_IsOneRequest_AndStartsItWhereItRan()
    {
        await using var cluster = await Office.AfterAsync();

        var run = await cluster.RunAsync("restart ip");

        Assert.Equal((ExitCodes.Ok, "ip restarted on n1.\n"), (run.ExitCode, run.Output));
        Assert.Equal("stop web@n1, stop ip@n1, start ip@n1, start web@n1", cluster.Hosts.Actions);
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
        cluster.Server.Answer<CancelRequest>(_ => new CancelResponse())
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
