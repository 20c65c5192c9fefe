using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.MachineTests.Stacks;
using static Microkernel.EndToEnd.MachineTests.Stacks.MachineStack;

namespace Microkernel.EndToEnd.MachineTests.SharedDisks;

/// <summary>
/// The stack of old two-node clusters: disk and fencing imported from <c>samples/clusters/dual-primary</c>, and on them
/// the volume group, GFS2 and guest of <c>samples/stacks/shared-volumes.yaml</c>.
/// </summary>
public sealed class SharedVolumesTests : SharedDiskTest
{
    private const string ConfigureLvm = """
        echo 'global { use_lvmlockd = 1 } devices { filter = [ "a|^/dev/drbd|", "r|.*|" ] }' >/etc/lvm/lvmlocal.conf
        modprobe dm-mod
        sync
        """;

    [Fact(Explicit = true)]
    public async Task GuestOnAVolume_WithItsFilesOnGfs2_MovesAliveAndSurvivesItsHost()
    {
        await using var cluster = await TestCluster.StartAsync(
            await BuildPairAsync(diskMiB: 96),
            new MachineStack(ClusterPrograms.DrbdDriver, ClusterPrograms.DlmDriver));
        await ImportedStacksTests.ReplicateAsync(cluster, "dual-primary", "r0");
        await ImportedStacksTests.LeaveToDriverAsync(cluster);
        await cluster.RunOnBothAsync(ConfigureLvm);
        await cluster.ImportAsync("dual-primary");
        await cluster.ApplySampleAsync("shared-volumes.yaml");
        await cluster.OnBothAsync("lvmlockd");
        await cluster.RunAsync("n1", $"""
            vgcreate --shared guests /dev/drbd0
            lvcreate -y -n files -L 64M guests && lvcreate -y -n guest -L 4M guests
            {MakeGfs2} -j 2 /dev/guests/files
            """);
        // What one host has for itself, the other cannot activate.
        await cluster.RunAsync(
            "n2", "vgchange --lock-start; lvchange -ay guests/guest 2>&1 | grep 'locked by other host'");
        await cluster.RunAsync("n1", "vgchange -an guests");
        await cluster.Admin.DoAsync("enable", "volumes");
        await StartWritersAsync(cluster, Both);
        var guest = new LibvirtGuest(cluster, "/dev/guests/guest");
        await guest.InstallAsync("/srv/guest.xml");
        await cluster.Admin.DoAsync("set", "guest", "force_stop=true");
        await cluster.Admin.DoAsync("enable", "guest");

        var lost = await guest.MovesAliveAsync();
        await guest.SurvivesAsync(lost);

        await AllWriteOnAsync(cluster, Other(lost));
        await BringBackAsync(cluster, lost);
        await AssertNothingLostAsync(cluster, lost);
        await StopAsync(cluster, "dlm", Both);
        await cluster.RunOnBothAsync("[ -z \"$(ls /sys/kernel/dlm)\" ]");
    }
}
