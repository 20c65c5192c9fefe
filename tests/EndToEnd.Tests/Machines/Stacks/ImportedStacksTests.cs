using Microkernel.EndToEnd.Clusters;
using Microkernel.V1;

namespace Microkernel.EndToEnd.MachineTests.Stacks;

/// <summary>
/// Hosts that other cluster managers looked after, taken over with their files, below <c>samples/clusters</c>, and the
/// data on their disks.
/// </summary>
public sealed class ImportedStacksTests : StackTest
{
    [Fact(Explicit = true)]
    public async Task SanOfHeartbeat_LosesPower_InitiatorLosesNothingOfBeforeAndAfter()
    {
        var lab = await BuildPairAsync(withWriter: true);
        await using var cluster = await TestCluster.StartAsync(lab, new MachineStack(ClusterPrograms.DrbdDriver));
        await ReplicateAsync(cluster, "san", "luns");
        await LeaveToDriverAsync(cluster);
        foreach (var node in MachineStack.Both)
        {
            await cluster.RunAsync(node, """
                printf '%s\n' '<target iqn.2012-03.org.example:san>' 'backing-store /dev/drbd0' '</target>' >/etc/tgt/conf.d/san.conf
                """);
        }

        await cluster.ImportAsync("san", "--resource-agent", "lsb:iscsitarget=lsb:tgt");

        var active = await cluster.WhereAsync("portal");
        await cluster.RunAsync(Writer, """
            modprobe iscsi_tcp && iscsid
            iscsiadm -m discovery -t sendtargets -p 10.1.4.150
            iscsiadm -m node -o update -n node.session.timeo.replacement_timeout -v 600
            iscsiadm -m node --login
            udevadm settle
            ln -s /dev/disk/by-path/*san-lun-1 /run/disk
            [ "$(head -c 6 /run/disk)" = before ]
            """);
        await NumberedBlocks.WriteAsync(lab[Writer], "/run/disk");
        await WritesOnAsync(lab[Writer]);

        await lab[active].KillAsync(Cancellation);

        await cluster.WhereAsync("portal", notOn: active);
        await WritesOnAsync(lab[Writer]);
        await NumberedBlocks.CheckAsync(lab[Writer], "/run/disk", Acknowledged(lab[Writer]));
    }

    [Fact(Explicit = true)]
    public async Task DiskThatBothWrite_OneLosesPower_OtherWritesOnWhenItsImportedDeviceHasFencedIt()
    {
        var lab = await BuildPairAsync();
        await using var cluster = await TestCluster.StartAsync(lab, new MachineStack(ClusterPrograms.DrbdDriver));
        await ReplicateAsync(cluster, "dual-primary", "r0");

        await cluster.ImportAsync("dual-primary");
        await cluster.WaitForAsync(
            s => s.Resources.Single().Failures.Any(f => f.Reason.Contains(
                "/etc/drbd.conf:8 has the resource r0", StringComparison.Ordinal)),
            "a refusal to write without the fencing that is declared");
        await LeaveToDriverAsync(cluster);
        (await cluster[CoreConfiguration.Witness].MkctlAsync("cleanup", "r0")).EnsureSuccess();
        await cluster.WaitForAsync(
            s => s.Resources.Single().Instances is [{ Promoted: true }, { Promoted: true }], "both sides promoted");
        await cluster.RunAsync("n2", "[ \"$(head -c 6 /dev/drbd0)\" = before ]");
        await NumberedBlocks.WriteAsync(lab["n2"], "/dev/drbd0");
        await WritesOnAsync(lab["n2"]);

        await lab["n1"].KillAsync(Cancellation);

        await WritesOnAsync(lab["n2"]);
        await NumberedBlocks.CheckAsync(lab["n2"], "/dev/drbd0", Acknowledged(lab["n2"]));
        await EventuallyAsync(
            async () => (await cluster.EventsAsync(CoreConfiguration.Witness))
                .Any(e => e is { Code: "FencingSucceeded", About.Name: "n1" }),
            "the event of n1's fencing");
    }

    [Theory(Explicit = true)]
    [InlineData("n1", "n2")]
    [InlineData("n1", "n2", "n3")]
    public async Task MirrorOfHostsDisksSharedByNfs_ActiveHostLosesPower_ClientLosesNothingAcknowledged(
        params string[] nodes)
    {
        var lab = await BuildPairAsync(withWriter: true, withThird: nodes.Length == 3);
        await using var cluster = await TestCluster.StartAsync(lab, new MachineStack());
        foreach (var node in nodes)
        {
            await cluster.RunAsync(node, $"""
                printf '%s\n' '<target iqn.2012-03.org.example:{node}>' 'backing-store /dev/disk/by-id/virtio-DATA' '</target>' >/etc/tgt/conf.d/disk.conf
                echo 'AUTO -all' >/etc/mdadm/mdadm.conf
                modprobe raid1 && modprobe iscsi_tcp && iscsid && service tgt start
                rpcbind && mount -t nfsd nfsd /proc/fs/nfsd && rpc.nfsd 2 && rpc.mountd
                cp /run/repository/samples/clusters/mirror/assemble-mirror /etc/init.d/ && mkdir -p /srv/drawings
                """);
        }

        foreach (var node in nodes)
        {
            await cluster.RunAsync(node, $"""
                for host in {string.Join(' ', nodes)}; do iscsiadm -m discovery -t sendtargets -p $host; done
                iscsiadm -m node -o update -n node.session.timeo.replacement_timeout -v 5
                iscsiadm -m node --login
                """);
        }

        await cluster.MakeMirrorAsync(nodes);
        await cluster.ImportAsync($"mirror/{nodes.Length}-hosts");

        var active = await cluster.WhereAsync("export-desks");
        // rgmanager's order has the address before the export: until that is there too, the server knows no such files.
        await cluster.RunAsync(Writer, """
            mkdir -p /mnt/share && mount -t nfs -o vers=3,nolock,hard 10.1.4.150:/srv/drawings /mnt/share
            (i=0; while i=$((i + 1)); do
                until echo $i | dd of=/mnt/share/numbers oflag=append,sync conv=notrunc; do sleep 1; done
                echo $i >>/run/host/log/acknowledged
            done) >/dev/null 2>&1 </dev/null &
            """);
        await WritesOnAsync(lab[Writer]);

        await lab[active].KillAsync(Cancellation);

        var other = await cluster.WhereAsync("export-desks", notOn: active);
        await WritesOnAsync(lab[Writer]);
        var acknowledged = Acknowledged(lab[Writer]);
        await cluster.RunAsync(
            other, $"[ \"$(uniq /srv/drawings/numbers | head -n {acknowledged})\" = \"$(seq {acknowledged})\" ]");
    }

    /// <summary>Lets DRBD's own tools replicate a disk as the old cluster did, with "before" on it.</summary>
    internal static async Task ReplicateAsync(Cluster cluster, string folder, string resource)
    {
        foreach (var node in MachineStack.Both)
        {
            await cluster.RunAsync(node, $"""
                cp /run/repository/samples/clusters/{folder}/drbd.conf /etc/drbd.conf
                modprobe drbd && drbdadm create-md --force {resource} && drbdadm up {resource}
                """);
        }

        await cluster.RunAsync("n1", $"""
            drbdadm primary --force {resource}
            printf before | dd of=/dev/drbd0 conv=notrunc,fsync
            drbdadm secondary {resource}
            """);
        await EventuallyAsync(
            async () => await cluster.RunAsync("n1", $"drbdadm dstate {resource}") == "UpToDate/UpToDate\n",
            "both sides in sync");
    }

    /// <summary>Takes the old cluster's disk out of drbdadm's files: the driver writes its own.</summary>
    internal static Task LeaveToDriverAsync(Cluster cluster) =>
        cluster.RunOnBothAsync("echo 'include \"drbd.d/*.res\";' >/etc/drbd.conf");
}
