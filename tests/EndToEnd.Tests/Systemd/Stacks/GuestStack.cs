using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.MachineTests.Stacks;
using Microkernel.EndToEnd.Probing;
using Microkernel.EndToEnd.Systemd;

namespace Microkernel.EndToEnd.Tests.Systemd.Stacks;

/// <summary>
/// <c>samples/stacks/kvm-guest.yaml</c>: a guest of libvirt that migrates live, and counts on its disk.
/// </summary>
public sealed class GuestStack() : DrbdStack("dual-primary.yaml")
{
    private const string Definition = "/etc/libvirt/ha/guest.xml";
    private const string Virsh = "virsh --connect qemu:///system";

    public override string Service => "guest";

    public override IReadOnlyList<Part> Parts => [Disk, new("guest", $"{Virsh} domstate guest | grep running")];

    public override string RestartByHand => $"{Virsh} destroy guest; {Virsh} create {Definition}";

    // Without the sample's last resource, which reports the hosts' memory. This guest does not hear a request to shut
    // down.
    private protected override string OnDisk =>
        string.Join("---\n", Sample("stacks/kvm-guest.yaml").Split("---\n")[..^1])
            .Replace("migration_transport:", "force_stop: \"true\", migration_transport:", StringComparison.Ordinal);

    // All machines have the host key of their image: it also lets root in.
    public override Task PrepareAsync(SystemdHost host) => host.ShellAsync($"""
        install -D -m 600 /etc/ssh/ssh_host_ed25519_key /root/.ssh/id_ed25519
        cp /etc/ssh/ssh_host_ed25519_key.pub /root/.ssh/authorized_keys
        echo 'StrictHostKeyChecking no' >/root/.ssh/config
        systemctl enable --now ssh
        {LabPaths.OnHost(LabPaths.Asset("start-libvirt"))} {Device}
        install -D /run/guest.xml {Definition}
        """, Cancellation);

    public override Task<LineFeed<ProbeAnswer>> StartClientAsync() =>
        Task.FromResult<LineFeed<ProbeAnswer>>(new GuestFeed(Cluster.Servers));

    private protected override Task FillAsync(SystemdHost primary) => LibvirtGuest.WriteToAsync(primary, Device);
}
