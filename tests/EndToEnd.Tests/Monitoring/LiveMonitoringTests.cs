using System.Diagnostics;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Tests.Clusters;

namespace Microkernel.EndToEnd.Tests.Monitoring;

/// <summary>Dashboards and alerts on the real Prometheus, with a real cluster behind it.</summary>
/// <remarks>Those of storage and virtual machines need what only the tests on virtual machines have.</remarks>
public sealed class LiveMonitoringTests : ClusterTest
{
    [Fact]
    public async Task Panels_OfARunningCluster_AllHaveData()
    {
        await using var running = await StartClusterAsync();
        using var prometheus = await PrometheusServer.StartAsync(running);
        var empty = ((string[])["overview", "node", "store", "rings-and-fencing"]).SelectMany(Panel.Read)
            // The lines of resources that were down.
            .Where(panel => !panel.Query.Contains("topk(", StringComparison.Ordinal)).ToList();

        for (var waited = Stopwatch.StartNew(); empty.Count > 0 && waited.Elapsed < Patience;)
        {
            foreach (var panel in empty.ToList())
            {
                if (await prometheus.ReadAsync(panel.Query) is null or [] or ["-1"])
                {
                    continue;
                }

                empty.Remove(panel);
            }
        }

        Assert.Empty(empty);
    }

    [Fact]
    public async Task Alerts_WhenTheirFaultIsMadeToHappen_Fire()
    {
        await using var running = await StartClusterAsync();
        using var prometheus = await PrometheusServer.StartAsync(running);
        var (lab, node) = (running.Lab, running.Observer);
        await Eventually.TrueAsync(async () => await prometheus.CountAsync("up == 1") == 3, "every core is looked at");
        // Rules are judged before the first look too, when no core has been seen yet.
        await Eventually.TrueAsync(
            async () => await prometheus.CountAsync("ALERTS{alertstate=\"firing\"}") == 0,
            "no alert fires on a sound cluster");

        await ApplyAsync("kind: Cluster\nmetadata: { name: cluster }\nspec: { maintenance: true }");
        await prometheus.FiresAsync("Maintenance");
        await ApplyAsync(
            "kind: Cluster\nmetadata: { name: cluster }\nspec: { maintenance: false, fencingEnabled: false }");
        await prometheus.FiresAsync("FencingDisabled");
        await ApplyAsync("kind: Cluster\nmetadata: { name: cluster }\nspec: { fencingEnabled: true }");

        await ApplyAsync("""
            kind: Resource
            metadata: { name: broken }
            spec: { agent: "ocf:heartbeat:Filesystem", parameters: { device: /dev/none, directory: /run/tmp, fstype: ext4 }, migrationThreshold: 1 }
            """);
        await prometheus.FiresAsync("ResourceDown", "ResourceThreshold");
        (await node.MkctlAsync("delete", "resource", "broken")).EnsureSuccess();

        await lab.Links.CutAsync("vapp1", "vapp2", "hb1");
        await prometheus.FiresAsync("RingFault", "SingleRing");
        await lab.Links.HealAsync();

        // A program that is no driver: the old one continues.
        Assert.NotEqual(0, (await node.MkctlAsync("driver", "swap", "vapp1", "ocf", "--to", "/bin/false")).ExitCode);
        await prometheus.FiresAsync("SwapFailed");
        var ocf = running[running.Passive].Drivers[ClusterPrograms.OcfDriver];
        await ocf.KillAsync(Cancellation);
        await prometheus.FiresAsync("DriverUnreachable");
        await ocf.StartAsync(Cancellation);

        await ApplyAsync("""
            kind: FenceDevice
            metadata: { name: manual }
            spec: { agent: fence_lab, monitorInterval: 5s, timeout: 5s, parameters: { socket: /run/no-bmc.sock } }
            """);
        await prometheus.FiresAsync("FenceDeviceDown");
        await lab[running.Passive].KillAsync(Cancellation);
        await prometheus.FiresAsync("NodeUnclean", "FencingFailed", "ScrapeFailed");
        (await node.MkctlAsync("fence", "confirm", running.Passive, "--i-know-it-is-off")).EnsureSuccess();
        await prometheus.FiresAsync("NodeOffline");
        await lab[running.Active].KillAsync(Cancellation);
        await prometheus.FiresAsync("QuorumLost", "NoLeader");

        async Task ApplyAsync(string manifest)
        {
            await node.ApplyAsync(manifest);
        }
    }
}
