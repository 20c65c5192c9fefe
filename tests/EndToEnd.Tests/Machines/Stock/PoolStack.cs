using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Probing;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Tests.Systemd;
using Microkernel.EndToEnd.Tests.Systemd.Stacks;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.MachineTests.Stock;

/// <summary>An empty pool, "fast", on stock hosts. It replicates over a network of its own.</summary>
internal sealed class PoolStack : ServiceStack
{
    public const string Disk = "/dev/disk/by-id/virtio-DATA";

    public override string Service => "fast";

    public override IReadOnlyList<Part> Parts => [];

    public override string Manifests => "";

    public override string RestartByHand => "";

    public override HostSpec Equip(HostSpec host) => LabTopology.Stock.Host(host.Name);

    /// <summary>libvirt examines QEMU at its first question, which takes an emulated processor a minute.</summary>
    /// <remarks>A guest there uses all the time that it can get, and has to leave the host enough.</remarks>
    public override Task PrepareAsync(SystemdHost host) =>
        host.ShellAsync("virsh capabilities; systemctl set-property machine.slice CPUWeight=10", Cancellation);

    /// <summary>Each story brings its own guests, so there is no client.</summary>
    public override async Task StartAsync()
    {
        await Cluster.FenceByIpmiAsync();
        await CreateAsync();
    }

    /// <summary>The operations get their default timeouts back.</summary>
    public override Task CreateAsync() => Cluster.Admin.ShellAsync($"""
        mkctl set cluster operationTimeout= monitorInterval=30s heartbeatTimeout=15s
        for node in n1 n2; do mkctl set fencedevice/bmc-$node spec.monitorInterval=1h spec.timeout=3m; done
        mkctl create pool fast n1={Disk} n2={Disk} --address n1=10.20.1.1 --address n2=10.20.1.2 --timeout 9m
        """);

    public override Task<LineFeed<ProbeAnswer>> StartClientAsync() =>
        throw new NotSupportedException();
}
