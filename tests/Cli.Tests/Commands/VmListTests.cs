using Microkernel.Cli.Tests.Cluster;
using Microkernel.Model;
using Microkernel.Model.Reports;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Tests.Commands;

/// <summary>The guest web runs on a, and mail is disabled.</summary>
public sealed class VmListTests
{
    [Fact]
    public async Task List_ShowsHostStateAddressAndTheLastGoodBackupOfThisGuest()
    {
        await using var cluster = await StartAsync();

        var run = await cluster.RunAsync("vm", "list");

        Assert.Matches(@"mail +- +disabled +10\.1\.4\.9 +- +-\n", run.Output);
        Assert.Matches(@"web +a +started +10\.1\.4\.20,2001:db8::1 +2027-01-15T08:00:00Z", run.Output);
    }

    [Theory]
    [InlineData("vm power-off web", "--yes")]
    [InlineData("vm reset mail --yes", "mail is not running")]
    [InlineData("vm reset shop --yes", "no guest named 'shop'")]
    public async Task PowerCommand_ThatCannotSucceedOrIsNotConfirmed_SaysWhy(string line, string words)
    {
        await using var cluster = await StartAsync();

        Assert.Contains(words, (await cluster.RunAsync(line.Split(' '))).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Fetch_SavesOnlyAWholeFile_AndOverwritesNone()
    {
        await using var cluster = await StartAsync();
        using var folder = new TestFolder();
        string[] line = ["vm", "fetch", "nas:office/web", "--to", folder.File("saved")];

        var broken = await cluster.RunAsync([.. line, "/broken"]);
        Assert.Contains("it cannot be read", broken.Error, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFiles(folder.Path));
        Assert.Equal(ExitCodes.Ok, (await cluster.RunAsync([.. line, "/first"])).ExitCode);
        Assert.Equal(ExitCodes.Refused, (await cluster.RunAsync([.. line, "/second"])).ExitCode);

        Assert.Equal("nas:office/web /first", File.ReadAllText(folder.File("saved")));
    }

    [Theory]
    [InlineData("1", ExitCodes.Ok, "backed up to /b/1 on b")]
    [InlineData("2", ExitCodes.Failed, "failed on a: the disk is full")]
    public async Task Backup_EndsAsItsHostReports(string id, int exitCode, string words)
    {
        await using var cluster = await StartAsync();
        cluster.Answer<StartGuestBackupRequest>(
            _ => new StartGuestBackupResponse { Backup = new() { Node = id == "1" ? "b" : "a", Id = id } });

        var run = await cluster.RunAsync("vm", "backup", "mail");

        Assert.Equal(exitCode, run.ExitCode);
        Assert.Contains(words, run.Output + run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Backup_OnACoreOfThePreviousRelease_IsAskedOfEachHostUntilOneBeginsIt()
    {
        await using var cluster = await StartAsync();
        cluster.Answer<InstructResourceRequest>(
            request => new InstructResourceResponse { Succeeded = request.Node == "b", Reason = "1" });

        var run = await cluster.RunAsync("vm", "backup", "mail");

        Assert.Contains("backed up to /b/1 on b", run.Output, StringComparison.Ordinal);
    }

    private static async Task<ScriptedCluster> StartAsync()
    {
        var declared = GuestObjects.Guest("web", new() { ["backup-series"] = "new" })
            .Concat(GuestObjects.Guest("mail", new() { ["address"] = "10.1.4.9/24", ["volumes"] = "m" }));
        var status = GetStatusResponse.Parser.ParseJson("""
            { "quorate": true,
              "resources": [
                { "name": "web", "state": "RUN_STATE_STARTED", "nodes": ["a"] },
                { "name": "mail", "state": "RUN_STATE_STOPPED", "disabled": true },
                { "name": "libvirt", "nodes": ["a", "b"] }],
              "nodes": [
                { "name": "a", "state": "NODE_STATE_ONLINE",
                  "attributes": { "addresses:web": "10.1.4.20 2001:db8::1", "backed-up:web": "1800000000 new",
                    "backup:mail": "2 failed the disk is full" } },
                { "name": "b", "state": "NODE_STATE_ONLINE",
                  "attributes": { "backed-up:web": "1900000000 old", "backup:mail": "1 done /b/1" } }] }
            """);
        return (await ScriptedCluster.StartAsync())
            .Answer<ListRequest>(_ => new ListResponse { Objects = { declared } })
            .Answer<GetStatusRequest>(_ => status)
            .Answer<ListGuestsRequest>(_ => new ListGuestsResponse { Guests = { GuestList.Of(declared, status) } });
    }
}
