using Microkernel.Backups;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Libvirt.Backups;

namespace Microkernel.Drivers.Libvirt.Tests;

/// <summary>Backups with the real libvirt and QEMU.</summary>
public sealed class RealGuestBackupTests(LibvirtHost host) : IClassFixture<LibvirtHost>
{
    private const string Command = "command=admin-backup";

    private static readonly ExecuteRequest Host = new() { Resource = "libvirt", Agent = "libvirt:host" };

    [Theory]
    [InlineData("plain", "false")]
    [InlineData("packed", "true")]
    public async Task Backup_OfAGuestThatWrites_IsReadBack(string name, string compresses)
    {
        var guest = await host.StartAsync(
            name, LibvirtHost.Deaf, $"backup-compress={compresses}", "shutdown-timeout=1s");

        await host.DoAsync(guest, ResourceAction.Notify, 60, Command, $"directory={host.PathOf("")}");

        var backup = await DoneAsync(name);
        Assert.Equal((true, false), (backup.Verified, backup.Stopped));
        Assert.Equal($"{backup.Time.Seconds}", await host.ReportsAsync($"backed-up:{name}", "."));
        var image = $"{backup.Path}/{name}.qcow2";
        await host.RunAsync($"qemu-img convert {image} {name}.raw; cmp -i 4096 {name}.raw /dev/microkernel/{name}");
        Assert.Matches(compresses == "true" ? "zstd" : "zlib", await host.RunAsync($"qemu-img info {image}"));
        await host.DoAsync(guest, ResourceAction.Stop);
    }

    [Fact]
    public async Task Backup_ToATargetThatCannotStoreItsEnd_FailsAndKeepsTheGoodOne()
    {
        var target = host.PathOf("target");
        var guest = await host.StartAsync(
            "flush", LibvirtHost.Deaf, $"backup-directory={target}", "backup-keep=1", "shutdown-timeout=1s");
        // The file system seems to have room, and its device has that only for one backup and most of another.
        await host.RunAsync("""
            mkdir small target; mount -t tmpfs -o size=6M none small; truncate -s 64M small/fs
            mkfs.ext4 -q -O ^has_journal small/fs; mount -o loop small/fs target
            """);
        await host.DoAsync(guest, ResourceAction.Notify, 60, Command);
        var good = (await host.ReportsAsync("backup:flush", " done ")).Split(' ')[2];

        var id = (await host.DoAsync(guest, ResourceAction.Notify, 60, Command)).Reason;

        await host.ReportsAsync("backup:flush", $"{id} failed");
        await host.RunAsync($"qemu-img check {good}/flush.qcow2; virsh domjobinfo flush | grep None");
        await host.DoAsync(guest, ResourceAction.Stop);
    }

    [Fact]
    public async Task StoppedGuest_WithASchedule_IsBackedUpWithoutOpeningItsVolume()
    {
        var guest = await host.DeclareAsync("cold", LibvirtHost.Obedient, $"backup-directory={host.PathOf("")}");

        host.Core.Facts = StoppedGuestTests.FactsOf(guest);

        var backup = await DoneAsync("cold");
        Assert.Equal((true, true), (backup.Verified, backup.Stopped));
        await host.RunAsync($"qemu-img compare {backup.Path}/cold.qcow2 cold.disk; test ! -e cold.open");
    }

    [Fact]
    public async Task Backup_OfAStoppedGuestWhoseVolumeIsWrittenTo_Fails()
    {
        await BeginSlowBackupAsync("woken");

        // It writes what is there already, so that no comparison could tell.
        await host.RunAsync("dd if=/dev/zero of=/dev/microkernel/woken bs=4k seek=1 count=1 oflag=direct");

        await host.ReportsAsync("backup:woken", "failed .* written to meanwhile");
    }

    [Fact]
    public async Task Copy_ThatStandsStill_EndsWithItsDriver()
    {
        var copy = await BeginSlowBackupAsync("orphan");
        await host.RunAsync($"kill -STOP {copy}");

        await host.ReplaceDriverAsync();

        await Eventually.TrueAsync(
            async () => await host.RunAsync($"[ -e /proc/{copy} ] || echo gone") == "gone", "qemu-img has ended");
    }

    /// <summary>Returns the process id of a copy that has a terabyte of zeros to read.</summary>
    private async Task<string> BeginSlowBackupAsync(string name)
    {
        var guest = await host.DeclareAsync(name, LibvirtHost.Obedient);
        await host.RunAsync($"truncate -s 1T {name}.disk; losetup --set-capacity $(readlink {name}.copy)");
        host.Core.Facts = StoppedGuestTests.FactsOf(guest);
        await host.DoAsync(Host, ResourceAction.Notify, 60, Command, $"guest={name}", $"directory={host.PathOf("")}");
        return await host.RunAsync($"until pgrep -f '^qemu-img convert .*{name}'; do sleep 0.1; done");
    }

    private async Task<V1.GuestBackup> DoneAsync(string name)
    {
        var report = (await host.ReportsAsync($"backup:{name}", " (done|failed) ")).Split(' ', 3);
        Assert.True(report[1] == "done", report[2]);
        return BackupFolder.Find(report[2]).Single();
    }
}
