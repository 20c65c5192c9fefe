using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>Two amd64 hosts, and a witness that runs the packages for arm64.</summary>
public sealed class Arm64WitnessTests : ClusterTest
{
    [Fact(Explicit = true)]
    public async Task ActiveHost_LosesPower_TheWitnessKeepsTheQuorumForTheFailover()
    {
        await using var lab = await StartLabAsync();
        var cluster = Cluster.Install(lab, Scenario.ClusterName);
        var witness = cluster[CoreConfiguration.Witness];
        var mkctl = InstallArm64(witness);
        try
        {
            await lab.TurnOnAsync(Cancellation);
            await cluster.WaitUntilFormedAsync(witness.Name, Patience);
            var active = await Scenario.ImportAsync(cluster, new Narrator(new TestOutput()), "vapp1");
            await using var client = await StartPatientClientAsync(lab);
            await BlackOutAsync([witness.Host]);
            await cluster.WaitUntilFormedAsync(witness.Name, Patience);
            // Otherwise the host is turned on again, and the pair would have a quorum of its own.
            await lab.Links.IsolateAsync(active);

            await lab[active].KillAsync(Cancellation);

            var status = await cluster.WaitForAsync(
                witness.Name, seen => Scenario.ActiveNode(seen) is { } node && node != active, "a failover", Patience);
            await client.WaitForAsync(answer => answer.Body == Scenario.ActiveNode(status), Patience);
            Assert.True(status is { Quorate: true, Voters: 3 });
            Assert.Equal(NodeState.Online, status.Nodes.Single(node => node.Witness).State);
            var shown = await witness.Host.ExecuteAsync([.. mkctl, "status"], Patience, Cancellation);
            TestContext.Current.TestOutputHelper?.WriteLine(shown.Output);
            Assert.Contains("2 of 3 nodes online", shown.Output, StringComparison.Ordinal);
        }
        finally
        {
            await LogsOfAsync(lab);
        }
    }

    /// <summary>Replaces all services with the two that a witness needs; returns the command of mkctl.</summary>
    private static string[] InstallArm64(ClusterNode node)
    {
        const string Heartbeat = ClusterPrograms.HeartbeatDriver;
        Array.ForEach(Directory.GetFiles(Path.Combine(node.Host.Home, "services")), File.Delete);
        // At real-time priority the emulator would starve the other hosts.
        string[] settings = ["env", "MICROKERNEL_DATA_DIR_IN_MEMORY=false", "MICROKERNEL_REALTIME_PRIORITY=0"];
        var core = Arm64Packages.Install(node.Host, "microkernel-core", "/usr/sbin/microkerneld");
        node.Core.Install([.. settings, .. core, "--config", "/run/host/microkerneld.yaml"]);
        var driver = Arm64Packages.Install(node.Host, Heartbeat, $"/usr/lib/microkernel/{Heartbeat}");
        node.Drivers[Heartbeat].Install([.. settings, .. driver, "--driver-dir", CoreConfiguration.DriverDirectory]);
        return Arm64Packages.Install(node.Host, "mkctl", "/usr/bin/mkctl");
    }
}
