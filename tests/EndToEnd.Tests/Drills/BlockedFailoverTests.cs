using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;
using static Microkernel.EndToEnd.Tests.Drills.DrillStack;

namespace Microkernel.EndToEnd.Tests.Drills;

/// <summary>
/// Faults that decide a whole failover. Each gets a power cut of its own, and is repaired for the next.
/// </summary>
public sealed class BlockedFailoverTests : LabTest
{
    private static readonly string Service = Object("Resource", "web", "agent: 'ocf:lab:site'");

    [Fact]
    public async Task Drill_FaultsOfTwoNodes_NamesEachAndAPowerCutLeavesTheServiceDown()
    {
        await using var lab = await StartLabAsync(LabTopology.TwoNodes);
        var cluster = await TestCluster.StartAsync(lab, new DrillStack("--fence-limit", "0"));
        await cluster["vapp1"].ApplyAsync(Service + Object("FenceDevice", "operator", "agent: manual"));
        await cluster.WaitUntilSoundAsync();
        var (active, standby) = await cluster.ServesAsync("vapp1", "web") ? ("vapp1", "vapp2") : ("vapp2", "vapp1");
        (string Named, Func<Task> Plant, Func<Task> Repair)[] faults =
        [
            ("no host 'outlet-9'", () => Declare(
                Device($"hostMap: {{ {active}: outlet-9 }}")), () => Declare(cluster.Stack.Fencing)),
            ("/run/host/bmc", () => Shell("mv /run/host/bmc /run/host/cut"), () => Shell(
                "mv /run/host/cut /run/host/bmc")),
            ("fence_lab", () => Shell("mount --bind /dev/null /run/lab/agents/fence_lab"), () => Shell(
                "umount /run/lab/agents/fence_lab")),
            ("no fencing driver acts", () => StopAsync(ClusterPrograms.FencingDriver), () => StartAsync(
                ClusterPrograms.FencingDriver)),
            ("would wait for an operator to confirm", () => Declare(
                Level(active, 1, "operator")), () => Declare(cluster.Stack.Fencing)),
            ("maintenance holds the fencing back", () => Mkctl("maintenance", "on"), () => Mkctl("maintenance", "off")),
            ("is in standby", () => Mkctl("standby", standby), () => Mkctl("unstandby", standby)),
            ("runs ocf:lab:site", () => StopAsync(ClusterPrograms.OcfDriver), () =>
                StartAsync(ClusterPrograms.OcfDriver)),
        ];

        foreach (var (named, plant, repair) in faults)
        {
            await cluster.AssertSoundAsync(standby);
            await plant();
            AssertVerdict(await cluster.DrillAsync(standby), active, DrillVerdict.Fails, named);

            await cluster.CutPowerAsync(active);
            var stuck = await cluster.WaitForAsync(
                standby,
                status => (status.Problems.Any(problem => problem.Code == "MK-TWO-NODES")
                    && !status.Rings.Any(ring => ring.Peers[0].Heard))
                    || (status.Nodes.Any(node => node.State == NodeState.Offline)
                        && status.Resources[0] is { State: RunState.Stopped, Reason.Length: > 0 }),
                "a failover that has given up");
            Assert.False(await cluster.ServesAsync(standby, "web"), named);

            if (!stuck.Quorate)
            {
                await Mkctl("recover", "--i-know-the-others-are-off");
            }

            await repair();
            await Eventually.TrueAsync(
                () => cluster.ServesAsync(standby, "web"), $"the service once '{named}' is repaired");
            await lab[active].TurnOnAsync(Cancellation);
            await cluster.WaitUntilSoundAsync();
            // A new leader leaves a device that has just failed alone for a minute, to protect its account.
            await cluster.WaitForAsync(
                standby, status => status.FenceDevices.All(device => device.Reason.Length == 0), "the next check");
            (active, standby) = (standby, active);
        }

        await cluster.AssertSoundAsync(standby);
        await cluster.CutPowerAsync(active);
        await Eventually.TrueAsync(() => cluster.ServesAsync(standby, "web"), "a failover of the sound cluster");

        Task Declare(string manifest) => cluster[standby].ApplyAsync(manifest);

        Task Shell(string script) => cluster[standby].ShellAsync(script);

        async Task Mkctl(params string[] line) => (await cluster[standby].MkctlAsync(line)).EnsureSuccess();

        Task StartAsync(string driver) => cluster[standby].Drivers[driver].StartAsync(Cancellation);

        async Task StopAsync(string driver)
        {
            await cluster[standby].Drivers[driver].StopAsync(Cancellation);
            await cluster.WaitForAsync(
                standby, status => status.Nodes.Single(node => node.Name == standby).Drivers.Count(
                    one => one.State == DriverState.Active) == 4, $"no {driver}");
        }
    }

    [Fact]
    public async Task Drill_FaultsOfThreeNodes_TellsThoseThatAPowerCutSurvivesFromTheOthers()
    {
        await using var lab = await StartLabAsync(LabTopology.ThreeAlike);
        var cluster = await TestCluster.StartAsync(lab, new DrillStack("--fence-limit", "0"));
        foreach (var node in cluster.Nodes.Keys)
        {
            await cluster[node].ShellAsync("echo current >/etc/microkernel/web.conf");
        }

        await cluster["n1"].ApplyAsync(Object("Cluster", "cluster", "quorumLossTimeout: 5s")
            + Object(
                "Resource", "web",
                "agent: 'ocf:lab:site', parameters: { config: /etc/microkernel/web.conf }, stickiness: 1000")
            + Object("Location", "first", "resource: web, node: n1, score: 20")
            + Object("Location", "second", "resource: web, node: n2, score: 10"));
        await cluster.WaitUntilSoundAsync();
        await cluster.AssertSoundAsync("n1");

        // A first level that is broken, and a first choice that lacks a file: both have a fallback.
        await cluster["n1"].ApplyAsync(
            Object("FenceDevice", "pdu", "agent: fence_lab, parameters: { socket: /nowhere }")
            + Level("n1", 1, "pdu") + Level("n1", 2, "bmc"));
        AssertVerdict(
            await cluster.DrillAsync("n1"), "n1", DrillVerdict.Survives, "pdu does not give the status of n1");
        await cluster["n2"].ShellAsync("rm /etc/microkernel/web.conf");
        AssertVerdict(
            await cluster.DrillAsync("n1"), "n1", DrillVerdict.Survives, "is missing; it would go to n3 instead");
        await cluster.CutPowerAsync("n1");
        await Eventually.TrueAsync(() => cluster.ServesAsync("n3", "web"), "the service on the third node");

        // The host that was lost is forgotten.
        await cluster.WaitForAsync(
            "n3", status => status.Resources[0].State == RunState.Started, "the service recorded");
        AssertVerdict(await cluster.DrillAsync("n3"), "n2", DrillVerdict.Fails, "without n1 too");
        await cluster.CutPowerAsync("n2");
        await Eventually.TrueAsync(
            async () => !await cluster.ServesAsync("n3", "web"), "the service to stop without a quorum");

        // n2 first: a quorum that n1 brought back would fence it while it boots.
        await lab["n2"].TurnOnAsync(Cancellation);
        await cluster.WaitForAsync(
            "n3", status => status.Quorate && status.Nodes.Single(node => node.Name == "n2").State == NodeState.Online,
            "n2 back");
        await lab["n1"].TurnOnAsync(Cancellation);

        // The two followers cannot talk, which shows only when the leader is lost.
        await cluster["n2"].ShellAsync("echo current >/etc/microkernel/web.conf");
        await cluster.WaitUntilSoundAsync();
        var leader = (await cluster.StatusAsync("n1")).Leader;
        var followers = cluster.Nodes.Keys.Where(node => node != leader).ToList();
        await lab.Links.CutAsync(followers[0], followers[1]);
        AssertVerdict(await cluster.DrillAsync(leader), leader, DrillVerdict.Fails, "do not reach each other");
        await cluster.CutPowerAsync(leader);
        foreach (var node in followers)
        {
            await cluster.WaitForAsync(node, status => status.QuorumLost is { } lost
                && (status.Time - lost).Seconds >= 5, "no quorum for good");
            await Eventually.TrueAsync(async () => !await cluster.ServesAsync(node, "web"), $"no service on {node}");
        }
    }

    private static void AssertVerdict(DrillReport report, string lost, DrillVerdict verdict, string named)
    {
        var weight = verdict == DrillVerdict.Fails ? DrillWeight.Obstacle : DrillWeight.Warning;
        var found = report.Findings.FirstOrDefault(finding =>
            finding.Weight == weight && finding.Losses.Contains(lost)
            && finding.Message.Contains(named, StringComparison.Ordinal));
        Assert.True(found is not null, $"No {weight} says \"{named}\" of the loss of {lost}: {report}");
        Assert.Equal(verdict, report.Losses.Single(loss => loss.Node == lost).Verdict);
        Show($"{verdict}: {found.Message}");
    }
}
