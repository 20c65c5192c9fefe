using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.MachineTests.Stacks;
using Microkernel.EndToEnd.Tests;
using Microkernel.EndToEnd.Tests.Monitoring;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.MachineTests.Monitoring;

/// <summary>The alerts and problems of disks and links, each caused by what it warns of.</summary>
public sealed class StorageAlertsTests : MachineTest
{
    private const string First = "link0", Second = "link1";

    /// <summary>n1 exports a disk, n2 has it by two paths; both replicate another one, and n1 has a bond.</summary>
    private const string Storage = """
        kind: Resource
        metadata: { name: r0 }
        spec:
          agent: drbd:resource
          clone: { notify: true, promotable: {} }
          parameters:
            fencing: dont-care
            on.n1.address: 10.20.1.1:7789
            on.n2.address: 10.20.1.2:7789
            volume.0.device: /dev/drbd0
            volume.0.disk: /dev/disk/by-id/virtio-DATA
            create-metadata: if-missing
            initial-source: n1
        ---
        kind: Location
        metadata: { name: r0-on-n1 }
        spec: { resource: r0, node: n1, role: Promoted, score: 20000 }
        ---
        kind: Resource
        metadata: { name: bond0 }
        spec: { agent: "bonding:bond", parameters: { ports: "link0,link1", addresses: "10.30.1.1/24,10.30.2.1/24" } }
        ---
        kind: Location
        metadata: { name: bond0-is-there }
        spec: { resource: bond0, node: n1, score: INFINITY, discovery: Exclusive }
        ---
        kind: Resource
        metadata: { name: export }
        spec:
          agent: iscsi:target
          operations: [{ operation: Monitor, onFail: Ignore }]
          parameters: { iqn: "iqn.2026-01.org.example:n1", lun.1.device: /dev/disk/by-id/virtio-SPARE }
        ---
        kind: Location
        metadata: { name: export-is-there }
        spec: { resource: export, node: n1, score: INFINITY, discovery: Exclusive }
        """;

    private const string Login = """
        kind: Resource
        metadata: { name: login }
        spec:
          agent: iscsi:session
          operations: [{ operation: Monitor, onFail: Ignore }]
          parameters:
            target: iqn.2026-01.org.example:n1
            portals: "10.20.1.1:3260,10.1.4.1:3260"
            replacement-timeout: 5s
            noop-interval: 2s
            noop-timeout: 5s
        ---
        kind: Location
        metadata: { name: login-is-there }
        spec: { resource: login, node: n2, score: INFINITY, discovery: Exclusive }
        """;

    private const string Map = """
        kind: Resource
        metadata: { name: map }
        spec:
          agent: multipath:map
          operations: [{ operation: Monitor, onFail: Ignore }]
          parameters: { wwid: WWID, alias: map }
        ---
        kind: Location
        metadata: { name: map-is-there }
        spec: { resource: map, node: n2, score: INFINITY, discovery: Exclusive }
        """;

    /// <summary>The split brain is made by forcing a second primary.</summary>
    [Fact(Explicit = true)]
    [Expects(Harm.SecondCopy)]
    public async Task Alerts_OfDisksAndLinks_Fire()
    {
        Assert.SkipWhen(ClusterPrograms.Missing() is not null, ClusterPrograms.Missing() ?? "");
        var pair = PairAndWitness(new DiskSpec("DATA", SizeMiB: 64), new DiskSpec("SPARE", SizeMiB: 64));
        var lab = await TestLab.StartAsync(new LabTopology(
            [.. pair.Networks, new(First, "10.30.1"), new(Second, "10.30.2")],
            [.. pair.Hosts.Select(h => h.Name == "n1" ? h with { Networks = [.. h.Networks, First, Second] } : h)]));
        await using var cluster = await TestCluster.StartAsync(
            lab,
            new MachineStack(
                ClusterPrograms.DrbdDriver, ClusterPrograms.IscsiDriver, ClusterPrograms.MultipathDriver,
                ClusterPrograms.BondingDriver));
        using var prometheus = await PrometheusServer.StartAsync(
            cluster, CoreConfiguration.Witness, secondsBetween: 5);
        await cluster.RunAsync("n2", "modprobe iscsi_tcp && iscsid && modprobe dm-multipath && multipathd");
        await cluster.Admin.ApplyAsync(Storage);
        await cluster.WhereAsync("bond0");
        await cluster.WhereAsync("export");
        await cluster.Admin.ApplyAsync(Login);
        await cluster.WhereAsync("login");
        var wwid = await cluster.RunAsync(
            "n2", "udevadm settle; /lib/udev/scsi_id -g -u /dev/disk/by-path/*10.20.1.1*-lun-1");
        await cluster.Admin.ApplyAsync(Map.Replace("WWID", wwid.Trim(), StringComparison.Ordinal));
        await cluster.WhereAsync("map");
        await cluster.WaitForAsync(
            s => s.Resources.Single(r =>
                r.Name == "r0").Instances is [{ PromotionScore: 10_000 }, { PromotionScore: 10_000 }],
            "the disk in sync");

        await lab.Links.UnplugAsync("n1", First);
        await prometheus.FiresAsync("BondDegraded");
        await ProblemsAreAsync(cluster, "MK-BOND-DEGRADED");
        await lab.Links.PlugAsync("n1", First);

        await lab.Links.CutAsync("n1", "n2", LabTopology.Service);
        await prometheus.FiresAsync("PathsMissing", "IscsiSessionLost");
        await ProblemsAreAsync(cluster, "MK-ISCSI-SESSION-LOST", "MK-PATHS-MISSING");
        await lab.Links.HealAsync();
        await ProblemsAreAsync(cluster);

        // An operator's mistakes: a side is disconnected, and written to by force.
        await cluster.RunAsync("n2", "drbdadm disconnect r0");
        await prometheus.FiresAsync("DrbdStandAlone", "DrbdDisconnected");
        await ProblemsAreAsync(cluster, "MK-DRBD-DISCONNECTED", "MK-DRBD-STANDALONE");
        var written = 0;
        await prometheus.FiresAsync(
            () => cluster.RunAsync(
                "n1",
                $"dd if=/dev/urandom of=/dev/drbd0 bs=1M count=1 seek={written++ % 50} oflag=direct conv=nocreat"),
            "DrbdOutOfSync");
        await cluster.RunAsync("n2", """
            drbdadm primary --force r0
            dd if=/dev/urandom of=/dev/drbd0 bs=4k count=1 oflag=direct conv=nocreat
            drbdadm secondary r0
            drbdadm connect r0
            """);
        await prometheus.FiresAsync("DrbdSplitBrain");
        await cluster.RunAsync("n2", "drbdadm detach --force r0");
        await prometheus.FiresAsync("DrbdDiskless");

        await cluster.RunAsync("n1", "echo 0 | tee /sys/kernel/config/target/iscsi/iqn*/tpgt_1/enable");
        await prometheus.FiresAsync("IscsiTargetDown");
    }

    /// <summary>Waits until the status lists these problems of resources, and no others.</summary>
    private static async Task ProblemsAreAsync(Cluster cluster, params string[] codes)
    {
        // This story needs fencing=dont-care for its split brain, and the status warns of that while DRBD is well.
        await cluster.WaitForAsync(
            s => s.Problems.Where(p => p.About?.Kind == "Resource").Select(p => p.Code)
                .Where(code => code != "MK-STORAGE-UNSAFE").Order().SequenceEqual(codes),
            $"the problems [{string.Join(", ", codes)}]");
        var shown = await cluster[CoreConfiguration.Witness].MkctlAsync("status");
        TestContext.Current.TestOutputHelper?.WriteLine(shown.Output);
    }
}
