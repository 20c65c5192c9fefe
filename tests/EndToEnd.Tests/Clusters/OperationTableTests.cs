using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Processes;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>Each operation has the same outcome through mkctl, the console and a bare call.</summary>
/// <remarks>The console's column is <c>src/Console/tests/table.test.js</c>.</remarks>
public sealed class OperationTableTests : InstancesTest
{
    private const string Gateway = "microkernel-etcd-gateway";

    private const string Daemon = """
        kind: Resource
        metadata: { name: daemon }
        spec: { agent: "process:daemon", parameters: { program: /bin/sleep, arguments: infinity } }
        """;

    /// <summary>Without Patroni there is no primary, so a restart is refused.</summary>
    private const string Database = """
        { kind: Secret, metadata: { name: pg-passwords }, spec: { values: { password: sesame } } }
        ---
        kind: Resource
        metadata: { name: pg, labels: { postgres: pg, postgres-port: "5432" } }
        spec:
          agent: etcd:gateway
          parameters: { user: patroni, prefix: /pg/, leader-key: /pg/leader }
          secretParameters: { password: { secret: pg-passwords, key: password } }
          clone: { promotable: {} }
        ---
        kind: Resource
        metadata: { name: pg-patroni, labels: { postgres: pg } }
        spec: { agent: "ocf:heartbeat:Dummy", clone: {} }
        ---
        kind: Resource
        metadata: { name: pg-ip, labels: { postgres: pg } }
        spec: { agent: "ocf:heartbeat:Dummy" }
        """;

    /// <summary>A colleague stops a resource while mkctl waits at its question, which needs a terminal.</summary>
    private const string StaleResume = """
        /usr/bin/python3 - <<'END'
        import os, pty, subprocess
        keyboard, terminal = pty.openpty()
        resume = subprocess.Popen(["mkctl", "resume"], stdin=terminal, stdout=terminal, stderr=terminal)
        os.close(terminal)
        shown = b""
        def read_until(text):
            global shown
            while text not in shown:
                try:
                    shown += os.read(keyboard, 4096)
                except OSError:
                    raise SystemExit(f"mkctl has ended without {text}: {shown}")
        read_until(b"[y/N]")
        subprocess.run(["mkctl", "apply", "-f", "/run/host/stopped.yaml"], check=True)
        os.write(keyboard, b"y\n")
        read_until(b"the cluster has changed")
        print(shown.decode(errors="replace"))
        raise SystemExit(0 if resume.wait() else "mkctl has succeeded")
        END
        """;

    private static readonly string[] HostNames = ["vapp1", "vapp2"];

    private static readonly Dictionary<string, Row> Table = new()
    {
        ["signal"] = new(
            StartPythonDriversAsync, DeclareDaemonAsync, "mkctl agent run daemon signal name=CONT --yes",
            calls => calls.InstructAsync("daemon", "signal", "name", "CONT"), AssertSignalledAsync),
        ["restart"] = new(
            StartSidecarsAsync, DeclareDatabaseAsync, "mkctl restart pg || [ $? = 4 ]",
            calls => calls.RunJobAsync(new() { RestartDatabase = new() { Database = "pg" } }), AssertSparedAsync),
        ["delete"] = new(
            StartSidecarsAsync, DeclareDatabaseAsync, "mkctl postgres delete pg",
            calls => calls.RunJobAsync(new() { DeleteDatabase = new() { Database = "pg" } }), AssertDeletedAsync),
        ["stale"] = new(
            _ => Task.CompletedTask, HoldClusterAsync, StaleResume,
            calls => calls.EndMaintenanceAsync(stoppedMeanwhile: "free"), AssertRefusedAsync),
    };

    [Theory]
    [InlineData("signal")]
    [InlineData("restart")]
    [InlineData("delete")]
    [InlineData("stale")]
    public async Task Operation_ThroughMkctlTheConsoleAndABareCall_HasTheSameOutcome(string operation)
    {
        var row = Table[operation];
        await ConsoleTests.BuildAsync();
        await using var running = await StartClusterAsync();
        using var channel = await CoreSocket.OpenAsync(running.Observer.Host);
        var calls = new BareCalls(channel, Patience, Cancellation);
        await row.Install(running);
        (string Name, Func<Task<string>> Run)[] clients =
        [
            ("mkctl", () => running.Observer.ShellAsync($"exec 2>&1\n{row.Script}")),
            ("the console", () => PlayAsync(running, operation)),
            ("a bare call", () => row.Call(calls)),
        ];

        foreach (var (name, run) in clients)
        {
            TestContext.Current.TestOutputHelper?.WriteLine($"{operation} through {name}");
            await row.Prepare(running);
            var earlierJobs = (await calls.ListJobsAsync()).Count;

            var report = await run();

            await row.Check(running, new Outcome(report, [.. (await calls.ListJobsAsync()).Skip(earlierJobs)]));
        }
    }

    private static async Task<string> PlayAsync(TestCluster<WebStack> running, string operation)
    {
        using var folder = new TestFolder();
        await ConsoleTests.PlayOnAsync(running, "table", $"OPERATION={operation}", $"REPORT={folder.File("report")}");
        return await File.ReadAllTextAsync(folder.File("report"), Cancellation);
    }

    private static async Task StartPythonDriversAsync(TestCluster<WebStack> running)
    {
        foreach (var host in HostNames.Select(name => running.Lab[name]))
        {
            var generate = Path.Combine(LabPaths.Repository, "samples", "drivers", "python", "generate.sh");
            (await Command.RunAsync(
                [generate, Path.Combine(host.Home, "generated")], timeout: Patience, cancellationToken: Cancellation))
                .EnsureSuccess();
            var driver = new HostService(host, "process-driver");
            driver.Install(
            [
                "env", "MICROKERNEL_GENERATED=/run/host/generated", "PROCESS_PID_DIR=/run/host/pids",
                "/usr/bin/python3", "-B", $"{LabPaths.RepositoryOnHost}/samples/drivers/python/process_driver.py",
                "--driver-dir", CoreConfiguration.DriverDirectory,
            ]);
            await driver.StartAsync(Cancellation);
        }

        await WaitForDriverAsync(running, "process");
    }

    private static async Task StartSidecarsAsync(TestCluster<WebStack> running)
    {
        foreach (var name in HostNames)
        {
            var gateway = new HostService(running.Lab[name], Gateway);
            gateway.Install(
            [
                ClusterPrograms.OnHost(Gateway), "--driver-dir", CoreConfiguration.DriverDirectory,
                "--data-dir", "/run/host/gateway",
            ]);
            await gateway.StartAsync(Cancellation);
            await running.Nodes[name].InstallDriver(ClusterPrograms.Jobs).StartAsync(Cancellation);
        }

        await WaitForDriverAsync(running, "etcd");
        await WaitForDriverAsync(running, "jobs");
    }

    private static async Task WaitForDriverAsync(TestCluster<WebStack> running, string driver) =>
        await running.WaitForAsync(
            status => HostNames.Length == status.Nodes.Count(
                node => node.Drivers.Any(one => one.Name == driver && one.State == DriverState.Active)),
            $"the driver {driver} on both hosts");

    private static async Task DeclareDaemonAsync(TestCluster<WebStack> running)
    {
        await DeclareAsync(running, Daemon);
        await running.WaitForAsync(status => Find(status, "daemon").State == RunState.Started, "the daemon");
    }

    private static async Task DeclareDatabaseAsync(TestCluster<WebStack> running)
    {
        await DeclareAsync(running, Database);
        await running.WaitForAsync(IsDatabaseUp, "all parts of pg");
    }

    private static bool IsDatabaseUp(GetStatusResponse status) =>
        RunsOn(status, "pg", HostNames) && RunsOn(status, "pg-patroni", HostNames)
        && Find(status, "pg-ip").State == RunState.Started;

    private static async Task HoldClusterAsync(TestCluster<WebStack> running)
    {
        var stopped = Path.Combine(running.Observer.Host.Home, "stopped.yaml");
        await File.WriteAllTextAsync(stopped, Free("Stopped"), Cancellation);
        await DeclareAsync(running, Free("Started"));
        await running.WaitForAsync(status => Find(status, "free").State == RunState.Started, "free running");
        await running.Observer.ShellAsync("mkctl maintenance on");
        await running.WaitForAsync(status => status.Maintenance, "the maintenance");

        static string Free(string role) => $$"""
            kind: Resource
            metadata: { name: free }
            spec: { agent: "ocf:heartbeat:Dummy", targetRole: {{role}} }
            """;
    }

    private static async Task AssertSignalledAsync(TestCluster<WebStack> running, Outcome outcome)
    {
        var status = await CoreSocket.StatusAsync(running.Observer.Host);
        var host = running.Nodes[Assert.Single(Find(status, "daemon").Nodes)];
        var process = await host.ShellAsync("cut -d ' ' -f 1 /run/host/pids/*.pid");
        Assert.Matches($@"pid\W+{process}\b", outcome.Report);
    }

    private static async Task AssertSparedAsync(TestCluster<WebStack> running, Outcome outcome)
    {
        var job = Assert.Single(outcome.Jobs);
        Assert.Equal((JobSpec.WorkOneofCase.RestartDatabase, JobState.Failed), (job.Spec.WorkCase, job.State));
        Assert.Contains("because it has no primary", outcome.Report, StringComparison.Ordinal);
        Assert.True(IsDatabaseUp(await CoreSocket.StatusAsync(running.Observer.Host)), "A part of pg has stopped.");
    }

    private static async Task AssertDeletedAsync(TestCluster<WebStack> running, Outcome outcome)
    {
        var job = Assert.Single(outcome.Jobs);
        Assert.Equal((JobSpec.WorkOneofCase.DeleteDatabase, JobState.Succeeded), (job.Spec.WorkCase, job.State));
        await running.WaitForAsync(
            status => !status.Resources.Any(one => one.Name is "pg" or "pg-patroni" or "pg-ip"), "no part of pg");
    }

    private static async Task AssertRefusedAsync(TestCluster<WebStack> running, Outcome outcome)
    {
        var status = await running.WaitForAsync(now => Find(now, "free").Disabled, "the colleague's change");
        Assert.Contains("the cluster has changed", outcome.Report, StringComparison.Ordinal);
        Assert.True(status.Maintenance, "The outdated confirmation has ended the maintenance.");
        Assert.NotEmpty(Find(status, "free").Nodes);
    }

    /// <summary>One operation. Each client finds the cluster as <c>Prepare</c> leaves it.</summary>
    private sealed record Row(
        Func<TestCluster<WebStack>, Task> Install,
        Func<TestCluster<WebStack>, Task> Prepare,
        string Script,
        Func<BareCalls, Task<string>> Call,
        Func<TestCluster<WebStack>, Outcome, Task> Check);

    /// <summary>What a client has reported, and the jobs that it has started.</summary>
    private sealed record Outcome(string Report, IReadOnlyList<Job> Jobs);
}
