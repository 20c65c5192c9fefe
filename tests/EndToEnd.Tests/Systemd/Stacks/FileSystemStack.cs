using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Probing;
using Microkernel.EndToEnd.Systemd;

namespace Microkernel.EndToEnd.Tests.Systemd.Stacks;

/// <summary>
/// <c>samples/stacks/share.yaml</c>: ext4 on DRBD and an address, with a unit that syncs each number to a file there.
/// </summary>
public sealed class FileSystemStack() : DrbdStack("replicated-disk.yaml")
{
    private const string Ip = "10.1.4.150";

    public override string Service => "share";

    public override IReadOnlyList<Part> Parts =>
        [Disk, new("files", "mountpoint /srv"), Address("address", Ip), new("counter",
            "systemctl is-active stored-counter")];

    public override string RestartByHand =>
        $"systemctl stop stored-counter; umount /srv; e2fsck -fn {Device}; mount {Device} /srv; systemctl start stored-counter";

    private protected override string OnDisk =>
        Sample("stacks/share.yaml").Replace("address]", "address, counter]", StringComparison.Ordinal) + """
        ---
        kind: Resource
        metadata: { name: counter }
        spec: { agent: "systemd:stored-counter" }
        """;

    public override async Task<LineFeed<ProbeAnswer>> StartClientAsync() =>
        await HttpProbe.StartAsync(
            Cluster.Admin.Host, new Uri($"http://{Ip}/"), TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(5));

    private protected override Task FillAsync(SystemdHost primary) =>
        primary.ShellAsync($"mke2fs -q -t ext4 {Device}", Cancellation);
}
