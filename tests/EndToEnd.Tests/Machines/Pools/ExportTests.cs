using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.MachineTests.Stacks;

namespace Microkernel.EndToEnd.MachineTests.Pools;

/// <summary>Volumes that n1 serves by NFS and iSCSI. To save a third machine, their client is n2's kernel.</summary>
public sealed class ExportTests : PoolTest
{
    private const string Initiator = "iqn.2026-01.org.example:host-n2";

    /// <summary>Linux fails a write through a descriptor whose lock was lost, which would end this program.</summary>
    private const string Writer = """
        import fcntl, itertools, os, time
        flags = os.O_RDWR | os.O_SYNC
        file, disk = os.open("/mnt/numbers", flags | os.O_CREAT), os.open("/run/disk", flags)
        fcntl.lockf(file, fcntl.LOCK_EX)
        for number in itertools.count(1):
            for target in file, disk:
                os.pwrite(target, b"%-4095d\n" % number, 4096 * number)
            print(number, flush=True)
            time.sleep(1)
        """;

    private int Acknowledged => NumberedBlocks.Acknowledged(Cluster.Lab["n2"]);

    [Fact(Explicit = true)]
    public async Task Client_ThroughAMoveAndAPowerCut_KeepsItsLockAndEveryAcknowledgedWrite()
    {
        await FormAsync(ClusterPrograms.IscsiDriver);
        await MkctlAsync(CreatePool);
        await ExportAsync();
        await ConnectAsync();

        await MkctlAsync("move share n1 --wait");
        await MkctlAsync("move lun n1 --wait");
        await NothingIsLostAsync("n1");

        await Cluster.Lab["n1"].KillAsync(Cancellation);
        await Cluster.WhereAsync("share-ip", notOn: "n1");
        await NothingIsLostAsync("n2");
    }

    private async Task ExportAsync()
    {
        await Cluster.RunOnBothAsync(
            $"install -D -t /usr/lib/ocf/resource.d/microkernel {LabPaths.RepositoryOnHost}/packaging/ocf/nfs");
        await MkctlAsync("create volume share fast:16M --directory /share --nfs 10.1.4.0/24 --address 10.1.4.150/24");
        await MkctlAsync($"create volume lun fast:8M --iscsi {Initiator} --address 10.1.4.151/24");
        await MkctlAsync("move share n2 --wait");
    }

    private async Task ConnectAsync()
    {
        await Cluster.RunAsync("n2", $"""
            chmod 777 /share/export
            mount -t nfs4 -o timeo=50 10.1.4.150:/ /mnt
            modprobe iscsi_tcp && iscsid
            iscsiadm -m discovery -t sendtargets -p 10.1.4.151
            iscsiadm -m node -o update -n node.session.timeo.replacement_timeout -v 600
            iscsiadm -m node --login
            until [ -e /dev/disk/by-path/*lun-1 ]; do sleep 1; done
            ln -s /dev/disk/by-path/*lun-1 /run/disk
            python3 -c '{Writer}' >/run/host/log/acknowledged 2>/run/host/log/errors </dev/null &
            """);
        await NothingIsLostAsync("n2");
    }

    private async Task NothingIsLostAsync(string server)
    {
        var before = Acknowledged;
        await EventuallyAsync(() => Task.FromResult(Acknowledged >= before + 3), "the client writes");
        await NumberedBlocks.CheckAsync(Cluster.Lab[server], "/share/export/numbers", Acknowledged);
        await NumberedBlocks.CheckAsync(Cluster.Lab["n2"], "/run/disk", Acknowledged);
        Assert.Contains("BlockingIOError", await Cluster.RunAsync(server, """
            ! python3 -c 'from fcntl import *; lockf(open("/share/export/numbers", "a"), LOCK_EX | LOCK_NB)' 2>&1
            """), StringComparison.Ordinal);
    }
}
