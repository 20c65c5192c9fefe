using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf.Tests.Systemd;

/// <summary>Units are run over a real D-Bus, by what keeps systemd's rules on the other end.</summary>
public sealed class SystemdAgentTests : IAsyncLifetime
{
    private const string Web = "web.service";

    private readonly TestFolder _folder = new();
    private PrivateBus _bus = null!;
    private FakeSystemd _systemd = null!;
    private TestDriver _driver = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        Directory.CreateDirectory(Units);
        _bus = await PrivateBus.StartAsync(_folder);
        _systemd = await FakeSystemd.StartAsync(Units, _bus.Address);
        _driver = await OcfDriver.StartAsync(
            initDirectory: _folder.File("init.d"), systemdDirectory: Units, systemBus: _bus.Address);
    }

    public async ValueTask DisposeAsync()
    {
        await _driver.DisposeAsync();
        _systemd.Dispose();
        _bus.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Unit_WholeLife_IsSeenAsItIs()
    {
        Write(Web, "Description=A web server");

        await ExpectAsync(ResourceAction.Monitor, Outcome.NotRunning, ResourceState.Stopped);
        await ExpectAsync(ResourceAction.Stop, Outcome.Ok, ResourceState.Stopped);
        await ExpectAsync(ResourceAction.Start, Outcome.Ok, ResourceState.Started);
        await ExpectAsync(ResourceAction.Start, Outcome.Ok, ResourceState.Started);
        await ExpectAsync(ResourceAction.Monitor, Outcome.Ok, ResourceState.Started);
        await ExpectAsync(ResourceAction.Reload, Outcome.Ok, ResourceState.Unspecified);
        await ExpectAsync(ResourceAction.Stop, Outcome.Ok, ResourceState.Stopped);
        await ExpectAsync(ResourceAction.Monitor, Outcome.NotRunning, ResourceState.Stopped);
    }

    [Fact]
    public async Task Crash_WhileTheClusterRunsTheUnit_IsNotRepairedBySystemd()
    {
        Write(Web, "Restart=always");
        await ExpectAsync(ResourceAction.Start, Outcome.Ok, ResourceState.Started);

        _systemd.Crash(Web);

        await ExpectAsync(ResourceAction.Monitor, Outcome.NotRunning, ResourceState.Stopped);
        await ExpectAsync(ResourceAction.Stop, Outcome.Ok, ResourceState.Stopped);
        Assert.Equal("always", _systemd.Unit(Web)["Restart"]);
        Assert.Empty(Directory.GetFiles(Path.Combine(Units, Web + ".d")));
    }

    [Fact]
    public async Task Unit_ThatRanBeforeTheClusterTookItOver_IsKeptFromSystemdToo()
    {
        Write(Web, "Restart=always");
        _systemd.Unit(Web).Active = "active";

        await ExpectAsync(ResourceAction.Monitor, Outcome.Ok, ResourceState.Started);
        Assert.Equal("always", _systemd.Unit(Web)["Restart"]);
        var recurring = OcfDriver.Request("systemd:web", ResourceAction.Monitor);
        recurring.Meta["interval"] = "10000";
        await _driver.Resources.ExecuteAsync(recurring, cancellationToken: Cancel);

        Assert.Equal("no", _systemd.Unit(Web)["Restart"]);
    }

    [Fact]
    public async Task Monitor_OfAUnitThatIsStopping_WaitsForTheEnd()
    {
        Write(Web, "X-Hold=yes");
        _systemd.Unit(Web).Active = "deactivating";
        var monitor = _driver.ActAsync("systemd:web", ResourceAction.Monitor);
        await Eventually.TrueAsync(() => _systemd.Unit(Web).Looks > 1, "the driver looks again");
        Assert.False(monitor.IsCompleted);

        _systemd.Unit(Web).Active = "inactive";

        Assert.Equal(Outcome.NotRunning, (await monitor).Outcome);
    }

    [Theory]
    [InlineData("X-Hold=yes")]
    [InlineData("X-Waits=yes")]
    public async Task Stop_AfterAStartThatTookTooLong_TakesThePlaceOfItsJob(string behaviour)
    {
        Write(Web, behaviour);
        var start = OcfDriver.Request("systemd:web", ResourceAction.Start);
        start.Timeout = TimeSpan.FromSeconds(1).ToDuration();
        var late = await _driver.Resources.ExecuteAsync(start, cancellationToken: Cancel);
        Assert.Equal((Outcome.TimedOut, ResourceState.Unspecified), (late.Outcome, late.State));

        var stop = _driver.ActAsync("systemd:web", ResourceAction.Stop);
        await Eventually.TrueAsync(() => _systemd.Unit(Web).Jobs > 1, "the stop is queued");
        _systemd.Unit(Web).Held.SetResult();

        Assert.Equal(ResourceState.Stopped, (await stop).State);
        Assert.Equal("inactive", _systemd.Unit(Web).Active);
    }

    [Theory]
    [InlineData("X-Fails=Start", Outcome.Failed, "ended with \"failed\"")]
    [InlineData("Type=oneshot", Outcome.Failed, "it ended at once")]
    [InlineData("X-Masked=yes", Outcome.FailedHere, "masked")]
    public async Task Start_ThatLeadsToNothing_SaysWhy(string behaviour, Outcome outcome, string reason)
    {
        Write(Web, behaviour);

        var ended = await _driver.ActAsync("systemd:web", ResourceAction.Start);

        Assert.Equal(outcome, ended.Outcome);
        Assert.Contains(reason, ended.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Stop_ThatFails_IsAFailureOfAUnitThatRuns()
    {
        Write(Web, "X-Fails=Stop");
        await ExpectAsync(ResourceAction.Start, Outcome.Ok, ResourceState.Started);

        await ExpectAsync(ResourceAction.Stop, Outcome.Failed, ResourceState.Failed);

        Assert.Equal("no", _systemd.Unit(Web)["Restart"]);
    }

    [Fact]
    public async Task Stop_ThatLeavesAUnitFailedOfWhichTheHostShowsNothing_KeepsFailing()
    {
        Write(Web, "X-StopEnds=failed");
        _systemd.Unit(Web).Active = "active";
        await ExpectAsync(ResourceAction.Monitor, Outcome.Ok, ResourceState.Started);

        await ExpectAsync(ResourceAction.Stop, Outcome.Failed, ResourceState.Failed);
        var repeated = await _driver.ActAsync("systemd:web", ResourceAction.Stop);

        Assert.Equal(Outcome.Failed, repeated.Outcome);
        Assert.Contains("cannot show", repeated.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Monitor_SystemdDoesNotAnswer_DoesNotSayThatNothingRuns()
    {
        Write(Web, "");
        _systemd.Dispose();
        var monitor = OcfDriver.Request("systemd:web", ResourceAction.Monitor);
        monitor.Timeout = TimeSpan.FromSeconds(2).ToDuration();

        var ended = await _driver.Resources.ExecuteAsync(monitor, cancellationToken: Cancel);

        Assert.Equal(ResourceState.Unspecified, ended.State);
        Assert.True(ended.Outcome is Outcome.Failed or Outcome.TimedOut, $"{ended}");
    }

    [Fact]
    public async Task Start_WhoseEndSystemdDoesNotSignal_IsAskedForAgain()
    {
        Write(Web, "X-SignalLost=1");

        await ExpectAsync(ResourceAction.Start, Outcome.Ok, ResourceState.Started);

        Assert.Equal(2, _systemd.Unit(Web).Jobs);
    }

    [Fact]
    public async Task Stop_OfAUnitWithTheDropInOfAnEarlierDriver_RemovesItBeforeTheJob()
    {
        Write(Web, "X-Hold=yes");
        Directory.CreateDirectory(Path.Combine(Units, Web + ".d"));
        Write($"{Web}.d/50-microkernel.conf", "Before=microkerneld.service");
        _systemd.Unit(Web).Active = "active";

        var stop = _driver.ActAsync("systemd:web", ResourceAction.Stop);
        await Eventually.TrueAsync(() => _systemd.Unit(Web).Jobs > 0, "the stop is queued");

        Assert.Equal("", _systemd.Unit(Web)["Before"]);
        _systemd.Unit(Web).Held.SetResult();
        Assert.Equal(ResourceState.Stopped, (await stop).State);
    }

    [Fact]
    public async Task Unit_ThatAnEarlierDriverOrderedBeforeTheCore_HoldsUpOnlyTheDrain()
    {
        Write(Web, "");
        Directory.CreateDirectory(Path.Combine(Units, Web + ".d"));
        Write($"{Web}.d/zzz-microkernel.conf", "Before=microkerneld.service microkernel-node.service");

        await ExpectAsync(ResourceAction.Start, Outcome.Ok, ResourceState.Started);

        Assert.Equal("microkernel-node.service", _systemd.Unit(Web)["Before"]);
    }

    [Fact]
    public async Task Declaration_OfAUnitThatSystemdStartsAtBoot_NamesTheProblem()
    {
        Write(Web, "X-FileState=enabled");

        var answer = await _driver.Resources.ValidateAsync(
            new ValidateRequest { Agent = "systemd:web" }, cancellationToken: Cancel);

        var problem = Assert.Single(answer.Problems);
        Assert.Contains("systemctl disable web.service", problem.Message, StringComparison.Ordinal);
        Assert.True(problem.Warning);
    }

    [Theory]
    [InlineData("srv.mount", "local-fs.target.requires", "noauto")]
    [InlineData(Web, "multi-user.target.wants", "WantedBy=")]
    public async Task Declaration_OfAUnitThatAGeneratorStartsAtBoot_NamesTheRemedy(
        string unit, string links, string remedy)
    {
        Write(unit, "X-FileState=generated");
        var request = new ValidateRequest { Agent = $"systemd:{unit}" };
        Assert.Empty((await _driver.Resources.ValidateAsync(request, cancellationToken: Cancel)).Problems);

        var folder = Directory.CreateDirectory(_folder.File($"generator/{links}")).FullName;
        File.CreateSymbolicLink(Path.Combine(folder, unit), Path.Combine(Units, unit));

        var answer = await _driver.Resources.ValidateAsync(request, cancellationToken: Cancel);
        Assert.Contains(remedy, Assert.Single(answer.Problems).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Unit_WhoseFileIsAwayAsDuringAReload_IsMonitoredAndStopped()
    {
        Write(Web, "");
        await ExpectAsync(ResourceAction.Start, Outcome.Ok, ResourceState.Started);

        File.Delete(Path.Combine(Units, Web));

        await ExpectAsync(ResourceAction.Monitor, Outcome.Ok, ResourceState.Started);
        await ExpectAsync(ResourceAction.Stop, Outcome.Ok, ResourceState.Stopped);
        Assert.Equal("inactive", _systemd.Unit(Web).Active);
    }

    [Fact]
    public async Task Stop_WhileSystemdRefusesToReload_StopsTheUnit()
    {
        Write(Web, "");
        await ExpectAsync(ResourceAction.Start, Outcome.Ok, ResourceState.Started);

        _systemd.RefusesReloads = true;

        await ExpectAsync(ResourceAction.Stop, Outcome.Ok, ResourceState.Stopped);
        Assert.Equal("inactive", _systemd.Unit(Web).Active);
    }

    [Fact]
    public async Task Unit_ThatThisNodeDoesNotHave_IsNoAgent()
    {
        Write("job@.service", "");

        await TestDriver.RefusedAsync(StatusCode.NotFound, _driver.ActAsync("systemd:nothing", ResourceAction.Monitor));
        await TestDriver.RefusedAsync(StatusCode.NotFound, _driver.ActAsync("systemd:job@", ResourceAction.Monitor));
        Assert.Equal(Outcome.Ok, (await _driver.ActAsync("systemd:job@one", ResourceAction.Start)).Outcome);
    }

    [Fact]
    public async Task Service_IsTheInitScriptWhereThereIsOne_ElseTheUnit()
    {
        Write(Web, "");
        Assert.Equal(Outcome.NotRunning, (await _driver.ActAsync("service:web", ResourceAction.Monitor)).Outcome);

        _folder.Script("init.d/web", "#!/bin/sh\nexit 0\n");

        Assert.Equal(Outcome.Ok, (await _driver.ActAsync("service:web", ResourceAction.Monitor)).Outcome);
    }

    private string Units => _folder.File("system");

    private void Write(string unit, string setting) =>
        File.WriteAllText(Path.Combine(Units, unit), $"[Unit]\n{setting}\n");

    private async Task ExpectAsync(ResourceAction action, Outcome outcome, ResourceState state)
    {
        var ended = await _driver.ActAsync("systemd:web", action);
        Assert.True(
            (outcome, state) == (ended.Outcome, ended.State), $"{action}: expected {outcome} {state}, got {ended}");
    }
}
