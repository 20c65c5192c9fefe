using System.Text.RegularExpressions;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.MachineTests;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>Two amd64 hosts, and a third machine that runs the packages for arm64.</summary>
public sealed class Arm64Tests : ClusterTest
{
    private const string LastingDisk = "MICROKERNEL_DATA_DIR_IN_MEMORY=false";

    [Fact(Explicit = true)]
    public async Task ActiveHost_LosesPower_TheWitnessKeepsTheQuorumForTheFailover()
    {
        await using var lab = await StartLabAsync();
        var cluster = Cluster.Install(lab, new(), Cancellation);
        var witness = cluster[CoreConfiguration.Witness];
        var mkctl = InstallArm64(witness);
        await cluster.FormAsync();
        var active = await Scenario.ImportAsync(cluster, new Narrator(new TestOutput()));
        await BlackOutAsync([witness.Host]);
        await cluster.WaitUntilFormedAsync(witness.Name, Patience);
        // Otherwise the host is turned on again, and the pair would have a quorum of its own.
        await lab.Links.IsolateAsync(active);

        await lab[active].KillAsync(Cancellation);

        var status = await cluster.WaitForAsync(
            witness.Name, seen => Scenario.ActiveNode(seen) is { } node && node != active, "a failover", Patience);
        await AnswersAsync(lab, Scenario.ActiveNode(status));
        Assert.True(status is { Quorate: true, Voters: 3 });
        Assert.Equal(NodeState.Online, status.Nodes.Single(node => node.Witness).State);
        var shown = await witness.Host.ExecuteAsync([.. mkctl, "status"], Patience, Cancellation);
        TestContext.Current.TestOutputHelper?.WriteLine(shown.Output);
        Assert.Contains("2 of 3 nodes online", shown.Output, StringComparison.Ordinal);
    }

    [Fact(Explicit = true)]
    public async Task ActiveHost_LosesPower_TheArbiterLetsTheOtherContinue()
    {
        await using var lab = await StartLabAsync(LabTopology.TwoNodes);
        var cluster = Cluster.Install(lab, new() { CoreSettings = "watchdog: /run/host/watchdog" }, Cancellation);
        var server = Arm64Packages.Install(lab["client"], ClusterPrograms.Arbiter, "/usr/sbin/microkernel-arbiter");
        new HostService(lab["client"], "arbiter").Install(server);
        cluster.Nodes.Values.ToList().ForEach(PrepareForArbiter);
        await cluster.FormAsync();
        var active = await Scenario.ImportAsync(cluster, new Narrator(new TestOutput()));
        var other = cluster.Nodes.Keys.Single(node => node != active);
        var said = await lab["client"].RunAsync($"{string.Join(' ', server)} add {Scenario.ClusterName}");
        await lab[other].RunAsync($"""
            PATH=$PATH:{Path.GetDirectoryName(ClusterPrograms.OnHost(ClusterPrograms.Client))}
            mkctl delete FencingLevel vapp1-1 vapp2-1
            echo '{Regex.Match(said, "key: (.*)").Groups[1]}' | mkctl create fence-device tiebreaker arbiter \
                --node vapp1 --node vapp2 --secret key server=10.1.4.100 {Regex.Match(said, "fingerprint=.*")}
            """);
        await cluster.WaitForAsync(
            other, status => status.Problems.All(one => one.Code != "MK-ARBITER"), "the arbiter in use", Patience);

        await lab[active].KillAsync(Cancellation);

        await cluster.WaitForAsync(other, status => Scenario.ActiveNode(status) == other, "a failover", Patience);
        await AnswersAsync(lab, other);
    }

    private static async Task AnswersAsync(Lab lab, string? host)
    {
        await using var client = await StartPatientClientAsync(lab);
        await client.WaitForAsync(answer => answer.Body == host, Patience);
    }

    /// <summary>Gives a node the arbiter's driver, and a stand-in for a watchdog.</summary>
    private static void PrepareForArbiter(ClusterNode node)
    {
        var home = node.Host.Home;
        Subprocess.Run("cc", "-shared", "-fPIC", "-o", $"{home}/watchdog.so", LabPaths.Asset("watchdog.c")).Succeeded();
        File.WriteAllText($"{home}/watchdog", "");
        node.Core.Install(
        [
            "env", LastingDisk, "LD_PRELOAD=/run/host/watchdog.so", ClusterPrograms.OnHost(ClusterPrograms.Core),
            "--config", "/run/host/microkerneld.yaml",
        ]);
        new HostService(node.Host, ClusterPrograms.ArbiterDriver).Install(
            [ClusterPrograms.OnHost(ClusterPrograms.ArbiterDriver), "--driver-dir", CoreConfiguration.DriverDirectory]);
    }

    /// <summary>Replaces all services with the two that a witness needs; returns the command of mkctl.</summary>
    private static string[] InstallArm64(ClusterNode node)
    {
        const string Heartbeat = ClusterPrograms.HeartbeatDriver;
        Array.ForEach(Directory.GetFiles(Path.Combine(node.Host.Home, "services")), File.Delete);
        // At real-time priority the emulator would starve the other hosts.
        string[] settings = ["env", LastingDisk, "MICROKERNEL_REALTIME_PRIORITY=0"];
        var core = Arm64Packages.Install(node.Host, "microkernel-core", "/usr/sbin/microkerneld");
        node.Core.Install([.. settings, .. core, "--config", "/run/host/microkerneld.yaml"]);
        Arm64Packages.Unpack(node.Host, "microkernel-sidecars");
        var driver = Arm64Packages.Install(node.Host, Heartbeat, $"/usr/lib/microkernel/{Heartbeat}");
        node.Drivers[Heartbeat].Install([.. settings, .. driver, "--driver-dir", CoreConfiguration.DriverDirectory]);
        return Arm64Packages.Install(node.Host, "mkctl", "/usr/bin/mkctl");
    }
}
