using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Tests.Systemd.Stacks;

namespace Microkernel.EndToEnd.Tests.Systemd;

/// <summary>The files and instructions of samples/ups, with NUT's dummy-ups.</summary>
public sealed class UpsTests : LabTest
{
    private const string Mains = "OL", Battery = "OB DISCHRG", LowBattery = "OB LB";

    private static readonly UnitStack Stack = new() { Packages = ["nut-client", "nut-server"] };

    [Fact]
    public async Task UpsOfEachHost_LosesMains_ServiceMovesOnlyToMainsAndStopsInOrderAtLowBattery()
    {
        await using var cluster = await TestCluster.StartAsync(Stack);
        await Task.WhenAll(cluster.Hosts.Select(host => StartNutAsync(host, Read("samples/ups/upsmon-own.conf"))));
        await cluster.Admin.ShellAsync(Read("samples/ups/README.md").Split('\n')
            .Single(line => line.StartsWith("mkctl set", StringComparison.Ordinal)));
        await cluster.Admin.ApplyAsync(Read("samples/ups/power.yaml"));
        await AllAreAsync(cluster, "green");
        var first = await cluster.Stack.ServingAsync();
        var process = await ProcessAsync(first);

        await Task.WhenAll(cluster.Hosts.Select(host => SetAsync(host, Battery)));
        await AllAreAsync(cluster, "yellow");
        Assert.Equal(process, await ProcessAsync(first));

        await SetAsync(cluster.Beside(first), Mains);
        await cluster.Stack.ServingAsync(other: first);

        await Task.WhenAll(cluster.Hosts.Select(host => SetAsync(host, LowBattery)));
        await StopsAndComesBackAsync(cluster);
    }

    [Fact]
    public async Task SharedUps_HasALowBattery_ClusterStopsInOrderAndStartsWithThePower()
    {
        await using var cluster = await TestCluster.StartAsync(Stack);
        var monitor = Read("samples/ups/upsmon-shared.conf");
        await StartNutAsync(cluster.Hosts[0], monitor);
        await StartNutAsync(cluster.Hosts[1], monitor.Replace("primary", "secondary", StringComparison.Ordinal));

        await SetAsync(cluster.Hosts[0], LowBattery);

        await StopsAndComesBackAsync(cluster);
    }

    private static string Read(string file) => File.ReadAllText(Path.Combine(LabPaths.Repository, file));

    private static string Copy(string sample) => $"cat >{sample} <<'END'\n{Read($"samples/ups/{sample}")}END";

    private static Task<string> ProcessAsync(SystemdHost host) =>
        host.ShellAsync("systemctl show --value --property MainPID counter", Cancellation);

    // The state is in /run, so each boot finds the UPS on mains.
    private static Task<string> StartNutAsync(SystemdHost host, string monitor) => host.ShellAsync($"""
        echo 'f /run/ups.seq 0644 - - - ups.status: {Mains}' >/etc/tmpfiles.d/ups.conf
        systemd-tmpfiles --create ups.conf
        cd /etc/nut
        {Copy("nut.conf")}
        {Copy("upsd.conf")}
        printf '[ups]\ndriver = dummy-ups\nport = /run/ups.seq\n' >ups.conf
        {Copy("upsd.users")}
        cat >upsmon.conf <<'END'
        {monitor}
        END
        systemctl reset-failed
        systemctl restart nut-driver-enumerator nut-server
        until upsc ups ups.status | grep -x {Mains}; do sleep 1; done
        systemctl restart nut-monitor
        """, Cancellation);

    private static Task<string> SetAsync(SystemdHost host, string status) =>
        host.ShellAsync($"echo 'ups.status: {status}' >/run/ups.seq", Cancellation);

    private static async Task AllAreAsync(TestCluster<ServiceStack> cluster, string health)
    {
        await cluster.WaitForAsync(
            cluster.Hosts[0].Name,
            status => status.Nodes.All(node => node.Attributes.GetValueOrDefault("#health-power") == health),
            $"all nodes {health}");
        await cluster.Stack.SettleAsync();
    }

    private static async Task StopsAndComesBackAsync(TestCluster<ServiceStack> cluster)
    {
        await Eventually.TrueAsync(
            () => cluster.Hosts.All(host => host.BootEnds is [SystemdHost.PowerOff]), "all hosts to shut down",
            (int)cluster.Hosts[0].Patience.TotalSeconds);
        await Task.WhenAll(cluster.Hosts.Select(host => host.TurnOnAsync(Cancellation)));
        await cluster.AssertUnhurtAsync(await cluster.Stack.SettleAsync());
    }
}
