using System.Diagnostics;
using System.Globalization;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf.Tests.Processes;

/// <summary>An action counts until its last process has ended, whatever becomes of the driver that began it.</summary>
public sealed class UnfinishedActionTests : IAsyncDisposable
{
    private const string Freezers = "/sys/fs/cgroup/freezer";

    private readonly TestFolder _folder = new();
    private ulong _generation;

    public UnfinishedActionTests()
    {
        // The resource is the file "active". An action first runs the file of its name, where there is one.
        _folder.Script("resource.d/test/service", $$"""
            #!/bin/sh
            cd {{_folder.Path}}
            note() { echo $2 > $1.new; mv $1.new $1; }
            wait_for() { while [ -e log ] && ! [ -e $1 ]; do sleep 0.05; done; }
            echo $1 >> log
            [ ! -e ./$1 ] || . ./$1
            case $1 in
            start) touch active;;
            stop) rm -f active;;
            monitor) [ -e active ] || exit 7;;
            esac
            """);
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        // An agent that has outlived its driver would write into the folder.
        if (Lives("agent"))
        {
            await LetGoAsync("agent");
        }

        _folder.Dispose();
    }

    [Theory]
    [InlineData(ResourceAction.Monitor)]
    [InlineData(ResourceAction.Stop)]
    [InlineData(ResourceAction.Start)]
    public async Task DriverKilledInStart_NextAction_IsRefusedUntilTheStartHasEnded(ResourceAction action)
    {
        _folder.Script("start", "note agent $$; wait_for go; echo almost; echo there >&2");
        await KillDriverInStartAsync();
        await using var driver = await StartDriverAsync();

        var refusal = await TestDriver.RefusedAsync(StatusCode.Unavailable, ActAsync(driver, action));

        Assert.Contains("an earlier start of", refusal, StringComparison.Ordinal);
        Assert.Equal(["start"], Log());
        await LetGoAsync("agent");
        Assert.Equal(ResourceState.Started, (await ActAsync(driver, ResourceAction.Monitor)).State);
    }

    [Fact]
    public async Task DriverKilledInStart_OtherResources_AreServed()
    {
        _folder.Script("start", "note agent $$; wait_for go");
        await KillDriverInStartAsync();
        await using var driver = await StartDriverAsync();

        var probe = await ActAsync(driver, ResourceAction.Monitor, request => request.Resource = "other");

        Assert.Equal(Outcome.NotRunning, probe.Outcome);
    }

    [Fact]
    public async Task DriverKilledBeforeItRecordedTheProcessId_TheStartIsFoundByItsMark()
    {
        _folder.Script("start", "note agent $$; wait_for go");
        await KillDriverInStartAsync();
        ChangeRecord(line: 6, "");
        await using var driver = await StartDriverAsync();

        await TestDriver.RefusedAsync(StatusCode.Unavailable, ActAsync(driver, ResourceAction.Monitor));
    }

    [Fact]
    public async Task RecordOfAnEarlierBoot_CountsForNothing()
    {
        _folder.Script("start", "note agent $$; wait_for go");
        await KillDriverInStartAsync();
        ChangeRecord(line: 0, "another boot");
        await using var driver = await StartDriverAsync();

        Assert.Equal(Outcome.NotRunning, (await ActAsync(driver, ResourceAction.Monitor)).Outcome);
    }

    [Fact]
    public async Task DriverKilledInStart_TheStartsTimeIsUp_NextInstanceKillsItsSession()
    {
        // timeout(1) makes a process group of its own.
        _folder.Script("start", "timeout 600 sleep 600 & note step $!; note agent $$; wait");
        await KillDriverInStartAsync();
        ChangeRecord(line: 4, "0");
        await using var driver = await StartDriverAsync();

        Assert.Equal(Outcome.Ok, (await ActAsync(driver, ResourceAction.Stop)).Outcome);

        Assert.False(Lives("agent") || Lives("step"));
    }

    [Fact]
    public async Task DriverKilledInStart_TheStartLeavesADaemon_TheDaemonIsLeftAlone()
    {
        _folder.Script("start", "wait_for never & note daemon $!; note agent $$; wait_for go");
        await KillDriverInStartAsync();
        await LetGoAsync("agent");
        await using var driver = await StartDriverAsync();

        Assert.Equal(ResourceState.Started, (await ActAsync(driver, ResourceAction.Monitor)).State);
        Assert.Equal(Outcome.Ok, (await ActAsync(driver, ResourceAction.Stop)).Outcome);

        Assert.True(Lives("daemon"));
    }

    [Fact]
    public async Task DriverAndAgentKilled_AStepOfTheStartLives_NoProbeSaysNotRunningAndAStopEndsIt()
    {
        _folder.Script("start", "(wait_for go; touch active) & note step $!; note agent $$; wait");
        await KillDriverInStartAsync();
        await KillAsync("agent");
        await using var driver = await StartDriverAsync();

        var probe = await ActAsync(driver, ResourceAction.Monitor);

        Assert.Equal((Outcome.Failed, ResourceState.Unspecified), (probe.Outcome, probe.State));
        Assert.Contains("of an earlier start still runs", probe.Reason, StringComparison.Ordinal);
        Assert.Equal(Outcome.Ok, (await ActAsync(driver, ResourceAction.Stop)).Outcome);
        Assert.False(Lives("step"));
        Assert.Equal(Outcome.NotRunning, (await ActAsync(driver, ResourceAction.Monitor)).Outcome);
    }

    [Theory]
    [InlineData("setsid sh step & wait")]
    [InlineData("(setsid sh step &); sleep 600")]
    [InlineData("env -i setsid sh step & wait")]
    public async Task StartTimedOut_AStepInAnotherSessionFinishesBesideTheStop_TheStopIsRepeated(string start)
    {
        _folder.Script("step", "echo $$ > pid; while [ -e log ] && ! [ -e go ]; do sleep 0.05; done; touch active");
        _folder.Script("start", start);
        _folder.Script("stop", "rm stop; touch go; wait_for active; exit 0");
        await using var driver = await StartDriverAsync();
        await TimeOutStartAsync(driver, "pid");

        Assert.Equal(Outcome.Ok, (await ActAsync(driver, ResourceAction.Stop)).Outcome);

        Assert.False(File.Exists(_folder.File("active")));
        Assert.Equal(["stop", "stop"], Log()[^2..]);
    }

    [Fact]
    public async Task AgentEndedBySignal_WhatItWasWaitingFor_IsKilledBeforeTheNextAction()
    {
        _folder.Script("start", "sleep 600 & note step $!; kill -9 $$");
        await using var driver = await StartDriverAsync();
        Assert.Equal(Outcome.Failed, (await ActAsync(driver, ResourceAction.Start)).Outcome);

        Assert.Equal(Outcome.NotRunning, (await ActAsync(driver, ResourceAction.Monitor)).Outcome);

        Assert.False(Lives("step"));
    }

    [Fact]
    public async Task StartTimedOut_AStepCannotBeKilled_NothingRunsAndNoStopSucceedsUntilItHasEnded()
    {
        Assert.SkipUnless(
            Environment.IsPrivilegedProcess && Directory.Exists(Freezers),
            "needs root and the freezer of control groups version 1, which holds a process in state D");
        var freezer = Directory.CreateDirectory(Path.Combine(Freezers, Path.GetFileName(_folder.Path))).FullName;
        _folder.Script("start", $"""
            sleep 600 & echo $! > {freezer}/cgroup.procs; echo FROZEN > {freezer}/freezer.state; note step $!; wait
            """);
        try
        {
            await using (var first = await StartDriverAsync())
            {
                await TimeOutStartAsync(first, "step");
            }

            await using var driver = await StartDriverAsync();

            foreach (var action in (ResourceAction[])[ResourceAction.Monitor, ResourceAction.Stop])
            {
                var answer = await ActAsync(driver, action, request => request.Timeout = new Duration { Seconds = 1 });
                Assert.Equal((Outcome.TimedOut, ResourceState.Unspecified), (answer.Outcome, answer.State));
                Assert.Contains(
                    "state D) of an earlier start was killed and has not ended", answer.Reason,
                    StringComparison.Ordinal);
            }
            Assert.Equal("start", Log()[^1]);
            await File.WriteAllTextAsync($"{freezer}/freezer.state", "THAWED", Cancel);
            Assert.Equal(Outcome.Ok, (await ActAsync(driver, ResourceAction.Stop)).Outcome);
        }
        finally
        {
            await File.WriteAllTextAsync($"{freezer}/freezer.state", "THAWED", Cancel);
            await Eventually.TrueAsync(
                () => File.ReadAllText($"{freezer}/tasks").Length == 0, "the frozen step has ended");
            Directory.Delete(freezer);
        }
    }

    [Theory]
    [InlineData(ResourceAction.Start, "start")]
    [InlineData(ResourceAction.Monitor, "monitor")]
    public async Task DriverKilled_ADaemonWritesMoreThanAPipeHoldsToTheAgentsOutput_ItLivesOn(
        ResourceAction action, string file)
    {
        _folder.Script(file, "(wait_for go; head -c 1000000 /dev/zero && echo alive && touch written) &");
        await using (var driver = await StartDriverAsync())
        {
            await ActAsync(driver, action);
        }

        await File.WriteAllTextAsync(_folder.File("go"), "", Cancel);

        await Eventually.TrueAsync(() => File.Exists(_folder.File("written")), "the daemon has written it all");
    }

    [Fact]
    public async Task Instance_StalledInAStart_IsEndedWithItsAgentBeforeItsSuccessorActs()
    {
        _folder.Script("start", "note agent $$; wait_for go");
        await using var stalled = await StartDriverAsync();
        var start = ActAsync(stalled, ResourceAction.Start);
        await Eventually.TrueAsync(() => File.Exists(_folder.File("agent")), "the start has begun");
        await Subprocess.RunAsync("/bin/kill", "-STOP", $"{stalled.Process.Id}");
        await using var successor = await StartDriverAsync();

        var probe = await ActAsync(successor, ResourceAction.Monitor);

        Assert.Equal(Outcome.NotRunning, probe.Outcome);
        Assert.False(Lives("agent"));
        await Assert.ThrowsAsync<RpcException>(() => start);
    }

    [Fact]
    public async Task Instance_DrainedForASwap_LivesOn()
    {
        await using var old = await StartDriverAsync();
        await old.Driver.DrainAsync(new(), cancellationToken: Cancel);
        await using var successor = await StartDriverAsync();
        await ActAsync(successor, ResourceAction.Stop);

        Assert.NotNull(await old.Driver.GetHealthAsync(new(), cancellationToken: Cancel));
    }

    [Fact]
    public async Task Instance_ThatReadsAnOldActivationLate_LeavesItsSuccessorAlone()
    {
        await using var old = await StartDriverAsync();
        await old.Driver.DrainAsync(new(), cancellationToken: Cancel);
        await using var successor = await StartDriverAsync();

        await old.Driver.ActivateAsync(
            new() { Generation = 1, Activation = Activation.Active }, cancellationToken: Cancel);

        Assert.Equal(Outcome.Ok, (await ActAsync(successor, ResourceAction.Stop)).Outcome);
    }

    [Fact]
    public async Task Instance_ReplacedByOneThatCannotFindIt_StartsNothing()
    {
        await using var stalled = await StartDriverAsync();
        File.Delete(_folder.File("ocf/acting"));
        await using var successor = await StartDriverAsync();
        await ActAsync(successor, ResourceAction.Stop);

        var start = await ActAsync(stalled, ResourceAction.Start, request => request.DriverGeneration = 1);

        Assert.Contains("has taken over", start.Reason, StringComparison.Ordinal);
        Assert.Equal(["stop"], Log());
    }

    [Fact]
    public async Task FactsCannotBeWritten_AMonitorAndAStopStillRun()
    {
        await using var driver = await StartDriverAsync();
        await ActAsync(driver, ResourceAction.Start);
        File.Delete(_folder.File("state/facts/r1"));
        Directory.CreateDirectory(_folder.File("state/facts/r1"));

        Assert.Equal(Outcome.Ok, (await ActAsync(driver, ResourceAction.Monitor)).Outcome);
        Assert.Equal(Outcome.Ok, (await ActAsync(driver, ResourceAction.Stop)).Outcome);
        Assert.Equal(["start", "monitor", "stop"], Log());
    }

    [Fact]
    public async Task RecordsCannotBeWritten_AStartDoesNotRun_AStopDoes()
    {
        await using var driver = await StartDriverAsync();
        await File.WriteAllTextAsync(_folder.File("ocf/actions"), "a file in place of the folder", Cancel);

        var start = await ActAsync(driver, ResourceAction.Start);

        Assert.Contains("cannot be recorded on this host", start.Reason, StringComparison.Ordinal);
        Assert.Equal(Outcome.Ok, (await ActAsync(driver, ResourceAction.Stop)).Outcome);
        Assert.Equal(["stop"], Log());
    }

    private Task<DriverProcess> StartDriverAsync() => DriverProcess.StartAsync(
        "ocf", _folder.Path, null, ++_generation, "--ocf-root", _folder.Path, "--state-dir", _folder.File("state"));

    private Task<ExecuteResponse> ActAsync(
        DriverProcess driver, ResourceAction action, Action<ExecuteRequest>? change = null)
    {
        var request = OcfDriver.Request("ocf:test:service", action);
        (request.DriverGeneration, request.Timeout) = (_generation, new Duration { Seconds = 600 });
        change?.Invoke(request);
        return driver.ExecuteAsync(request);
    }

    private async Task KillDriverInStartAsync()
    {
        await using var driver = await StartDriverAsync();
        var start = ActAsync(driver, ResourceAction.Start);
        await Eventually.TrueAsync(() => File.Exists(_folder.File("agent")), "the start has begun");
        driver.Process.Kill();
        await Assert.ThrowsAsync<RpcException>(() => start);
    }

    /// <summary>Lets a start time out after it has written a file; a slow machine gets more time.</summary>
    private async Task TimeOutStartAsync(DriverProcess driver, string file)
    {
        for (var seconds = 1; !File.Exists(_folder.File(file)); seconds *= 2)
        {
            var start = await ActAsync(
                driver, ResourceAction.Start, request => request.Timeout = new Duration { Seconds = seconds });
            Assert.Equal(Outcome.TimedOut, start.Outcome);
        }
    }

    private void ChangeRecord(int line, string text)
    {
        var path = Directory.GetFiles(_folder.File("ocf/actions"), "*.run").Single();
        var lines = File.ReadAllLines(path);
        lines[line] = text;
        File.WriteAllLines(path, lines);
    }

    private async Task LetGoAsync(string process)
    {
        await File.WriteAllTextAsync(_folder.File("go"), "", Cancel);
        await Eventually.TrueAsync(() => !Lives(process), $"the {process} has ended");
    }

    private async Task KillAsync(string process)
    {
        using var found = Process.GetProcessById(IdOf(process));
        found.Kill();
        await Eventually.TrueAsync(() => !Lives(process), $"the {process} has ended");
    }

    private string[] Log() => File.ReadAllLines(_folder.File("log"));

    private int IdOf(string process) =>
        int.Parse(File.ReadAllText(_folder.File(process)), CultureInfo.InvariantCulture);

    private bool Lives(string process)
    {
        try
        {
            return !File.ReadAllText($"/proc/{IdOf(process)}/stat").Split(") ")[^1].StartsWith('Z');
        }
        catch (IOException)
        {
            return false;
        }
    }
}
