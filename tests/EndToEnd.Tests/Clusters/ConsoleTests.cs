using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Playground;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Topology;
using Microkernel.Model;
using Microkernel.Model.Goals;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>The console in a real browser: <c>src/Console/tests</c> says what is done there.</summary>
public sealed class ConsoleTests : InstancesTest
{
    /// <summary>For packages from a registry, and for a browser on a busy machine.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(30);

    [Theory]
    [InlineData("pages")]
    [InlineData("truth")]
    [InlineData("forms")]
    [InlineData("input")]
    [InlineData("recipes")]
    [InlineData("operations")]
    public async Task Pages_OfClustersMadeUp_AreTrueQuickAndOpenToAll(string file)
    {
        await BuildAsync();
        await PlayAsync(file);
    }

    [Fact]
    [Expects(Harm.Fencing)]
    public Task DailyTasks_OfTheManual_AreDoneWithoutYamlOrShell() => PlayOnClusterAsync("daily");

    [Fact]
    [Expects(Harm.Fencing)]
    public Task Tasks_MovesAndAFailover_AreDoneInTheBrowser() =>
        PlayOnClusterAsync("tasks", "migration.yaml", "promotable.yaml");

    [Fact]
    public async Task Situations_GetTheSameAnswerFromMkctlTheConsoleAndABareCall()
    {
        await BuildAsync();
        await using var running = await StartClusterAsync();
        await running.Observer.ShellAsync("""
            for name in pinned manual free; do
                mkctl create resource $name ocf:heartbeat:Dummy --wait; mkctl move $name vapp1 --wait
            done
            mkctl ban pinned vapp2; mkctl unmanage manual --wait
            """);
        (string Command, string Clicks, V1.GetPlanRequest Call, string? Obstacle)[] table =
        [
            ("ban pinned vapp1", "Resources/pinned/Ban from a node", Ban("pinned"), "pinned would be stopped"),
            ("ban manual vapp1", "Resources/manual/Ban from a node", Ban("manual"), "manual stays on vapp1"),
            ("ban free vapp1", "Resources/free/Ban from a node", Ban("free"), null),
            ("move pinned vapp2", "Resources/pinned/Move", Move("pinned"), "pinned cannot move"),
            ("move free vapp2", "Resources/free/Move", Move("free"), null),
            ("standby vapp1", "Nodes/vapp1/Put into standby", new() { StandbyNodes = { "vapp1" } }, "manual stays"),
            ("standby vapp2", "Nodes/vapp2/Put into standby", new() { StandbyNodes = { "vapp2" } }, null),
            ("node down vapp1", "Nodes/vapp1/Take out of service", Leave("vapp1"), "manual stays"),
            ("node down vapp2", "Nodes/vapp2/Take out of service", Leave("vapp2"), null),
        ];
        using var channel = await CoreSocket.OpenAsync(running.Observer.Host);
        var answers = new JsonArray();
        foreach (var (command, clicks, call, obstacle) in table)
        {
            var plan = await new V1.OperationService.OperationServiceClient(channel)
                .GetPlanAsync(call, cancellationToken: Cancellation);
            Assert.Matches(obstacle ?? "^$", string.Concat(plan.Obstacles));
            foreach (var line in new[] { $"{command} --dry-run", command }.Take(obstacle is null ? 1 : 2))
            {
                var run = await running.Observer.MkctlAsync(line.Split(' '));
                Assert.Equal((line, obstacle is null ? 0 : 4), (line, run.ExitCode));
                Assert.All(plan.Obstacles, one => Assert.Contains(one, run.Output + run.Error));
            }

            answers.Add(new JsonObject { ["clicks"] = clicks, ["obstacles"] = new JsonArray([.. plan.Obstacles]) });
        }

        await PlayOnAsync(running, "situations", $"SITUATIONS={answers.ToJsonString()}");

        static V1.GetPlanRequest Ban(string name) => new()
        {
            Objects = { Bans.Create(name, "vapp1", V1.Role.Unspecified) },
            Goal = Goal.Of(V1.ResourceTarget.Stopped, [name], "vapp1"),
            Assess = true,
        };
        static V1.GetPlanRequest Move(string name) =>
            new() { Moves = { new V1.MoveRequest { Resource = name, Node = "vapp2" } } };
        static V1.GetPlanRequest Leave(string node) => new() { CheckedLeave = new() { Node = node, Leave = true } };
    }

    [Fact]
    public async Task Sidecar_ItsJobIsCancelledAndItsRecipeApplied_InTheBrowser()
    {
        await BuildAsync();
        await using var running = await StartClusterAsync();
        foreach (var node in running.Nodes.Values)
        {
            await node.InstallDriver(ClusterPrograms.Jobs).StartAsync(Cancellation);
            await node.InstallDriver(ClusterPrograms.Drill).StartAsync(Cancellation);
        }

        await running.WaitForAsync(
            Scenario.Observer,
            status => status.Nodes.All(node =>
                node.Drivers.Count(one => one is { Name: "jobs" or "drill", State: V1.DriverState.Active }) == 2),
            "both sidecars on each node", Patience);
        var patch = running.Observer.Host.ExecuteAsync(
            [
                ClusterPrograms.OnHost(ClusterPrograms.Client), "node", "patch", "--node", "vapp2", "--yes",
                "--no-reboot", "--allow-warnings", "--", "sleep", "infinity",
            ],
            Timeout, Cancellation);

        await PlayOnAsync(running, "jobs");

        Assert.Contains("cancelled", (await patch).Error, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task FirstRun_InTheBrowserOfAnEmptyHost_FoundsAClusterThatASecondHostJoins()
    {
        await BuildAsync();
        await using var lab = await StartLabAsync();
        foreach (var host in (string[])["vapp1", "vapp2"])
        {
            new HostService(lab[host], ClusterPrograms.HeartbeatDriver)
                .Install([ClusterPrograms.OnHost(ClusterPrograms.HeartbeatDriver)]);
        }

        await lab.TurnOnAsync(Cancellation);
        var (client, core) =
            (ClusterPrograms.OnHost(ClusterPrograms.Client), ClusterPrograms.OnHost(ClusterPrograms.Core));
        var line = Path.Combine(lab["vapp1"].Home, "join");

        var played = lab["vapp1"].ExecuteAsync(
            [
                "env", $"PATH={Environment.GetEnvironmentVariable("PATH")}", $"MKCTL={client}", $"CORE={core}",
                $"SCREENSHOTS={Environment.GetEnvironmentVariable("SCREENSHOTS")}", "JOIN_FILE=/run/host/join",
                ClusterNode.ConsoleDirectory, $"MICROKERNEL_MKCTL={client}",
                "node", "--test", $"{LabPaths.RepositoryOnHost}/src/Console/tests/setup.test.js",
            ],
            Timeout, Cancellation);
        await Eventually.TrueAsync(
            () => played.IsCompleted || new FileInfo(line) is { Exists: true, Length: > 0 }, "a line to join with",
            (int)Timeout.TotalSeconds);
        if (!played.IsCompleted)
        {
            var join = $"{Path.GetDirectoryName(client)}/{await File.ReadAllTextAsync(line, Cancellation)}"
                + $"setsid {core} --config /etc/microkernel/microkerneld.yaml >/dev/null 2>&1 </dev/null &";
            (await lab["vapp2"].ExecuteAsync(["sh", "-ec", join], Patience, Cancellation)).EnsureSuccess();
        }

        Assert.True((await played).ExitCode == 0, (await played).Output + (await played).Error);
    }

    internal static async Task BuildAsync()
    {
        Assert.SkipUnless(File.Exists("/usr/bin/chromium"), "Chromium is not installed (make deps)");
        (await Command.RunAsync(
            [Path.Combine(LabPaths.Repository, "packaging", "build-console")], timeout: Timeout,
            cancellationToken: Cancellation))
            .EnsureSuccess();
    }

    private static async Task PlayOnClusterAsync(string file, params string[] samples)
    {
        await BuildAsync();
        await using var running = await StartClusterAsync();
        foreach (var node in running.Nodes.Values)
        {
            await Notifications.Receivers.StartSidecarAsync(node.Host);
        }

        foreach (var sample in samples)
        {
            await ApplyAsync(running, sample);
        }

        await PlayOnAsync(running, file);
    }

    internal static async Task PlayOnAsync(TestCluster<WebStack> running, string file, params string[] variables)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        var network = running.Lab.Topology.Network(LabTopology.Service);
        var ports = running.Nodes.Keys.ToDictionary(node => node, _ => TestPorts.Reserve());
        var proxies = Task.WhenAll(ports.Select(port => new Proxy(running.Lab.RelaySocket).ServeAsync(
            port.Value,
            IPEndPoint.Parse($"{network.AddressOf(running[port.Key].Host.Spec)}:{CoreConfiguration.ApiPort}"),
            end.Token)));

        string[] access =
        [
            $"CONSOLE_PORTS={string.Join(',', ports.Select(port => $"{port.Key}={port.Value}"))}",
            $"CONSOLE_ADMIN={await TokenAsync(running, "admin")}",
            $"CONSOLE_OPERATOR={await TokenAsync(running, "operator")}",
            $"CONSOLE_VIEWER={await TokenAsync(running, "viewer")}",
        ];
        await PlayAsync(file, [.. access, .. variables]);

        await end.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => proxies);
    }

    internal static async Task PlayAsync(string file, params string[] variables)
    {
        var played = await Command.RunAsync(
            ["env", .. variables, "node", "--test", Path.Combine(
                LabPaths.Repository, "src", "Console", "tests", $"{file}.test.js")],
            timeout: Timeout, cancellationToken: Cancellation);
        TestContext.Current.TestOutputHelper?.WriteLine(played.Output);
        Assert.True(played.ExitCode == 0, played.Output);
    }

    private static async Task<string> TokenAsync(TestCluster<WebStack> running, string role) =>
        (await running.Observer.MkctlAsync("token", "create", "--role", role, "--name", $"{role}s", "--output", "name"))
        .EnsureSuccess().Output.Trim();
}
