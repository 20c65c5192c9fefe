using System.Diagnostics;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Probing;
using Microkernel.EndToEnd.Tests.Documents;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>Cores that keep their state in etcd, of which each host runs a member.</summary>
public sealed class EtcdStoreTests : ClusterTest
{
    [Fact]
    public async Task ActiveHost_LosesItsPowerAndItsEtcd_ServiceStartsElsewhereOnlyAfterItIsFenced()
    {
        await using var running = await StartClusterAsync(ClusterStore.Etcd);
        await using var client = await StartPatientClientAsync(running.Lab);

        await running.Lab[running.Active].KillAsync(Cancellation);

        await client.WaitForAsync(a => a.Body == running.Passive, Scenario.Patience);
        await running.WaitForAsync(s => Scenario.ActiveNode(s) == running.Passive, $"the service on {running.Passive}");
        var events = await running.EventsAsync();
        var fenced = TimeOf(events, e => e.Code == "FencingSucceeded" && e.About?.Name == running.Active);
        var started = TimeOf(events, e => IsStartOn(e, running.Passive));
        Assert.NotNull(fenced);
        Assert.NotNull(started);
        Assert.True(fenced <= started, $"fenced {fenced:O}, started {started:O}");
    }

    /// <summary>The node's own member of etcd still answers, but has no leader.</summary>
    [Fact]
    public async Task ActiveHost_ItsEtcdLosesItsPeers_ServiceRunsOnAndChangesAreTaken()
    {
        await using var running = await StartClusterAsync(ClusterStore.Etcd);
        string server = await running.WebServerAsync(running.Active);
        await using var watch = await ServiceWatch.StartAsync(running.Lab[running.Active], Scenario.Url);
        await watch.WaitForAsync(sample => sample.RunsAnything, Scenario.Patience);

        await NftAsync(running, running.Active, "table inet cut { chain peers { type filter hook input priority 0; "
            + "tcp dport 2380 drop; tcp sport 2380 drop; }; }");

        // Each change goes through all that the core has open to etcd; etcd itself ends watches here after 1.5 seconds.
        var cut = Stopwatch.StartNew();
        for (int i = 0; cut.Elapsed < TimeSpan.FromSeconds(10); i++)
        {
            await Eventually.TrueAsync(
                async () => (await running[running.Active].MkctlAsync(
                    i % 2 == 0 ? "standby" : "unstandby", running.Passive))
                    .ExitCode == 0,
                "a change to be taken");
        }

        Assert.DoesNotContain(await running.EventsAsync(), one => one.Code == "QuorumLost");
        Assert.Equal(server, await running.WebServerAsync(running.Active));
        Assert.Equal(running.Active, Scenario.ActiveNode(await running.StatusAsync(running.Active)));
    }

    [Fact]
    public async Task Etcd_LosesItsMajorityForAWhile_ServiceComesBackByItself()
    {
        await using var running = await StartClusterAsync(ClusterStore.Etcd);
        (await running.Observer.MkctlAsync("apply", "-f", Scenario.Sample("demo/short-quorum-loss.yaml")))
            .EnsureSuccess();
        await using var watch = await ServiceWatch.StartAsync(running.Lab[running.Active], Scenario.Url);
        await watch.WaitForAsync(sample => sample.RunsAnything, Scenario.Patience);
        string[] hosts = [.. running.Nodes.Keys];

        foreach (string host in hosts)
        {
            await SignalEtcdAsync(running, host, "STOP");
        }

        await running.WaitForAsync(
            running.Active, status => !status.Quorate, "no quorum without etcd", Scenario.Patience);
        await watch.WaitForAsync(sample => sample.At > watch.FirstRan() && !sample.RunsAnything, Scenario.Patience);
        foreach (string host in hosts)
        {
            await SignalEtcdAsync(running, host, "CONT");
        }

        await running.WaitForAsync(status => Scenario.ActiveNode(status) is not null, "the service to run again");
        await using var client = await StartPatientClientAsync(running.Lab);
        Assert.True((await running.StatusAsync(running.Active)).Quorate);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Etcd_Restored_ServiceStaysWhereItHasMovedSince(bool hasOtherClients)
    {
        await using var running = await StartClusterAsync(ClusterStore.Etcd);
        var nodes = running.Nodes.Values;
        await EtcdctlAsync(running.Observer.Host, "etcdctl snapshot save /run/host/etcd.db");
        File.Move($"{running.Observer.Host.Home}/etcd.db", $"{running.Lab.Directory}/shared/etcd.db");
        (await running.Observer.MkctlAsync("move", "VirtualHTTP", running.Passive, "--wait")).EnsureSuccess();
        string server = await running.WebServerAsync(running.Passive);
        await using var watch = await ServiceWatch.StartAsync(running.Lab[running.Active], Scenario.Url);

        var revision = (await running.StatusAsync(running.Active)).Revision;
        await Task.WhenAll(nodes.Select(node => node.Core.StopAsync(Cancellation)));
        await Task.WhenAll(nodes.Select(node => new HostService(node.Host, "etcd").StopAsync(Cancellation)));
        foreach (var node in nodes)
        {
            await EtcdctlAsync(node.Host, $"""
                rm -r /var/lib/microkernel/etcd
                etcdctl snapshot restore /run/lab/etcd.db --data-dir /var/lib/microkernel/etcd --name {node.Name} \
                    --initial-advertise-peer-urls {PeerOf(node)} \
                    --initial-cluster {string.Join(',', nodes.Select(one => $"{one.Name}={PeerOf(one)}"))}
                """);
            await new HostService(node.Host, "etcd").StartAsync(Cancellation);
        }

        await EtcdctlAsync(running.Observer.Host, "until etcdctl endpoint health; do sleep 0.2; done");
        if (hasOtherClients)
        {
            await EtcdctlAsync(running.Observer.Host, $"""
                until [ "$(etcdctl put other x -w fields | sed -n 's/"Revision" : //p')" -gt {revision + 100} ]; do :; done
                """);
        }

        await Task.WhenAll(nodes.Select(node => node.Core.StartAsync(Cancellation)));

        await running.WaitForAsync(
            status => status.Transition is null && Scenario.ActiveNode(status) == running.Passive,
            $"the service found on {running.Passive}");
        Assert.Equal(server, await running.WebServerAsync(running.Passive));
        Assert.DoesNotContain(watch.Seen(), sample => sample.RunsAnything);
        await EtcdctlAsync(running.Observer.Host, "etcdctl get /microkernel/history | grep restored-");

        string PeerOf(ClusterNode node) => $"http://{running.Lab.Topology.Networks[0].AddressOf(node.Host.Spec)}:2380";
    }

    private static async Task EtcdctlAsync(Host host, string script) =>
        (await host.ExecuteAsync(["env", "ETCDCTL_API=3", "sh", "-ec", script], Patience, Cancellation))
            .EnsureSuccess();

    private static async Task NftAsync(TestCluster<WebStack> running, string host, string rules) =>
        (await running.Lab[host].ExecuteAsync(["nft", rules])).EnsureSuccess();

    private static async Task SignalEtcdAsync(TestCluster<WebStack> running, string host, string signal)
    {
        int? process = await new HostService(running.Lab[host], "etcd").ProcessIdAsync(Cancellation);
        (await running.Lab[host].ExecuteAsync(["kill", $"-{signal}", $"{process}"])).EnsureSuccess();
    }
}
