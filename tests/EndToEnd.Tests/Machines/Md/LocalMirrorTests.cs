using Microkernel.EndToEnd.Tests;
using static Microkernel.Driver.V1.ResourceAction;

namespace Microkernel.EndToEnd.MachineTests.Md;

/// <summary>The md driver against a kernel; MICROKERNEL_LAB_KERNEL chooses which.</summary>
public sealed class LocalMirrorTests : MachineTest
{
    /// <summary>The stories share a machine, whose start takes longer than they do.</summary>
    [Fact(Explicit = true)]
    public async Task Mirror_ThroughFailuresAndRestores_LosesNoWrite()
    {
        await using var lab = await TestLab.StartAsync(LocalMirror.Topology);
        using var mirror = await LocalMirror.CreateAsync(lab);

        await DivergedLegIsKeptUntilWipedAsync(mirror);
        await DifferentLegsBecomeEqualAsync(mirror);
        await RestoreKeepsWritesOfOneLegAsync(mirror);
        await StrayDiskIsAddedAgainAsync(mirror);
    }

    private static async Task StrayDiskIsAddedAgainAsync(LocalMirror mirror)
    {
        await mirror.WriteAsync("placed");
        await mirror.RunAsync("""
            udevadm settle
            cat /sys/block/$(basename $(readlink /dev/disk/by-id/virtio-a))/dev >/sys/block/md_r0/md/new_dev
            """);

        await mirror.PlugAsync("a", "b");
        await mirror.WholeAsync();
        await mirror.AssertHasAsync("a", "placed");
    }

    private static async Task DifferentLegsBecomeEqualAsync(LocalMirror mirror)
    {
        await mirror.FailAsync("a");
        await mirror.WriteAsync("alone");
        await mirror.DoAsync(Stop, Start);

        await mirror.RunAsync(
            "truncate -s 20M /run/4kn; modprobe loop; ln -s $(losetup -f --show -b 4096 /run/4kn) /dev/leg-a");
        Assert.Contains("sectors of 4096 bytes", await mirror.ReportAsync("sectors of"));
        await mirror.PlugAsync("a", "b");
        await mirror.WholeAsync();
        await mirror.AssertHasAsync("a", "alone");

        // As after a crash in a write: superblocks and bitmaps of an array in use, and a block that only one leg got.
        await mirror.RunAsync("""
            echo torn | dd of=/dev/md_r0 bs=4096 conv=sync oflag=direct
            for leg in a b; do dd if=/dev/leg-$leg of=/run/head-$leg bs=4096 count=3 iflag=direct; done
            """);
        await mirror.DoAsync(Stop);
        await mirror.RunAsync("""
            for leg in a b; do dd if=/run/head-$leg of=/dev/leg-$leg bs=4096 oflag=direct; done
            dd if=/dev/zero of=/dev/leg-b bs=4096 seek=1024 count=1 oflag=direct
            """);
        await mirror.DoAsync(Start);
        await mirror.RunAsync("until grep -q none /sys/block/md_r0/md/resync_start; do sleep 0.5; done");
        await mirror.AssertHasAsync("b", "torn");
    }

    private static async Task RestoreKeepsWritesOfOneLegAsync(LocalMirror mirror)
    {
        await LeaveOldLegAsync(mirror, history: "second");

        Assert.Contains("no leg of b is there to compare", (await mirror.TryAsync(Start)).Reason);
        await mirror.PlugAsync("a", "b");
        await mirror.DoAsync(Start);
        await mirror.WholeAsync();
        await mirror.AssertHasAsync("a", "new");

        // An array that runs during the restore continues, and the store learns from it.
        await mirror.FailAsync("b");
        await mirror.WriteAsync("newer");
        await mirror.RestoreAsync(history: "third");
        await mirror.PlugAsync("a", "b");
        await mirror.WholeAsync();
        await mirror.AssertHasAsync("b", "newer");
        await mirror.PlugAsync("b");
        await mirror.DoAsync(Stop, Start);
    }

    private static async Task DivergedLegIsKeptUntilWipedAsync(LocalMirror mirror)
    {
        await LeaveOldLegAsync(mirror, history: "");
        await mirror.DoAsync(Start);
        await mirror.WriteAsync("other");

        await mirror.PlugAsync("a", "b");
        var report = await mirror.ReportAsync("wipefs");

        await mirror.AssertHasAsync("b", "new");
        Assert.Contains("writes that the array lacks", report);
        await mirror.RunAsync("wipefs --all /dev/leg-b");
        await mirror.WholeAsync();
        await mirror.AssertHasAsync("b", "other");
    }

    /// <summary>Only b gets the last write; then b is away, and the store calls both legs current again.</summary>
    private static async Task LeaveOldLegAsync(LocalMirror mirror, string history)
    {
        await mirror.WriteAsync("old");
        await mirror.BackUpAsync();
        await mirror.FailAsync("a");
        await mirror.WriteAsync("new");
        await mirror.DoAsync(Stop);
        await mirror.PlugAsync("a");
        await mirror.RestoreAsync(history);
    }
}
