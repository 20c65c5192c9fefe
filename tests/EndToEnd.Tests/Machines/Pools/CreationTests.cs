using Microkernel.EndToEnd.MachineTests.Stacks;

namespace Microkernel.EndToEnd.MachineTests.Pools;

/// <summary>Power cuts while volumes are made.</summary>
public sealed class CreationTests : PoolTest
{
    /// <summary>The tool after whose run the creation of each volume stands still.</summary>
    private static readonly (string Volume, string Tool, string Arguments)[] Stops =
    [
        ("erased", "fallocate", "*"),
        ("formatted", "mke2fs", "*"),
        ("declared", "drbdadm", "new-current-uuid*"),
        ("allocated", "lvm", "*'--name=allocated '*"),
    ];

    [Fact(Explicit = true)]
    public async Task PowerCut_WithVolumesAtDifferentStepsOfTheirCreation_AllAreCompleted()
    {
        await FormAsync();
        await MkctlAsync(CreatePool);
        foreach (var (volume, tool, arguments) in Stops)
        {
            await HoldAfterAsync("n1", tool, arguments, $"create volume {volume} fast:12M --directory /srv/{volume}");
        }

        await PowerCycleAsync("n1");

        foreach (var (volume, _, _) in Stops)
        {
            await InSyncAsync(volume);
            await Cluster.RunAsync(await Cluster.WhereAsync($"{volume}-files"), $"[ -d /srv/{volume}/lost+found ]");
        }

        await Cluster.RunOnBothAsync($"[ $(lvs --noheadings | wc -l) = {2 * Stops.Length} ]");
    }

    [Fact(Explicit = true)]
    public async Task Pool_LosesPowerInItsCreationAndInEachLaterTask_AndThenAHostsData_KeepsTheVolumes()
    {
        await FormAsync();
        await HoldAfterAsync("n1", "lvm", "pvcreate*", CreatePool);
        await PowerCycleAsync("n1");
        await Cluster.OnBothAsync("fast");

        await MkctlAsync("create volume data fast:16M --directory /srv");
        await MkctlAsync("move data n1 --wait");
        await Cluster.RunAsync("n1", "seq 100000 >/srv/numbers; sync");
        await HoldAfterAsync("n1", "lvm", "lvextend*", "volume grow data 40M");
        await PowerCycleAsync("n1");
        await Cluster.RunAsync("n2", """
            until mountpoint /srv && [ $(df --output=size /srv | tail -1) -gt 25000 ]; do sleep 3; done
            """);
        await InSyncAsync("data");

        await Cluster.RunAsync("n1", $"""
            rm -rf /etc/drbd.d/data.* /etc/lvm/backup /etc/lvm/archive /var/lib/drbd/*
            dd if=/dev/zero of={Data.Path} bs=1M count=64 conv=nocreat,fsync; sync
            """);
        await PowerCycleAsync("n1");
        await Cluster.WaitForAsync(s => s.Problems.Any(p => p.Code == "MK-POOL-DISK"), "the blank disk is reported");
        await MkctlAsync($"pool replace fast n1={Data.Path}");
        await InSyncAsync("data");
        await MkctlAsync("move data n1 --wait");
        await Cluster.RunAsync("n1", "seq 100000 | cmp - /srv/numbers");

        await HoldAfterAsync("n1", "lvm", "lvremove*", "volume destroy data --yes");
        await PowerCycleAsync("n1");
        await MkctlAsync("job watch 2");
        await Cluster.RunOnBothAsync("[ -z \"$(lvs --noheadings)\" ]");
    }
}
