using System.Globalization;
using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>
/// Two nodes without a witness: the node that is left may continue only when the other is surely off.
/// </summary>
public sealed class TwoNodeTests : ClusterTest
{
    [Fact]
    public async Task OneOfTwo_LosesItsPower_TheOtherFencesItAndGoesOnAndTakesItBack()
    {
        await using var cluster = await TestCluster.StartAsync(LabTopology.TwoNodes, new WebStack());
        var (lab, active) = (cluster.Lab, cluster.Active);
        var survivor = Other(active);
        await WaitUntilReadyToTakeOverAsync(lab, active, logged: 0);

        // Fencing switches the host on again, so it may be back before the test looks next.
        var logged = LogOf(lab, active).Length;
        await lab[active].KillAsync(Cancellation);

        await cluster.WaitForAsync(
            survivor, s => s.Quorate && Scenario.ActiveNode(s) == survivor, "the service, and a quorum of one",
            Scenario.Patience);
        var events = await cluster.EventsAsync(survivor);
        var fenced = events.First(e => e.Code == "FencingSucceeded" && e.About?.Name == active);
        var tookOver = events.First(e => e.Code == "TookOver");
        Assert.True(fenced.Time.ToDateTimeOffset() <= tookOver.Time.ToDateTimeOffset(), $"{fenced} {tookOver}");
        Assert.Single(events, e => e.Code == "FencingStarted" && e.About?.Name == active);

        await lab[active].TurnOnAsync(Cancellation);
        await cluster.WaitForAsync(
            survivor, s => s.Voters == 2 && s.Nodes.All(n => n.State == NodeState.Online), "both vote again",
            Scenario.Patience);
        await WaitUntilReadyToTakeOverAsync(lab, active, logged);

        await lab[survivor].KillAsync(Cancellation);
        await cluster.WaitForAsync(
            active, s => s.Quorate && Scenario.ActiveNode(s) == active, "the service back where it was",
            Scenario.Patience);
    }

    [Fact]
    public async Task OneOfTwo_ItsBmcAnswersOnlyLater_TheOtherTakesOverThen()
    {
        await using var cluster = await TestCluster.StartAsync(LabTopology.TwoNodes, new WebStack());
        var (lab, active) = (cluster.Lab, cluster.Active);
        var survivor = Other(active);
        var bmc = Path.Combine(lab.Directory, "shared", "bmc.sock");
        File.Move(bmc, bmc + ".away");
        await lab[active].KillAsync(Cancellation);
        await Eventually.TrueAsync(
            () => Task.FromResult(LogOf(lab, survivor).Contains("Not taken over from", StringComparison.Ordinal)),
            "a failed attempt to fence");

        File.Move(bmc + ".away", bmc);

        await using var client = await StartClientAsync(lab);
        await cluster.WaitForAsync(
            survivor, s => Scenario.ActiveNode(s) == survivor, "the service on the survivor", Scenario.Patience);
    }

    [Fact]
    public async Task Survivor_RebootsBeforeItCouldFence_WaitsUntilAnOperatorRecoversIt()
    {
        await using var cluster = await TestCluster.StartAsync(LabTopology.TwoNodes, new WebStack());
        var (lab, active) = (cluster.Lab, cluster.Active);
        var survivor = cluster[Other(active)];
        File.Delete(Path.Combine(lab.Directory, "shared", "bmc.sock"));
        await lab[active].KillAsync(Cancellation);

        await BlackOutAsync([survivor.Host]);

        await cluster.WaitForAsync(
            Other(active),
            s => s.Problems.Any(problem => problem.Message.Contains($"has not met {active}", StringComparison.Ordinal)),
            "the reason why the survivor waits", Scenario.Patience);
        (await survivor.MkctlAsync("recover", "--i-know-the-others-are-off")).EnsureSuccess();
        await using var client = await StartClientAsync(lab);
    }

    [Fact]
    public async Task OneOfTwo_CannotBeVerifiedOff_TheOtherWaitsForAnOperator()
    {
        await using var cluster = await TestCluster.StartAsync(
            LabTopology.TwoNodes, new WebStack { FenceAgent = "null" });
        var (lab, active) = (cluster.Lab, cluster.Active);
        var survivor = Other(active);

        await lab[active].KillAsync(Cancellation);
        await Eventually.TrueAsync(
            () => Task.FromResult(LogOf(lab, survivor).Contains("Not taken over from", StringComparison.Ordinal)),
            "an attempt to fence that proves nothing");
        var status = await cluster.StatusAsync(survivor);
        Assert.False(status.Quorate);
        Assert.Null(Scenario.ActiveNode(status) is { } node && node == survivor ? node : null);

        var refused = await cluster[survivor].MkctlAsync("recover");
        Assert.Equal(2, refused.ExitCode);
        var recovered = await cluster[survivor].MkctlAsync("recover", "--i-know-the-others-are-off");
        recovered.EnsureSuccess();

        await cluster.WaitForAsync(
            survivor, s => s.Quorate && Scenario.ActiveNode(s) == survivor, "the service, on an operator's word",
            Scenario.Patience);
        Assert.Contains(await cluster.EventsAsync(survivor), e => e.Code == "RecoveredByOperator");
    }

    /// <summary>Both are alive, neither hears the other, and each can reach the other's power.</summary>
    [Fact]
    public async Task Networks_CutAgainAndAgain_OneSurvivesEachTime()
    {
        var cuts = int.Parse(
            Environment.GetEnvironmentVariable("MICROKERNEL_CUTS") ?? "2", CultureInfo.InvariantCulture);
        await using var cluster = await TestCluster.StartAsync(LabTopology.TwoNodes, new WebStack());
        var (lab, active) = (cluster.Lab, cluster.Active);
        (await cluster[active].MkctlAsync("apply", "-f", Scenario.Sample("demo/pair.yaml"))).EnsureSuccess();
        for (var cut = 1; cut <= cuts; cut++)
        {
            var other = Other(active);
            await lab.Links.IsolateAsync(other);
            await cluster.WaitForAsync(
                active,
                s => s.Quorate && s.Nodes.Single(n => n.Name == other).State == NodeState.Offline
                    && Scenario.ActiveNode(s) == active,
                $"cut {cut}: {active}, which runs the service, to survive with it", Scenario.Patience);
            Assert.Equal(
                other, (await cluster.EventsAsync(active)).Last(e => e.Code == "FencingSucceeded").About?.Name);

            await lab.Links.HealAsync();
            await lab[other].TurnOnAsync(Cancellation);
            await cluster.WaitForAsync(
                active, s => s.Voters == 2 && s.Nodes.All(n => n.State == NodeState.Online),
                $"after cut {cut}: both to vote again", Scenario.Patience);
            if (cut % 2 == 0)
            {
                continue;
            }

            // The next time the other one has the service to lose.
            (await cluster[active].MkctlAsync("move", Scenario.Service, "--to", other)).EnsureSuccess();
            await cluster.WaitForAsync(
                active, s => Scenario.ActiveNode(s) == other, $"the service to move to {other}", Scenario.Patience);
            active = other;
        }
    }

    [Fact]
    public async Task Both_ShutDownAtTheSameTime_NeitherWaitsForTheOtherAndTheServiceComesBack()
    {
        await using var cluster = await TestCluster.StartAsync(LabTopology.TwoNodes, new WebStack());
        var (lab, active) = (cluster.Lab, cluster.Active);

        // What the service manager does when hosts shut down.
        await Task.WhenAll(new[] { active, Other(active) }.Select(async node =>
        {
            (await cluster[node].MkctlAsync("node", "down", "--wait", "--force")).EnsureSuccess();
            await lab[node].KillAsync(Cancellation);
            await Eventually.TrueAsync(async () => !await lab[node].IsOnAsync(Cancellation), $"{node} off");
        }));

        await lab[active].TurnOnAsync(Cancellation);
        await lab[Other(active)].TurnOnAsync(Cancellation);
        await Task.WhenAll(new[] { active, Other(active) }.Select(node => Eventually.TrueAsync(
            async () => (await cluster[node].MkctlAsync("node", "up")).ExitCode == 0, $"{node} up again")));
        await cluster.WaitForAsync(
            active, s => s.Quorate && Scenario.ActiveNode(s) is not null, "the service again", Scenario.Patience);
        Assert.DoesNotContain(await cluster.EventsAsync(active), e => e.Code == "FencingStarted");
    }

    private static string Other(string node) => node == "vapp1" ? "vapp2" : "vapp1";

    private static Task WaitUntilReadyToTakeOverAsync(Lab lab, string host, int logged) => Eventually.TrueAsync(
        () => Task.FromResult(LogOf(lab, host)[logged..].Contains("Both voters have met", StringComparison.Ordinal)),
        $"{host} to know that it votes");

    private static string LogOf(Lab lab, string host) => string.Concat(
        Directory.EnumerateFiles(lab.Directory, "microkerneld*.log", SearchOption.AllDirectories)
            .Where(file => file.Contains(host, StringComparison.Ordinal))
            .Select(file =>
            {
                using var log = new StreamReader(
                    new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
                return log.ReadToEnd();
            }));
}
