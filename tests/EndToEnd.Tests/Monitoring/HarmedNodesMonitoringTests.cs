using Etcdserverpb;
using Google.Protobuf;
using Microkernel.EndToEnd.Chaos.Site;
using Microkernel.EndToEnd.Clusters;

namespace Microkernel.EndToEnd.Tests.Monitoring;

/// <summary>
/// Alerts on the real Prometheus, of faults that take nodes with clocks, disks and drivers of their own.
/// </summary>
[Expects(Harm.Fencing)]
public sealed class HarmedNodesMonitoringTests : LabTest
{
    private const string BrokenScript = """
        #!/bin/sh
        case $1 in
        start) touch /run/stuck ;;
        stop) exit 1 ;;
        *) [ -e /run/stuck ] || exit 3 ;;
        esac
        """;

    [Fact]
    public async Task Alerts_OfClocksDisksAndDrivers_Fire()
    {
        Assert.SkipWhen(Environment.UserName != "root", "Only root may mount the disks of these nodes.");
        Assert.SkipWhen(ClusterPrograms.Missing() is not null, ClusterPrograms.Missing() ?? "");
        await using var site = await ChaosSite.StartAsync(Cancellation);
        using var prometheus = await PrometheusServer.StartAsync(site.Cluster);
        var node = site.Nodes[0];
        await Eventually.TrueAsync(async () => await prometheus.CountAsync("up == 1") == 3, "every core is looked at");

        await node.SetClockAsync(TimeSpan.FromSeconds(5));
        await prometheus.FiresAsync("ClockSkew");
        await node.SetClockAsync(TimeSpan.Zero);

        for (var change = 0; change < 5; change++)
        {
            await MoveLeaderAsync(site);
        }

        await prometheus.FiresAsync("LeaderChanges");
        await prometheus.FiresAsync(() => StallAsync(node), "SlowDisk");

        // A driver whose hypervisor is not there, which ends again and again.
        var manifests = Directory.CreateDirectory(Path.Combine(node.Host.Home, "drivers.d")).FullName;
        await File.WriteAllTextAsync(
            Path.Combine(manifests, "xen.yaml"), $"program: {ClusterPrograms.OnHost(ClusterPrograms.XenDriver)}\n",
            Cancellation);
        await prometheus.FiresAsync("DriverUnwell");
        await prometheus.FiresAsync(() => node.SignalAsync(ClusterPrograms.XenDriver, "KILL"), "DriverRestarts");

        await StartStuckAsync(site);
        await prometheus.FiresAsync("ResourceFailed");

        for (var key = 0; key < ChaosNode.StoreQuotaMiB * 9 / 10; key++)
        {
            await PutAsync(node, $"full/{key}", 1 << 20);
        }

        await prometheus.FiresAsync("StoreFull");
        await Task.WhenAll(site.Nodes.Select(each => each.Host.KillAsync(Cancellation)));
        await prometheus.FiresAsync("NoMetrics");

        // Logs stay after a failure.
        site.Lab.KeepDirectory = false;
    }

    private static async Task MoveLeaderAsync(ChaosSite site)
    {
        var members = new List<(Maintenance.MaintenanceClient Client, StatusResponse Status)>();
        foreach (var node in site.Nodes)
        {
            var client = new Maintenance.MaintenanceClient(node.Endpoint.Invoker);
            members.Add((client, await client.StatusAsync(new StatusRequest(), cancellationToken: Cancellation)));
        }

        var leader = members.Single(m => m.Status.Header.MemberId == m.Status.Leader);
        var next = members.First(m => m != leader).Status.Header.MemberId;
        await leader.Client.MoveLeaderAsync(new MoveLeaderRequest { TargetID = next }, cancellationToken: Cancellation);
        await Eventually.TrueAsync(
            async () =>
                (await leader.Client.StatusAsync(new StatusRequest(), cancellationToken: Cancellation)).Leader == next,
            "the other leads");
    }

    private static async Task StallAsync(ChaosNode node)
    {
        await node.Disk.FreezeAsync();
        var put = PutAsync(node, "stall", 1);
        await Task.Delay(TimeSpan.FromMilliseconds(200), Cancellation);
        await node.Disk.ThawAsync();
        await put;
    }

    private static async Task PutAsync(ChaosNode node, string key, int bytes) => await node.Endpoint.Keys.PutAsync(
        new PutRequest { Key = ByteString.CopyFromUtf8(key), Value = ByteString.CopyFrom(new byte[bytes]) },
        cancellationToken: Cancellation);

    /// <summary>Runs a resource that cannot be stopped, and stops it.</summary>
    private static async Task StartStuckAsync(ChaosSite site)
    {
        var node = site.Cluster[site.Nodes[0].Name];
        foreach (var each in site.Nodes)
        {
            await File.WriteAllTextAsync(Path.Combine(each.Host.Home, "stuck"), BrokenScript, Cancellation);
            (await each.Host.ExecuteAsync(["install", "-m", "755", "/run/host/stuck", "/etc/init.d/stuck"]))
                .EnsureSuccess();
        }

        await ApplyAsync("Started");
        await site.Cluster.WaitForAsync(
            node.Name, status => status.Resources.Any(r => r is { Name: "stuck", State: V1.RunState.Started }),
            "stuck runs", Patience);
        await ApplyAsync("Stopped");

        async Task ApplyAsync(string role)
        {
            await node.ApplyAsync($$"""
                kind: Resource
                metadata: { name: stuck }
                spec: { agent: "lsb:stuck", targetRole: {{role}}, operations: [{ operation: Stop, onFail: Block }] }
                """);
        }
    }
}
