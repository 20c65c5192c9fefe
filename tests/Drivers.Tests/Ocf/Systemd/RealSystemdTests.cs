using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Ocf.Tests.Watching;

namespace Microkernel.Drivers.Ocf.Tests.Systemd;

/// <summary>What the stand-in of the other tests does is what systemd does.</summary>
public sealed partial class RealSystemdTests : IAsyncLifetime
{
    private readonly TestFolder _folder = new();
    private UserManager? _systemd;
    private TestDriver? _driver;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        if (UserManager.Obstacle is not null)
        {
            return;
        }

        Directory.CreateDirectory(Units);
        Write(
            "web",
            $"ExecStart=/bin/sh -c 'echo $$$$ >{_folder.File("pid")}; exec sleep 600'\nRestart=always\nRestartSec=100ms");
        Write("once", "Type=oneshot\nExecStart=/bin/true");
        Write(
            "slow",
            $"ExecStart=/bin/sleep 600\nExecStop=/bin/sh -c 'while ! [ -e {_folder.File("go")} ]; do sleep 0.1; done'");
        Write("late", "Type=notify\nExecStart=/bin/sleep 600");
        Write("patient",
            "ExecStart=/bin/sleep 600\nExecStop=/bin/true\nTimeoutStartSec=40\nTimeoutStopSec=300\n[Unit]\nPartOf=shop.target");
        Write(
            "my-app_1",
            $"ExecStart=/bin/sh -c 'echo $$$$ >{_folder.File("pid")}; exec sleep 600'\n[Unit]\nPartOf=app.target");
        File.CreateSymbolicLink(Path.Combine(Units, "alias.service"), "my-app_1.service");
        await File.WriteAllTextAsync(Path.Combine(Units, "app.target"), "[Unit]\nWants=my-app_1.service\n", Cancel);
        Write("typo", "ExecStrat=/bin/sleep 600");
        await File.WriteAllTextAsync(
            Path.Combine(Units, "shop.target"), "[Unit]\nWants=patient.service once.service\n", Cancel);
        _systemd = UserManager.Start(_folder);
        try
        {
            _driver = await OcfDriver.StartAsync(
                initDirectory: _folder.Path, stateDirectory: _folder.File("state"), systemdDirectory: Units,
                systemBus: $"unix:path={_folder.File("bus")}");
            await Eventually.TrueAsync(
                async () => (await ActAsync("web", ResourceAction.Monitor)).Outcome == Outcome.NotRunning,
                "systemd answers");
        }
        catch
        {
            await DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (_driver is not null)
        {
            await _driver.DisposeAsync();
        }

        _systemd?.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Unit_ThatTheClusterRuns_IsTheClustersAlone()
    {
        Assert.SkipWhen(UserManager.Obstacle is not null, UserManager.Obstacle ?? "");

        await ExpectAsync("web", ResourceAction.Start, Outcome.Ok, ResourceState.Started);
        await ExpectAsync("web", ResourceAction.Start, Outcome.Ok, ResourceState.Started);
        await ExpectAsync("web", ResourceAction.Monitor, Outcome.Ok, ResourceState.Started);
        var pid = "";
        await Eventually.TrueAsync(
            () => File.Exists(_folder.File("pid")) && (pid = File.ReadAllText(_folder.File("pid")).Trim()).Length > 0,
            "its process runs");
        System.Diagnostics.Process.GetProcessById(int.Parse(pid, null)).Kill();
        await Eventually.TrueAsync(
            async () => (await ActAsync("web", ResourceAction.Monitor)).Outcome == Outcome.NotRunning,
            "systemd leaves it dead");
        await ExpectAsync("web", ResourceAction.Stop, Outcome.Ok, ResourceState.Stopped);
        Assert.Empty(Directory.GetFiles(Units, "*.conf", SearchOption.AllDirectories));
    }

    [Fact]
    public async Task Start_OfAUnitThatNothingRefersTo_HasItsDropInWithoutAReload()
    {
        Assert.SkipWhen(UserManager.Obstacle is not null, UserManager.Obstacle ?? "");
        var bus = new SystemdBus($"unix:path={_folder.File("bus")}");
        Write("witness", "ExecStart=/bin/sleep 600\n[Unit]\nDescription=before");
        await ExpectAsync("witness", ResourceAction.Start, Outcome.Ok, ResourceState.Started);
        Write("witness", "ExecStart=/bin/sleep 600\n[Unit]\nDescription=after a reload");

        await ExpectAsync("web", ResourceAction.Start, Outcome.Ok, ResourceState.Started);

        Assert.Equal("before", (await bus.ReadAsync("witness.service", Cancel)).Description);
        Assert.True(UnitOverride.Applies(await bus.ReadAsync("web.service", Cancel)));
    }

    [Theory]
    [InlineData("my-app_1")]
    [InlineData("alias")]
    [InlineData("app.target")]
    public async Task Unit_WhoseProcessIsKilled_IsReportedUnasked(string unit)
    {
        Assert.SkipWhen(UserManager.Obstacle is not null, UserManager.Obstacle ?? "");
        await ExpectAsync(unit, ResourceAction.Start, Outcome.Ok, ResourceState.Started);
        await ExpectAsync(unit, ResourceAction.Monitor, Outcome.Ok, ResourceState.Started);
        using var reports = await Reports.OpenAsync(_driver!.Driver);
        var pid = "";
        await Eventually.TrueAsync(
            () => File.Exists(_folder.File("pid")) && (pid = File.ReadAllText(_folder.File("pid")).Trim()).Length > 0,
            "its process runs");

        System.Diagnostics.Process.GetProcessById(int.Parse(pid, null)).Kill();

        await reports.UntilAsync("my-app_1.service is failed");
    }

    [Theory]
    [InlineData("my-app_1", ResourceAction.Monitor, "job.target", "[Unit]\nRequires=my-app_1.service")]
    [InlineData("alias", ResourceAction.Stop, "job.target", "[Unit]\nWants=my-app_1.service")]
    [InlineData("app.target", ResourceAction.Stop, "job.target", "[Unit]\nBindsTo=my-app_1.service")]
    [InlineData("alias", ResourceAction.Monitor, "my-app_1.timer", "[Timer]\nOnActiveSec=1ms\nAccuracySec=1ms")]
    [InlineData("my-app_1", ResourceAction.Stop, "my-app_1.path", "[Path]\nPathExists=/bin/sh")]
    public async Task StoppedUnit_ThatAnotherUnitStarts_IsReportedUnasked(
        string unit, ResourceAction last, string other, string text)
    {
        Assert.SkipWhen(UserManager.Obstacle is not null, UserManager.Obstacle ?? "");
        await File.WriteAllTextAsync(Path.Combine(Units, other), text, Cancel);
        Assert.Equal(ResourceState.Stopped, (await ActAsync(unit, last)).State);
        using var reports = await Reports.OpenAsync(_driver!.Driver);

        await new SystemdBus($"unix:path={_folder.File("bus")}").RunJobAsync("StartUnit", other, Cancel);

        await reports.UntilAsync("my-app_1.service is activ");
    }

    [Fact]
    public async Task Unit_OnItsWay_IsNeitherStartedNorStopped()
    {
        Assert.SkipWhen(UserManager.Obstacle is not null, UserManager.Obstacle ?? "");

        await ExpectAsync("slow", ResourceAction.Start, Outcome.Ok, ResourceState.Started);
        await ExpectAsync("slow", ResourceAction.Stop, Outcome.TimedOut, ResourceState.Unspecified);
        await ExpectAsync("slow", ResourceAction.Monitor, Outcome.TimedOut, ResourceState.Unspecified);
        await File.WriteAllTextAsync(_folder.File("go"), "", Cancel);
        await ExpectAsync("slow", ResourceAction.Monitor, Outcome.NotRunning, ResourceState.Stopped, seconds: 30);

        await ExpectAsync("late", ResourceAction.Start, Outcome.TimedOut, ResourceState.Unspecified);
        await ExpectAsync("late", ResourceAction.Stop, Outcome.Ok, ResourceState.Stopped, seconds: 30);
    }

    [Fact]
    public async Task Start_ThatLeadsToNothing_SaysWhy()
    {
        Assert.SkipWhen(UserManager.Obstacle is not null, UserManager.Obstacle ?? "");

        var once = await ActAsync("once", ResourceAction.Start);
        Assert.Equal((Outcome.Failed, ResourceState.Stopped), (once.Outcome, once.State));
        Assert.Contains("it ended at once", once.Reason, StringComparison.Ordinal);

        File.CreateSymbolicLink(Path.Combine(Units, "off.service"), "/dev/null");
        var masked = await ActAsync("off", ResourceAction.Start);
        Assert.Equal(Outcome.FailedHere, masked.Outcome);
        Assert.Contains("masked", masked.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Stop_OfAUnitWithATypoInItsFile_Succeeds()
    {
        Assert.SkipWhen(UserManager.Obstacle is not null, UserManager.Obstacle ?? "");

        await ExpectAsync("typo", ResourceAction.Start, Outcome.FailedHere, ResourceState.Unspecified);
        await ExpectAsync("typo", ResourceAction.Stop, Outcome.Ok, ResourceState.Stopped);
    }

    [Theory]
    [InlineData("patient")]
    [InlineData("shop.target")]
    public async Task Description_OfAUnit_AdvisesMoreTimeThanSystemdGivesIt(string unit)
    {
        Assert.SkipWhen(UserManager.Obstacle is not null, UserManager.Obstacle ?? "");

        var described = await _driver!.Driver.DescribeAgentAsync(
            new DescribeAgentRequest { Agent = "systemd:" + unit }, cancellationToken: Cancel);

        var seconds = described.Agent.Actions.ToDictionary(action => action.Name, action => action.Timeout.Seconds);
        Assert.Equal((40 + 20, 300 + 300 + 20), (seconds["start"], seconds["stop"]));
    }

    [Fact]
    public async Task Target_IsJudgedByItsParts_AndWarnsOfWhatItWouldLeaveRunning()
    {
        Assert.SkipWhen(UserManager.Obstacle is not null, UserManager.Obstacle ?? "");

        var check = await _driver!.Resources.ValidateAsync(
            new ValidateRequest { Agent = "systemd:shop.target" }, cancellationToken: Cancel);
        Assert.Contains(
            "starts once.service and does not stop", Assert.Single(check.Problems).Message, StringComparison.Ordinal);

        await ExpectAsync("patient", ResourceAction.Start, Outcome.Ok, ResourceState.Started);
        await ExpectAsync("shop.target", ResourceAction.Monitor, Outcome.Failed, ResourceState.Failed);
        await ExpectAsync("shop.target", ResourceAction.Stop, Outcome.Ok, ResourceState.Stopped);
        await ExpectAsync("patient", ResourceAction.Monitor, Outcome.NotRunning, ResourceState.Stopped);
    }

    private string Units => _folder.File("systemd/user");

    private Task<ExecuteResponse> ActAsync(string unit, ResourceAction action) =>
        _driver!.ActAsync("systemd:" + unit, action);

    private void Write(string unit, string service) =>
        File.WriteAllText(Path.Combine(Units, unit + ".service"), $"[Service]\n{service}\n");

    private async Task ExpectAsync(
        string unit, ResourceAction action, Outcome outcome, ResourceState state, int seconds = 0)
    {
        var request = OcfDriver.Request("systemd:" + unit, action);
        // What never ends is not waited for long.
        if (outcome == Outcome.TimedOut)
        {
            request.Timeout = TimeSpan.FromSeconds(1).ToDuration();
        }
        else if (seconds > 0)
        {
            request.Timeout = TimeSpan.FromSeconds(seconds).ToDuration();
        }

        var ended = await _driver!.Resources.ExecuteAsync(request, cancellationToken: Cancel);
        Assert.True(
            (outcome, state) == (ended.Outcome, ended.State),
            $"{action} of {unit}: expected {outcome} {state}, got {ended}");
    }
}
