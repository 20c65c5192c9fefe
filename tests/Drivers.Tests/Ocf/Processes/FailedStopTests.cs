using System.Diagnostics;
using System.Globalization;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf.Tests.Processes;

/// <summary>The first stop deletes the pid file and fails. From then on the agent finds nothing.</summary>
public sealed class FailedStopTests : IDisposable
{
    private const string Ocf = "ocf:test:service", Lsb = "lsb:service";

    private readonly TestFolder _folder = new();
    private readonly string _resource = $"ledger-{Guid.NewGuid():N}";
    private readonly List<Process> _daemons = [];

    public FailedStopTests()
    {
        foreach (var (path, notRunning) in new[] { ("resource.d/test/service", 7), ("init.d/service", 3) })
        {
            _folder.Script(path, $$"""
                #!/bin/sh
                cd {{_folder.Path}}
                case $1 in
                start) touch pid; . ./start;;
                stop) [ ! -e pid ] || { rm pid; exit 1; };;
                *) [ -e pid ] || exit {{notRunning}};;
                esac
                """);
        }
    }

    public void Dispose()
    {
        EndDaemons();
        _folder.Dispose();
    }

    [Theory]
    [InlineData(Ocf, "")]
    [InlineData(Ocf, "env -i")]
    [InlineData(Lsb, "")]
    [InlineData(Lsb, "env -i")]
    public async Task Stop_AfterAFailedOneWhileTheDaemonLives_FailsInEachDriver(string agent, string environment)
    {
        _folder.Script("start", $"{environment} setsid sleep 600 <&- >&- 2>&- & echo $! > daemon");
        await using (var first = await StartDriverAsync())
        {
            await ActAsync(first, agent, ResourceAction.Start);
            var id = File.ReadAllText(Path.Combine(_folder.Path, "daemon"));
            _daemons.Add(Process.GetProcessById(int.Parse(id, CultureInfo.InvariantCulture)));
            Assert.Equal(Outcome.Failed, (await ActAsync(first, agent, ResourceAction.Stop)).Outcome);
        }

        await using var driver = await StartDriverAsync();

        var probe = await ActAsync(driver, agent, ResourceAction.Monitor);
        var stop = await ActAsync(driver, agent, ResourceAction.Stop);

        Assert.Equal((Outcome.NotRunning, ResourceState.Failed), (probe.Outcome, probe.State));
        Assert.Equal(Outcome.Failed, stop.Outcome);
        Assert.Contains("is still there", stop.Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Ocf, "OCF_RESOURCE_INSTANCE")]
    [InlineData(Lsb, "MICROKERNEL_RESOURCE")]
    public async Task Stop_AfterAFailedOne_SucceedsOnceTheDaemonIsGone(string agent, string mark)
    {
        _folder.Script("pid", "");
        _daemons.Add(Subprocess.Start(new ProcessStartInfo("sleep", "600") { Environment = { [mark] = _resource } }));
        await using var driver = await StartDriverAsync();
        await ActAsync(driver, agent, ResourceAction.Monitor);
        await ActAsync(driver, agent, ResourceAction.Stop);
        Assert.Equal(Outcome.Failed, (await ActAsync(driver, agent, ResourceAction.Stop)).Outcome);

        EndDaemons();

        Assert.Equal(Outcome.Ok, (await ActAsync(driver, agent, ResourceAction.Stop)).Outcome);
    }

    [Theory]
    [InlineData(Ocf)]
    [InlineData(Lsb)]
    public async Task Stop_AfterAFailedOne_IgnoresTheDaemonOfAResourceThatStartedMeanwhile(string agent)
    {
        // Each start waits for the other's daemon, so both daemons begin during both starts.
        _folder.Script("start", """
            name=${OCF_RESOURCE_INSTANCE:-$MICROKERNEL_RESOURCE}; touch began.$name
            until [ $(ls began.* | wc -l) = 2 ]; do sleep 0.01; done
            env -i setsid sleep 600 <&- >&- 2>&- & echo $! > daemon.$name
            until [ $(ls daemon.* | wc -l) = 2 ]; do sleep 0.01; done
            """);
        await using var driver = await StartDriverAsync();
        var neighbour = OcfDriver.Request(agent, ResourceAction.Start);
        neighbour.Resource = $"{_resource}-neighbour";
        await Task.WhenAll(
            ActAsync(driver, agent, ResourceAction.Start),
            driver.Resources.ExecuteAsync(neighbour, cancellationToken: TestContext.Current.CancellationToken)
                .ResponseAsync);
        _daemons.AddRange(new[] { _resource, neighbour.Resource }.Select(name => Process.GetProcessById(
            int.Parse(File.ReadAllText(Path.Combine(_folder.Path, $"daemon.{name}")), CultureInfo.InvariantCulture))));
        await ActAsync(driver, agent, ResourceAction.Monitor);
        await ActAsync(driver, agent, ResourceAction.Stop);

        _daemons[0].Kill();
        await _daemons[0].WaitForExitAsync(TestContext.Current.CancellationToken);

        Assert.Equal(Outcome.Ok, (await ActAsync(driver, agent, ResourceAction.Stop)).Outcome);
    }

    [Fact]
    public async Task Stop_OfAScriptThatFailsBecauseItsDaemonHasCrashed_Succeeds()
    {
        _folder.Script("pid", "");
        _daemons.Add(Subprocess.Start(
            new ProcessStartInfo("sleep", "600") { Environment = { ["MICROKERNEL_RESOURCE"] = _resource } }));
        await using var driver = await StartDriverAsync();
        await ActAsync(driver, Lsb, ResourceAction.Monitor);
        EndDaemons();

        Assert.Equal(Outcome.Ok, (await ActAsync(driver, Lsb, ResourceAction.Stop)).Outcome);
    }

    [Theory]
    [InlineData(Ocf)]
    [InlineData(Lsb)]
    public async Task Stop_AfterAFailedOneOfWhatLeavesNoTrace_FailsUntilTheClaimIsGone(string agent)
    {
        _folder.Script("pid", "");
        await using var driver = await StartDriverAsync();
        await ActAsync(driver, agent, ResourceAction.Monitor);
        await ActAsync(driver, agent, ResourceAction.Stop);

        var stop = await ActAsync(driver, agent, ResourceAction.Stop);
        var probe = await ActAsync(driver, agent, ResourceAction.Monitor, isClaimed: "false");

        Assert.Equal(Outcome.Failed, stop.Outcome);
        Assert.Contains("cannot show", stop.Reason, StringComparison.Ordinal);
        Assert.Equal(ResourceState.Stopped, probe.State);
    }

    [Fact]
    public async Task Stop_AfterAFailedOneOfAFileSystemThatIsStillMounted_Fails()
    {
        _folder.Script("pid", "");
        _folder.Script("resource.d/heartbeat/Filesystem", $"#!/bin/sh\n. {_folder.Path}/resource.d/test/service\n");
        await using var driver = await StartDriverAsync();
        await StopAsync();

        Assert.EndsWith("the mount /proc is still there", (await StopAsync()).Reason, StringComparison.Ordinal);

        Task<ExecuteResponse> StopAsync() =>
            driver.ActAsync("ocf:heartbeat:Filesystem", ResourceAction.Stop, ("directory", "/proc/"));
    }

    private void EndDaemons()
    {
        foreach (var daemon in _daemons)
        {
            daemon.Kill();
            daemon.WaitForExit();
            daemon.Dispose();
        }

        _daemons.Clear();
    }

    private Task<TestDriver> StartDriverAsync() => OcfDriver.StartAsync(
        _folder.Path, Path.Combine(_folder.Path, "init.d"), Path.Combine(_folder.Path, "state"),
        systemdDirectory: Path.Combine(_folder.Path, "no-systemd"));

    private async Task<ExecuteResponse> ActAsync(
        TestDriver driver, string agent, ResourceAction action, string isClaimed = "true")
    {
        var request = OcfDriver.Request(agent, action);
        request.Resource = _resource;
        request.Meta["is-claimed"] = isClaimed;
        return await driver.Resources.ExecuteAsync(request, cancellationToken: TestContext.Current.CancellationToken);
    }
}
