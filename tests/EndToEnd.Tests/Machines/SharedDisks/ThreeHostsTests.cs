using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.MachineTests.Stacks;

namespace Microkernel.EndToEnd.MachineTests.SharedDisks;

/// <summary>GFS2 on an iSCSI disk of three hosts, whose locks travel by IPv6.</summary>
public sealed class ThreeHostsTests : SharedDiskTest
{
    private const string Disk = $"/dev/disk/by-path/ip-10.1.4.3:3260-iscsi-{SanHost.Target}-lun-1";

    /// <summary>Locks take the ring whose name comes first.</summary>
    private const string Below = $$"""
        kind: Ring
        metadata: { name: direct }
        spec:
          port: 5407
          addresses:
            - { node: n1, address: "fd00::1" }
            - { node: n2, address: "fd00::2" }
            - { node: witness, address: "fd00::3" }
            - { node: n3, address: "fd00::4" }
        ---
        kind: Resource
        metadata: { name: san }
        spec: { agent: "iscsi:session", clone: { interleave: true }, parameters: { target: "{{SanHost.Target}}", portals: "10.1.4.3:3260" } }
        """;

    private const string Files = $$"""
        kind: Resource
        metadata: { name: dlm }
        spec: { agent: "dlm:controld" }
        ---
        kind: Resource
        metadata: { name: files }
        spec: { agent: "ocf:heartbeat:Filesystem", parameters: { device: "{{Disk}}", directory: /srv, fstype: gfs2, options: noatime } }
        ---
        kind: Group
        metadata: { name: shared }
        spec: { members: [dlm, files], clone: { interleave: true } }
        ---
        kind: Order
        metadata: { name: san-then-shared }
        spec: { first: san, then: shared }
        """;

    private static readonly string[] All = ["n1", "n2", "n3"];

    [Fact(Explicit = true)]
    public async Task SecondHost_LosesPowerDuringTheRecoveryOfTheFirst_NothingAcknowledgedIsLost()
    {
        await using var cluster = await FormAsync();
        await cluster.RunAsync("n1", $"{MakeGfs2} -j 3 {Disk}");
        await cluster.Admin.ApplyAsync(Files);
        await StartWritersAsync(cluster, All);
        Assert.Contains("[fd00::", await cluster.RunAsync(
            "n3", "ss -tn '( sport = 21064 or dport = 21064 )'"), StringComparison.Ordinal);
        var fenced = await FencingFeed.StartAsync(cluster);

        await fenced.AfterAsync(() => cluster.Lab["n1"].KillAsync(Cancellation));
        await cluster.Lab["n2"].KillAsync(Cancellation);

        // Two of four voters are no quorum: n2 is fenced when n1 is back.
        await BringBackAsync(cluster, "n1");
        await BringBackAsync(cluster, "n2");
        await AllWriteOnAsync(cluster, All);
        await AssertNothingLostAsync(cluster, "n3");
        await StopAsync(cluster, "dlm", All);
        await cluster.RunAsync("n3", $"fsck.gfs2 -n {Disk} >&2");
    }

    private static async Task<Cluster> FormAsync()
    {
        var lab = await BuildPairAsync(withThird: true);
        foreach (var host in lab.Topology.Hosts)
        {
            new HostService(lab[host.Name], "boot").Install(
            [
                "sh", "-ec",
                $"echo 0 >/proc/sys/net/ipv6/conf/hb0/disable_ipv6; ip address add fd00::{host.Number}/64 dev hb0 nodad"
                    + (host.Machine is null ? "" : "; modprobe iscsi_tcp; iscsid"),
            ]);
        }

        var cluster = await TestCluster.StartAsync(
            lab, new MachineStack(ClusterPrograms.IscsiDriver, ClusterPrograms.DlmDriver));
        await cluster.RunAsync(CoreConfiguration.Witness, SanHost.Start);
        var fencing = (await MachineStack.ReadAsync("third-side.yaml")).Split("---\n")[..2];
        await cluster.Admin.ApplyAsync(string.Join("---\n", [.. fencing, Below]));
        await cluster.Admin.DoAsync("set", "cluster", "spec.quorumLossTimeout=10m");
        await cluster.WaitForAsync(
            s => s.Resources.Single().Nodes.Count == All.Length && s.Transition is null, "all logged in");
        await cluster.RunAsync("n1", $"until [ -b {Disk} ]; do sleep 1; done");
        return cluster;
    }
}
