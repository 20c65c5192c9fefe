using Microkernel.EndToEnd.MachineTests.Stacks;

namespace Microkernel.EndToEnd.MachineTests.Pools;

/// <summary>Pools and volumes on the real LVM and DRBD.</summary>
public sealed class VolumeTests : PoolTest
{
    private const string CreateVolume = "create volume data fast:16M --directory /srv";
    private const string LargeSectors = "/dev/loop7";

    [Fact(Explicit = true)]
    public async Task Volume_KeepsItsDataThroughGrowthDamageAndANewDisk_UntilItIsDestroyed()
    {
        await FormAsync();
        await OnlyEqualSectorsAreTakenAsync();
        await OnlyEmptyDisksAreTakenAsync();
        await GrowsWhileMountedAsync();
        await DamagedCopyIsRepairedBeforeItIsUsedAsync();
        await LostDiskIsFilledAgainAsync();
        await OnlyDestroyRemovesDataAsync();
    }

    [Fact(Explicit = true)]
    public async Task Host_WhoseDiskHasFailed_IsDrainedWithoutBeingFenced()
    {
        await FormAsync();
        await AddLargeSectorsAsync();
        await MkctlAsync(CreatePool);
        await MkctlAsync(CreateVolume);
        var node = await LoseIdleDiskAsync();

        await MkctlAsync($"standby {node} --wait");

        await Cluster.RunAsync(MachineStack.Other(node), "seq 100000 >/srv/numbers; sync");
        Assert.DoesNotContain($"fencing {node}", await MkctlAsync("events"), StringComparison.Ordinal);
        await RefusedAsync($"pool replace fast {node}={LargeSectors}", "has sectors of 4096");
        await MkctlAsync($"pool replace fast {node}={Spare.Path}");
        await MkctlAsync($"unstandby {node}");
        await HasTheDataAsync(node);
    }

    private Task AddLargeSectorsAsync() => Cluster.RunOnBothAsync(
        $"modprobe loop; truncate -s 512M /run/4k; losetup --sector-size 4096 {LargeSectors} /run/4k");

    private async Task OnlyEqualSectorsAreTakenAsync()
    {
        await AddLargeSectorsAsync();
        await RefusedAsync($"create pool fast n1={Data.Path} n2={LargeSectors}", "has sectors of");
        await Cluster.RunOnBothAsync("! vgs mk_fast");
    }

    private async Task OnlyEmptyDisksAreTakenAsync()
    {
        await Cluster.RunAsync("n2", $"mke2fs -q -t ext2 {Spare.Path} 1M");
        await RefusedAsync($"create pool fast n1={Data.Path} n2={Spare.Path}", "holds data (ext2)");
        await Cluster.RunAsync(
            "n2", $"e2fsck -fn {Spare.Path}; dd if=/dev/zero of={Spare.Path} bs=1M count=1 conv=fsync");
        await Cluster.RunAsync("n1", "until vgs mk_fast; do sleep 1; done");
        await MkctlAsync($"create pool fast n1={Spare.Path} n2={Data.Path}");
        await Cluster.WaitForAsync(s => s.Problems.Any(p => p.Code == "MK-POOL-DISK"), "n1 has it on another disk");
        await MkctlAsync($"set fast on.n1.disk={Data.Path}");
        await Cluster.WaitForAsync(s => s.Problems.All(p => p.Code != "MK-POOL-DISK"), "it is as declared");
    }

    private async Task GrowsWhileMountedAsync()
    {
        await RefusedAsync("create volume data fast:1G", "too little");
        await MkctlAsync(CreateVolume);
        var node = await Cluster.WhereAsync("data-files");
        await Cluster.RunAsync(node, "seq 100000 >/srv/numbers; sync");
        await MkctlAsync("volume grow data 40M");
        await Cluster.RunAsync(node, "until [ $(df --output=size /srv | tail -1) -gt 25000 ]; do sleep 3; done");
    }

    private async Task DamagedCopyIsRepairedBeforeItIsUsedAsync()
    {
        var good = await Cluster.WhereAsync("data-files");
        var bad = MachineStack.Other(good);
        await Cluster.RunAsync(
            bad, "dd if=/dev/urandom of=/dev/mk_fast/data bs=128k count=1 oflag=direct conv=nocreat");
        await MkctlAsync("drbd verify data");
        var status = await Cluster.WaitForAsync(
            s => s.Problems.Any(p => p.Code == "MK-DRBD-MISMATCH") && s.Nodes.Any(n => n.Needed.Length > 0),
            "the difference is reported");
        Assert.Equal(good, status.Nodes.Single(n => n.Needed.Length > 0).Name);
        await RefusedAsync($"move data {bad}", "not possible");
        await RefusedAsync($"drbd repair data --keep {bad}", "is in use");

        await Cluster.RunAsync(bad, "while drbdsetup status data | grep Verify; do sleep 1; done");
        await MkctlAsync($"drbd repair data --keep {good}");
        await HasTheDataAsync(bad);
    }

    private async Task<string> LoseIdleDiskAsync()
    {
        var node = MachineStack.Other(await Cluster.WhereAsync("data-files"));
        await RefusedAsync($"pool replace fast {node}={Spare.Path}", "still has a disk");
        await Cluster.RunAsync(node, $"echo 1 >/sys/block/$(basename $(readlink {Data.Path}))/device/../remove");
        await Cluster.RunAsync(MachineStack.Other(node), "touch /srv/new; sync");
        await Cluster.WaitForAsync(s => s.Problems.Any(p => p.Code == "MK-DRBD-DISKLESS"), "the loss is reported");
        return node;
    }

    private async Task LostDiskIsFilledAgainAsync()
    {
        var node = await LoseIdleDiskAsync();
        await RefusedAsync($"pool replace fast {node}={LargeSectors}", "has sectors of 4096");
        await MkctlAsync($"pool replace fast {node}={Spare.Path}");
        await HasTheDataAsync(node);
    }

    private async Task OnlyDestroyRemovesDataAsync()
    {
        await MkctlAsync("disable data --force --wait");
        await MkctlAsync("delete colocation data-with-fast data-files-with-data");
        await MkctlAsync("delete order data-after-fast data-files-after-data");
        await MkctlAsync("delete resource data data-files --wait");
        await RefusedAsync(CreateVolume, "still holds the data");
        await MkctlAsync("create volume data fast:40M --directory /srv --reuse");
        await Cluster.RunAsync(await Cluster.WhereAsync("data-files"), "seq 100000 | cmp - /srv/numbers");

        await MkctlAsync("volume destroy data --yes");
        await Cluster.RunOnBothAsync("[ -z \"$(lvs --noheadings; find /etc/drbd.d /dev/microkernel -name 'data*')\" ]");
    }

    private async Task HasTheDataAsync(string node)
    {
        await InSyncAsync("data");
        await MkctlAsync($"move data {node} --wait");
        await Cluster.RunAsync(node, "seq 100000 | cmp - /srv/numbers");
    }
}
