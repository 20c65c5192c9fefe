using System.Diagnostics;
using System.Globalization;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf.Tests.Watching;

/// <summary>The driver asks for a monitor when a daemon ends that nobody told it of.</summary>
public sealed class FailureWatchTests : IDisposable
{
    private const string RestartOfInterface = "address flush dev svc0\naddress add 10.99.7.1/24 dev svc0";

    private readonly TestFolder _folder = new();
    private readonly string _script;

    // Its daemon has a name of its own, and keeps neither the script's environment nor its session.
    public FailureWatchTests()
    {
        var name = "d" + Guid.NewGuid().ToString("N")[..12];
        var program = _folder.File($"bin/{name}");
        Directory.CreateDirectory(Path.GetDirectoryName(program)!);
        File.CreateSymbolicLink(program, "/bin/sleep");
        _script = _folder.Script(name, $$"""
            #!/bin/sh
            pid={{_folder.File("pid")}}
            case $1 in
            start) env -i setsid {{program}} 600 >/dev/null 2>&1 & echo $! >$pid
                until grep -qx {{name}} /proc/$!/comm; do sleep 0.01; done;;
            stop) [ ! -e $pid ] || kill -KILL $(cat $pid); rm -f $pid;;
            status) [ -e $pid ] && grep -q 'State:.[^Z]' /proc/$(cat $pid)/status && exit 0; echo >>$pid.missed; exit 3;;
            restart) kill $(cat $pid); until [ -e $pid.missed ]; do sleep 0.01; done; $0 start
                until [ -e $pid.judged ] || [ ! -e $pid ]; do sleep 0.01; done;;
            esac
            """);
    }

    private int Daemon => int.Parse(File.ReadAllText(_folder.File("pid")), CultureInfo.InvariantCulture);

    public void Dispose()
    {
        if (File.Exists(_folder.File("pid")) && HostProcess.Find(Daemon) is { } left
            && left.Name == Path.GetFileName(_script))
        {
            left.Kill();
        }

        _folder.Dispose();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Daemon_Killed_IsReportedWhoeverStartedIt(bool byTheCluster)
    {
        await using var driver = await StartAsync();
        using var reports = await Reports.OpenAsync(driver.Driver);
        if (byTheCluster)
        {
            await ActAsync(driver, ResourceAction.Start);
        }
        else
        {
            Subprocess.Run(_script, "start").Succeeded();
        }

        await ActAsync(driver, ResourceAction.Monitor);

        await KillAsync(driver, reports);
    }

    [Fact]
    public async Task Daemon_ReplacedByAnother_IsMonitoredTwiceAndTheNewOneIsWatched()
    {
        await using var driver = await StartRunningAsync();
        using var reports = await Reports.OpenAsync(driver.Driver);
        var old = Daemon;

        Subprocess.Run(_script, "start").Succeeded();
        Kill(old);
        await reports.UntilAsync("has ended");
        await ActAsync(driver, ResourceAction.Monitor);
        await reports.UntilAsync("found no failure");
        await ActAsync(driver, ResourceAction.Monitor);

        await KillAsync(driver, reports);
    }

    [Fact]
    public async Task Daemon_StoppedByTheCluster_IsNotReported()
    {
        await using var driver = await StartRunningAsync();
        using var reports = await Reports.OpenAsync(driver.Driver);
        var stopped = Daemon;

        await ActAsync(driver, ResourceAction.Stop);
        await ActAsync(driver, ResourceAction.Start);

        var reasons = await reports.UntilAsync(change => change.State == ResourceState.Stopped);
        reasons.AddRange(await reports.UntilAsync(change => change.State == ResourceState.Started));
        Assert.DoesNotContain(reasons, reason => reason.Contains($"(process {stopped})", StringComparison.Ordinal));
    }

    [Fact]
    public async Task NewInstance_AsksForAMonitorOfWhatTheOldOneWatched_AndWatchesIt()
    {
        await (await StartRunningAsync()).DisposeAsync();

        await using var driver = await StartAsync();
        using var reports = await Reports.OpenAsync(driver.Driver);

        Assert.Equal(("r1", ResourceState.Unspecified), Assert.Single(
            reports.Snapshot.Select(one => (one.Resource, one.State))));
        await ActAsync(driver, ResourceAction.Monitor);
        await KillAsync(driver, reports);
    }

    [Fact]
    public async Task Address_DeletedAgainAndAgain_IsReportedOnceUntilTheNextMonitor()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root for a network namespace");
        using var network = new Processes.TestNetwork();
        _folder.Script("ocf/resource.d/test/Any", "#!/bin/sh\n");
        await using var driver = await DriverProcess.StartAsync(
            "ocf", _folder.Path, network.Name, 1, "--ocf-root", _folder.File("ocf"), "--state-dir",
            _folder.File("state"));
        using var reports = await Reports.OpenAsync(driver.Driver);
        foreach (var (resource, address) in ((string, string)[])[("flapping", "10.99.7.150"), ("last", "fd00:0::7")])
        {
            var probe = OcfDriver.Request("ocf:test:Any", ResourceAction.Monitor, ("anything", address));
            probe.Resource = resource;
            await driver.ExecuteAsync(probe);
        }

        await File.WriteAllLinesAsync(
            _folder.File("batch"),
            from address in Enumerable.Repeat("10.99.7.150/24", 20).Prepend("10.99.7.9/24").Append("fd00::7/64")
            from verb in (string[])["add", "delete"]
            select $"address {verb} {address} dev {Processes.TestNetwork.Interface}",
            TestContext.Current.CancellationToken);
        Subprocess.Run("/usr/sbin/ip", "-n", network.Name, "-batch", _folder.File("batch")).Succeeded();

        Assert.Equal(
            ["the address 10.99.7.150 was deleted", "the address fd00::7 was deleted"],
            await reports.UntilAsync(change => change is { Resource: "last", State: ResourceState.Unspecified }));
    }

    /// <summary>The daemon comes back only after a monitor has missed it.</summary>
    [Theory]
    [InlineData("true", Outcome.Ok)]
    [InlineData("false", Outcome.NotRunning)]
    public async Task Daemon_RestartedByItsInitScript_IsWaitedForIfItIsManaged(string isManaged, Outcome expected)
    {
        await using var driver = await StartRunningAsync();
        using var reports = await Reports.OpenAsync(driver.Driver);
        var restart = Subprocess.RunAsync(_script, ["restart"]);
        await reports.UntilAsync($"(process {Daemon}) has ended");

        var found = await driver.Resources.ExecuteAsync(
            Recurring("lsb:" + _script, isManaged), cancellationToken: TestContext.Current.CancellationToken);

        await File.WriteAllTextAsync(_folder.File("pid.judged"), "", TestContext.Current.CancellationToken);
        await restart;
        Assert.Equal(expected, found.Outcome);
    }

    [Theory]
    [InlineData(9, false)]
    [InlineData(11 + 128, false)]
    [InlineData(15, true)]
    [InlineData(0, true)]
    public void Daemon_ThatHasEnded_IsWaitedForUnlessItCrashed(int status, bool waits) =>
        Assert.Equal(waits, Disturbance.MayPass("lsb:any", Outcome.NotRunning, Disturbance.SignOf(status)));

    [Theory]
    [InlineData("address delete 10.99.7.150/24 dev svc0", "true", Outcome.NotRunning)]
    [InlineData("address delete 10.99.7.150/24 dev svc0", "true", Outcome.Ok, "systemd-networkd")]
    [InlineData(RestartOfInterface, "true", Outcome.Ok)]
    [InlineData(RestartOfInterface, "false", Outcome.NotRunning)]
    public async Task Address_Lost_IsPutBackOnlyAfterWorkOnItsInterface(
        string commands, string isManaged, Outcome expected, string daemon = "other")
    {
        const string Agent = "ocf:heartbeat:IPaddr2";
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root for a network namespace");
        using var network = new Processes.TestNetwork();
        await using var driver = await DriverProcess.StartAsync(
            "ocf", _folder.Path, network.Name, 1, "--state-dir", _folder.File("state"));
        using var reports = await Reports.OpenAsync(driver.Driver);
        var program = _folder.Script(daemon, "#!/bin/sh\nread -r line\n");
        using var running = Subprocess.Start(
            new ProcessStartInfo("/usr/sbin/ip", ["netns", "exec", network.Name, program])
            {
                RedirectStandardInput = true,
            });
        await using var input = running.StandardInput;
        (string, string)[] parameters = [("ip", "10.99.7.150"), ("cidr_netmask", "24"), ("arp_count", "1")];
        Subprocess.Run("/usr/sbin/ip", "-n", network.Name, "address", "add", "10.99.7.150/24", "dev", "svc0")
            .Succeeded();
        await driver.ExecuteAsync(Recurring(Agent, isManaged, parameters));

        await File.WriteAllTextAsync(_folder.File("batch"), commands, TestContext.Current.CancellationToken);
        Subprocess.Run("/usr/sbin/ip", "-n", network.Name, "-batch", _folder.File("batch")).Succeeded();
        await reports.UntilAsync("was deleted");

        Assert.Equal(expected, (await driver.ExecuteAsync(Recurring(Agent, isManaged, parameters))).Outcome);
        Assert.Equal(expected == Outcome.Ok, network.Addresses().Contains("10.99.7.150", StringComparison.Ordinal));
    }

    private static ExecuteRequest Recurring(string agent, string isManaged, params (string, string)[] parameters) =>
        new(OcfDriver.Request(agent, ResourceAction.Monitor, parameters))
        {
            Timeout = new() { Seconds = 120 },
            Meta = { ["interval"] = "10000", ["is-managed"] = isManaged },
        };

    /// <summary>Kills the daemon, and monitors as the core would until that finds it dead.</summary>
    private async Task KillAsync(TestDriver driver, Reports reports)
    {
        Kill(Daemon);
        do
        {
            await reports.UntilAsync("has ended");
        }
        while ((await driver.ActAsync("lsb:" + _script, ResourceAction.Monitor)).Outcome != Outcome.NotRunning);
    }

    private static void Kill(int id)
    {
        using var process = Process.GetProcessById(id);
        process.Kill();
    }

    private Task<TestDriver> StartAsync() => OcfDriver.StartAsync(stateDirectory: _folder.File("state"));

    private async Task<TestDriver> StartRunningAsync()
    {
        var driver = await StartAsync();
        await ActAsync(driver, ResourceAction.Start);
        await ActAsync(driver, ResourceAction.Monitor);
        return driver;
    }

    private async Task ActAsync(TestDriver driver, ResourceAction action) =>
        Assert.Equal(Outcome.Ok, (await driver.ActAsync("lsb:" + _script, action)).Outcome);
}
