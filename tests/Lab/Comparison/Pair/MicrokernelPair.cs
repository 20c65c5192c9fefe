using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Power;
using Microkernel.EndToEnd.Size;

namespace Microkernel.EndToEnd.Comparison.Pair;

/// <summary>Microkernel as docs/operator-guide/getting-started.md sets it up.</summary>
internal sealed class MicrokernelPair : IPairSystem
{
    public string Name => "Microkernel";

    public string StatusScript => "mkctl --timeout 5s status; mkctl --timeout 5s events --limit 40";

    public async Task SetUpAsync(PairSite site, CancellationToken ct)
    {
        var cluster = Cluster.Install(
            site.Lab, Benchmarked.Options with { Launcher = ["sh", $"{PairSite.Assets}/respawn"] }, ct);
        await cluster.FormAsync();
        await site.RequireWholeAsync(this, ct);
        await cluster.Admin.ShellAsync($"""
            for n in 1 2; do
                echo {IpmiSimulator.Password} | mkctl create fence-device bmc$n fence_ipmilan --node n$n \
                    ip=10.20.1.20$n lanplus=1 cipher=3 username={IpmiSimulator.User} --secret password
            done
            mkctl create resource site-ip ocf:heartbeat:IPaddr2 ip={PairSite.ServiceAddress} cidr_netmask=24 \
                --group site
            mkctl create resource site-web lsb:httpd --group site
            mkctl move site --to n2 --wait
            """);
        foreach (var (sender, target) in cluster.Hosts.Zip(site.Hosts.Reverse()))
        {
            await site.WaitAsync(cluster[sender.Name].ShellAsync($"mkctl fence {target.Host.Name} --yes"), ct);
            target.TurnOn();
            await site.RequireWholeAsync(this, ct);
        }

        await cluster.Admin.ShellAsync("for n in 1 2; do mkctl set fencinglevel/n$n-1 powerOn=true; done");
    }

    public async Task<bool> SeesBothAsync(Host host, CancellationToken ct) =>
        await CoreSocket.StatusAsync(host).WaitAsync(ct) is { Quorate: true } status
        && status.Nodes.Count(node => node.State == V1.NodeState.Online) == 2;

    public Task CleanUpAsync(Host host, CancellationToken ct) => Task.CompletedTask;
}
