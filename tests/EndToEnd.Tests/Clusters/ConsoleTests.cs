using System.Net;
using System.Net.Sockets;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Playground;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>The console in a real browser: <c>src/Console/tests</c> says what is done there.</summary>
public sealed class ConsoleTests : InstancesTest
{
    /// <summary>For packages from a registry, and for a browser on a busy machine.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(30);

    [Fact]
    public async Task Pages_OfClustersMadeUp_AreReadableQuickAndOpenToAll()
    {
        await BuildAsync();
        await PlayAsync("scripted");
    }

    [Fact]
    public async Task Tasks_OfPeople_AreDoneInTheBrowser()
    {
        await BuildAsync();
        await using var running = await StartClusterAsync();
        await ApplyAsync(running, "migration.yaml");
        using var end = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        var port = TestPorts.Reserve();
        var observer = running.Lab.Topology.Network(LabTopology.Service).AddressOf(running.Observer.Host.Spec);
        var proxy = new Proxy(running.Lab.RelaySocket).ServeAsync(
            port, IPEndPoint.Parse($"{observer}:{CoreConfiguration.ApiPort}"), end.Token);

        await PlayAsync(
            "tasks", $"CONSOLE_URL=https://127.0.0.1:{port}/", $"CONSOLE_ADMIN={await TokenAsync(running, "admin")}",
            $"CONSOLE_OPERATOR={await TokenAsync(running, "operator")}", $"CONSOLE_VIEWER={await TokenAsync(running, "viewer")}");

        await end.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => proxy);
    }

    [Fact]
    public async Task FirstRun_InTheBrowserOfAnEmptyHost_FoundsAClusterThatASecondHostJoins()
    {
        await BuildAsync();
        await using var lab = await StartLabAsync();
        foreach (var host in (string[])["vapp1", "vapp2"])
        {
            new HostService(lab[host], ClusterPrograms.HeartbeatDriver).Install([ClusterPrograms.OnHost(ClusterPrograms.HeartbeatDriver)]);
        }

        await lab.TurnOnAsync(Cancellation);
        var (client, core) = (ClusterPrograms.OnHost(ClusterPrograms.Client), ClusterPrograms.OnHost(ClusterPrograms.Core));
        var line = Path.Combine(lab["vapp1"].Home, "join");

        var played = lab["vapp1"].ExecuteAsync(
            [
                "env", $"PATH={Environment.GetEnvironmentVariable("PATH")}", $"MKCTL={client}", $"CORE={core}",
                $"SCREENSHOTS={Environment.GetEnvironmentVariable("SCREENSHOTS")}", "JOIN_FILE=/run/host/join", ClusterNode.ConsoleDirectory,
                "node", "--test", $"{LabPaths.RepositoryOnHost}/src/Console/tests/setup.test.js",
            ],
            Timeout, Cancellation);
        await Eventually.TrueAsync(
            () => played.IsCompleted || new FileInfo(line) is { Exists: true, Length: > 0 }, "a line to join with", (int)Timeout.TotalSeconds);
        if (!played.IsCompleted)
        {
            var join = $"{Path.GetDirectoryName(client)}/{await File.ReadAllTextAsync(line, Cancellation)}"
                + $"setsid {core} --config /etc/microkernel/microkerneld.yaml >/dev/null 2>&1 </dev/null &";
            (await lab["vapp2"].ExecuteAsync(["sh", "-ec", join], Patience, Cancellation)).EnsureSuccess();
        }

        Assert.True((await played).ExitCode == 0, (await played).Output + (await played).Error);
    }

    private static async Task BuildAsync()
    {
        Assert.SkipUnless(File.Exists("/usr/bin/chromium"), "Chromium is not installed (make deps)");
        (await Command.RunAsync(
            [Path.Combine(LabPaths.Repository, "packaging", "build-console")], timeout: Timeout, cancellationToken: Cancellation))
            .EnsureSuccess();
    }

    private static async Task PlayAsync(string file, params string[] variables)
    {
        var played = await Command.RunAsync(
            ["env", .. variables, "node", "--test", Path.Combine(LabPaths.Repository, "src", "Console", "tests", $"{file}.test.js")],
            timeout: Timeout, cancellationToken: Cancellation);
        TestContext.Current.TestOutputHelper?.WriteLine(played.Output);
        Assert.True(played.ExitCode == 0, played.Output);
    }

    private static async Task<string> TokenAsync(RunningCluster running, string role) =>
        (await running.Observer.MkctlAsync("token", "create", "--role", role, "--name", $"{role}s", "--output", "name"))
        .EnsureSuccess().Output.Trim();
}
