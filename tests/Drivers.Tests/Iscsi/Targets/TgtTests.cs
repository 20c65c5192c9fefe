using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Iscsi.Tests.Targets;

/// <summary>The real tgtd, which needs nothing of the kernel.</summary>
public sealed class TgtTests : IAsyncLifetime
{
    private const string Iqn = "iqn.2026-01.org.example:disk";
    private readonly TestFolder _folder = new();
    private TgtDaemon _daemon = null!;
    private IscsiDriver _driver = null!;

    public async ValueTask InitializeAsync()
    {
        using (var disk = File.Create(_folder.File("disk")))
        {
            disk.SetLength(10 << 20);
        }

        _daemon = await TgtDaemon.StartAsync();
        _driver = await IscsiDriver.StartAsync(_daemon.Port);
    }

    public async ValueTask DisposeAsync()
    {
        if (_driver is not null)
        {
            await _driver.DisposeAsync();
        }

        if (_daemon is not null)
        {
            await _daemon.DisposeAsync();
        }

        _folder.Dispose();
    }

    [Fact]
    public async Task Target_StartedTwiceAndStopped_IsThereOnceAndGone()
    {
        Assert.Equal((Outcome.Ok, ResourceState.Started), await ActAsync(ResourceAction.Start));
        Assert.Equal((Outcome.Ok, ResourceState.Started), await ActAsync(ResourceAction.Start));
        Assert.Equal((Outcome.Ok, ResourceState.Started), await ActAsync(ResourceAction.Monitor));
        Assert.Contains($"Target 1: {Iqn}", await ShowAsync("target"), StringComparison.Ordinal);

        Assert.Equal((Outcome.Ok, ResourceState.Stopped), await ActAsync(ResourceAction.Stop));
        Assert.Equal((Outcome.Ok, ResourceState.Stopped), await ActAsync(ResourceAction.Stop));
        Assert.Equal((Outcome.NotRunning, ResourceState.Stopped), await ActAsync(ResourceAction.Monitor));
        Assert.Equal("", await ShowAsync("target"));
    }

    [Fact]
    public async Task Users_AreToldToTheDaemon()
    {
        (string, string)[] users =
            [("user", "guest"), ("password", "guest-secret"), ("user.2", "second"), ("password.2", "second-secret"),
                ("mutual-user", "host"), ("mutual-password", "host-secret")];

        Assert.Equal((Outcome.Ok, ResourceState.Started), await ActAsync(ResourceAction.Start, users));

        var accounts = (await ShowAsync("account")).Split('\n', StringSplitOptions.TrimEntries).ToHashSet();
        Assert.Superset(new HashSet<string> { "guest", "second", "host" }, accounts);
        var lines = (await ShowAsync("target")).Split('\n', StringSplitOptions.TrimEntries);
        Assert.Contains("guest", lines);
        Assert.Contains("host (outgoing)", lines);
    }

    [Fact]
    public async Task Users_ThatASecondTargetHasToo_StayWithTheFirst()
    {
        (string, string)[] users =
            [("user", "guest"), ("password", "guest-secret"),
                ("mutual-user", "host"), ("mutual-password", "host-secret")];
        File.Copy(_folder.File("disk"), _folder.File("second"));
        await ActAsync(ResourceAction.Start, users);

        var second = await _driver.ActAsync("iscsi:target", "second", ResourceAction.Start,
            [("iqn", $"{Iqn}2"), ("implementation", "tgt"), ("lun.1.device", _folder.File("second")),
                ("portals", $"127.0.0.1:{_daemon.Port}"), .. users]);

        Assert.Equal(Outcome.Ok, second.Outcome);
        var lines = (await ShowAsync("target")).Split('\n', StringSplitOptions.TrimEntries);
        Assert.Equal((2, 2), (lines.Count(line => line == "guest"), lines.Count(line => line == "host (outgoing)")));
        Assert.DoesNotContain("guard", await ShowAsync("account"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Disk_AsDeclared_IsWhatInitiatorsSee()
    {
        await ActAsync(ResourceAction.Start, ("lun.1.serial", "images-1"), ("lun.1.read-only", "true"),
            ("initiators", "10.0.0.0/24,iqn.2026-01.org.example:friend"));

        var lines = (await ShowAsync("target")).Split('\n', StringSplitOptions.TrimEntries);
        Assert.Contains("SCSI SN: images-1", lines);
        Assert.Contains("Readonly: Yes", lines);
        Assert.Contains("10.0.0.0/24", lines);
        Assert.Contains("iqn.2026-01.org.example:friend", lines);
    }

    [Fact]
    public async Task Disk_WithoutAWord_IsOpenedSoThatAWriteIsOnItWhenAcknowledged()
    {
        await ActAsync(ResourceAction.Start);
        Assert.True(_daemon.WritesThrough(_folder.File("disk")));
        await ActAsync(ResourceAction.Stop);

        await ActAsync(ResourceAction.Start, ("lun.1.write-cache", "true"));
        Assert.False(_daemon.WritesThrough(_folder.File("disk")));
    }

    [Fact]
    public async Task Disk_ExportedWithACacheByAnEarlierRelease_RunsOnWithAWarningUntilTheNextStart()
    {
        await ActAsync(ResourceAction.Start, ("lun.1.write-cache", "true"));

        var seen = await _driver.ActAsync("iscsi:target", "disk", ResourceAction.Monitor, Parameters());
        Assert.Equal((Outcome.Ok, ResourceState.Started), (seen.Outcome, seen.State));
        Assert.StartsWith("LUN 1 acknowledges writes from this host's memory", seen.Reason, StringComparison.Ordinal);

        await ActAsync(ResourceAction.Start);
        Assert.Equal("", (await _driver.ActAsync("iscsi:target", "disk", ResourceAction.Monitor, Parameters())).Reason);
        Assert.True(_daemon.WritesThrough(_folder.File("disk")));
    }

    [Fact]
    public async Task Disk_ThatIsNotThere_HasTheToolsWords()
    {
        var response = await _driver.ActAsync("iscsi:target", "disk", ResourceAction.Start,
            [("iqn", Iqn), ("implementation", "tgt"), ("lun.1.device", "/dev/no-such-disk"),
                ("portals", $"127.0.0.1:{_daemon.Port}")]);

        Assert.Equal(Outcome.Failed, response.Outcome);
        Assert.Contains("logicalunit", response.Reason, StringComparison.Ordinal);
        Assert.Contains("tgtadm: invalid request", response.Reason, StringComparison.Ordinal);
    }

    private async Task<(Outcome, ResourceState)> ActAsync(ResourceAction action, params (string, string)[] more)
    {
        var response = await _driver.ActAsync("iscsi:target", "disk", action, [.. Parameters(), .. more]);
        return (response.Outcome, response.State);
    }

    private (string, string)[] Parameters() =>
        [("iqn", Iqn), ("implementation", "tgt"), ("lun.1.device", _folder.File("disk")),
            ("portals", $"127.0.0.1:{_daemon.Port}")];

    private async Task<string> ShowAsync(string mode) =>
        (await Subprocess.RunAsync(
            "tgtadm", "-C", $"{_daemon.Port}", "--lld", "iscsi", "--op", "show", "--mode", mode)).Output;
}
