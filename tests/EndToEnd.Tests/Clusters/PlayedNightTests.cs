using System.Globalization;
using System.Text.RegularExpressions;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>
/// Many failures over three hosts, the last of them a loss of all power. Somebody who was asleep finds the cause of
/// each with mkctl alone. There are ten, and twenty in <c>make night</c>.
/// </summary>
[Expects(Harm.Fencing)]
public sealed class PlayedNightTests : ClusterTest
{
    private const string Witness = CoreConfiguration.Witness;

    private static readonly int Rounds = int.Parse(
        Environment.GetEnvironmentVariable("MICROKERNEL_NIGHT_ROUNDS") ?? "1", CultureInfo.InvariantCulture);

    /// <summary>A failure that lasts as long is one that an operator wants to hear of in the morning.</summary>
    private static readonly TimeSpan Lasting = TimeSpan.FromSeconds(15);

    private readonly List<(string What, DateTimeOffset Since, string Cause)> _failures = [];

    [Fact]
    public async Task Failures_AskedAboutInTheMorning_EachHasItsCause()
    {
        await using var running = await StartClusterAsync();
        var evening = DateTimeOffset.Now;
        for (var round = 0; round < Rounds; round++)
        {
            await PlayRoundAsync(running);
        }

        foreach (var node in (string[])["vapp1", "vapp2"])
        {
            await LosePowerAsync(running, node);
        }

        await MisconfigureAsync(running);
        await DisableAsync(running);
        await LoseAllPowerAsync(running);

        Assert.Equal((5 * Rounds) + 5, _failures.Count);
        var history = await AskAsync(running, "history", "--since", Text(evening));
        TestContext.Current.TestOutputHelper?.WriteLine(history);
        var lines = history.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => (Time: DateTimeOffset.Parse(line[..29], CultureInfo.InvariantCulture), Text: line))
            .ToList();
        foreach (var (what, since, cause) in _failures)
        {
            Assert.True(
                lines.Exists(line => line.Time >= since && line.Time < since + Patience
                    && Regex.IsMatch(line.Text, cause)),
                $"{what} at {since:HH:mm:ss}: no line of the history has '{cause}'");
        }

        var lost = _failures.First(failure => failure.What.StartsWith("power", StringComparison.Ordinal)).Since;
        var why = await AskAsync(running, "why", "http", "--at", Text(lost + TimeSpan.FromMinutes(1)));
        Assert.Matches("is lost|does not respond", why);
        var logs = await AskAsync(running, "logs", "ip-10.1.4.150", "--since", Text(evening));
        Assert.Contains("nosuch0", logs, StringComparison.Ordinal);
        var changes = await AskAsync(running, "history", "--since", Text(evening), "--kind", "changes");
        Assert.Contains("parameters.nic", changes, StringComparison.Ordinal);
        var replay = await AskAsync(running, "replay", "--at", Text(lost + TimeSpan.FromMinutes(1)));
        Assert.Contains("plans the same", replay, StringComparison.Ordinal);
    }

    /// <summary>Five things fail at once, each on a host of its own or beside the others.</summary>
    private async Task PlayRoundAsync(TestCluster<WebStack> running)
    {
        var (active, passive) = (await ActiveAsync(running), running.Passive);
        passive = active == running.Active ? passive : running.Active;
        Note("web server killed", "monitor of http");
        await running.Lab[active].ExecuteAsync(["sh", "-c", "kill -9 $(cat /run/httpd.pid)"]);
        Note("ring hb0 cut", "does not hear .* on ring hb0");
        await running.Lab.Links.IsolateAsync(passive, LabTopology.FirstRing);
        Note("driver ocf dead", $"Driver ocf on {passive}");
        await running[passive].Drivers[ClusterPrograms.OcfDriver].KillAsync(Cancellation);
        Note("driver fencing dead", $"Driver fencing on {Witness}");
        await running[Witness].Drivers[ClusterPrograms.FencingDriver].KillAsync(Cancellation);
        Note("core killed", $"the core of {active} started");
        await running[active].Core.KillAsync(Cancellation);
        await running[active].Core.StartAsync(Cancellation);

        await Task.Delay(Lasting, Cancellation);
        await running.Lab.Links.HealAsync();
        await running[passive].Drivers[ClusterPrograms.OcfDriver].StartAsync(Cancellation);
        await running[Witness].Drivers[ClusterPrograms.FencingDriver].StartAsync(Cancellation);
        await ActiveAsync(running);
    }

    private async Task LosePowerAsync(TestCluster<WebStack> running, string node)
    {
        Note($"power of {node} lost", $"{node} is lost and may still run anything");
        await running.Lab[node].KillAsync(Cancellation);
        await running.WaitForAsync(
            s => Scenario.ActiveNode(s) is { } active && active != node, $"the service elsewhere than on {node}");
        await running.Lab[node].TurnOnAsync(Cancellation);
        await ActiveAsync(running);
    }

    private async Task MisconfigureAsync(TestCluster<WebStack> running)
    {
        Note("wrong interface declared", "parameters.nic: - -> nosuch0");
        (await running.Observer.MkctlAsync("set", "ip-10.1.4.150", "nic=nosuch0", "--force")).EnsureSuccess();
        await running.WaitForAsync(s => s.Resources.Any(r => r.Failures.Count > 0), "the address failed");
        (await running.Observer.MkctlAsync("set", "ip-10.1.4.150", "nic=")).EnsureSuccess();
        (await running.Observer.MkctlAsync("cleanup")).EnsureSuccess();
        await ActiveAsync(running);
    }

    private async Task DisableAsync(TestCluster<WebStack> running)
    {
        Note("service disabled", "targetRole: - -> Stopped");
        (await running.Observer.MkctlAsync("disable", "http")).EnsureSuccess();
        await running.WaitForAsync(
            s => s.Resources.Any(r => r.Name == "http" && r.State == RunState.Stopped), "http stopped");
        (await running.Observer.MkctlAsync("enable", "http")).EnsureSuccess();
        await ActiveAsync(running);
    }

    private async Task LoseAllPowerAsync(TestCluster<WebStack> running)
    {
        string[] all = ["vapp1", "vapp2", Witness];
        Note("all power lost", $"the core of {Witness} started");
        await BlackOutAsync([.. all.Select(node => running.Lab[node])]);
        await ActiveAsync(running);
    }

    private void Note(string what, string cause) => _failures.Add((what, DateTimeOffset.Now, cause));

    /// <summary>
    /// Waits until all is well. On a busy machine a failure may last until its host is fenced: it is turned on again.
    /// </summary>
    private static async Task<string> ActiveAsync(TestCluster<WebStack> running)
    {
        string? active = null;
        await Eventually.TrueAsync(async () =>
        {
            foreach (var node in running.Nodes.Values)
            {
                await node.Host.TurnOnAsync(Cancellation);
            }

            try
            {
                var status = await running.StatusAsync(Witness);
                active = status.Quorate && status.Nodes.All(n => n.State == NodeState.Online)
                    ? Scenario.ActiveNode(status)
                    : null;
            }
            catch (Exception e) when (e is CommandFailedException or InvalidOperationException)
            {
                // Its core does not answer yet, or it was just fenced.
            }
            return active is not null;
        }, "every node online and the service running");
        return active!;
    }

    private static async Task<string> AskAsync(TestCluster<WebStack> running, params string[] question) =>
        (await running.Observer.MkctlAsync(question)).EnsureSuccess().Output;

    private static string Text(DateTimeOffset time) =>
        time.ToString("yyyy-MM-dd HH:mm:ss.fffzzz", CultureInfo.InvariantCulture);
}
