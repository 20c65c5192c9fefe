using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.V1;

namespace Microkernel.Drivers.Libvirt.Tests;

/// <summary>Backups with the real libvirt, QEMU, restic and libguestfs.</summary>
public sealed class RealGuestRepositoryTests(LibvirtHost host) : IClassFixture<LibvirtHost>
{
    private const string Command = "command=admin-backup", Restic = "sh /run/microkernel/repositories/nas/restic";

    private static readonly ExecuteRequest Host = new() { Resource = "libvirt", Agent = "libvirt:host" };

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task SecondBackup_AfterOnePercentHasChanged_AddsLessThanThree()
    {
        await host.CreateRepositoryAsync();
        var guest = await host.DeclareAsync("small", LibvirtHost.Deaf, "shutdown-timeout=1s");
        await host.RunAsync("head -c 992M /dev/urandom >>small.disk; losetup --set-capacity $(readlink small.copy)");
        await host.DoAsync(guest, ResourceAction.Start);
        await host.BootedAsync("small", times: 1);
        var first = await BackUpAsync(guest, "small", "directory=nas:");

        await host.RunAsync("dd if=/dev/urandom of=small.copy bs=1M seek=500 count=10 oflag=direct");
        var second = await BackUpAsync(guest, "small", "directory=nas:");

        Assert.InRange(second.SizeBytes, first.SizeBytes / 100, 3 * first.SizeBytes / 100);
        Assert.Equal(("small", true), (second.Parameters["volumes"], second.Verified));
        await host.RunAsync($"{Restic} dump --path /small.raw latest small.raw | cmp -i 4096 - small.copy");
        await host.DoAsync(guest, ResourceAction.Stop);
    }

    [Fact]
    public async Task Backup_ToAHungRepository_LetsTheGuestWriteAndStop_AndNeverCounts()
    {
        await host.CreateRepositoryAsync();
        var guest = await host.DeclareAsync("hung", LibvirtHost.Deaf, "shutdown-timeout=1s");
        await host.RunAsync("truncate -s 1T hung.disk; losetup --set-capacity $(readlink hung.copy)");
        await host.DoAsync(guest, ResourceAction.Start);
        await host.BootedAsync("hung", times: 1);
        await host.DoAsync(guest, ResourceAction.Notify, 60, Command, "directory=nas:");

        await host.RunAsync("""
            until pgrep -x nbdcopy; do sleep 0.1; done; pkill -STOP -x restic
            look() { dd if=hung.copy bs=4k count=1 iflag=direct status=none | cksum; }
            before=$(look); while [ "$(look)" = "$before" ]; do sleep 0.1; done
            """);
        var stop = await host.DoAsync(guest, ResourceAction.Stop);

        Assert.Equal(Outcome.Ok, stop.Outcome);
        await host.ReportsAsync("backup:hung", "failed it was interrupted");
        await host.RunAsync("while pgrep -x 'nbdcopy|restic'; do sleep 0.1; done");
        Assert.Empty(await ListAsync("nas:lab/hung"));
    }

    [Fact]
    public async Task Backup_ToAFullOrVanishedRepository_FailsWithTheReason()
    {
        await host.CreateRepositoryAsync();
        var guest = await host.DeclareAsync("full", LibvirtHost.Deaf, "shutdown-timeout=1s");
        // restic fails long before it has read all of this.
        await host.RunAsync("head -c 300M /dev/urandom >>full.disk; losetup --set-capacity $(readlink full.copy)");
        await host.DoAsync(guest, ResourceAction.Start);
        await host.RunAsync("mkdir tiny; mount -t tmpfs -o size=1M none tiny");
        await host.RunAsync("cp -a target/config target/keys tiny; mount --bind tiny target");

        await host.DoAsync(guest, ResourceAction.Notify, 60, Command, "directory=nas:");
        await host.ReportsAsync("backup:full", "failed .*no space left");
        await host.RunAsync("rm -r tiny/*");
        await host.DoAsync(guest, ResourceAction.Notify, 60, Command, "directory=nas:");
        await host.ReportsAsync("backup:full", "failed there is no repository");

        await host.RunAsync("umount target; virsh domjobinfo full | grep None; virsh domstate full | grep running");
        await host.DoAsync(guest, ResourceAction.Stop);
    }

    [Fact]
    public async Task File_OfAStoppedGuest_IsFetchedFromARepositoryAndFromADirectory()
    {
        await host.CreateRepositoryAsync();
        var guest = await host.DeclareAsync("files", LibvirtHost.Obedient, "backup-repository=nas");
        await host.RunAsync("""
            mkdir -p root/bin root/etc; touch root/etc/fstab; head -c 600k /dev/urandom >'root/etc/a $name'
            mke2fs -qF -t ext4 -d root files.copy
            """);
        host.Core.Facts = StoppedGuestTests.FactsOf(guest);

        var scheduled = (await host.ReportsAsync("backup:files", " done ")).Split(' ')[2];
        var manual = await BackUpAsync(Host, "files", "guest=files", $"directory={host.PathOf("")}");

        var expected = await File.ReadAllBytesAsync(host.PathOf("root/etc/a $name"), Cancel);
        Assert.Equal(expected, await FetchAsync("nas:lab/files", "/etc/a $name"));
        Assert.Equal(expected, await FetchAsync(manual.Path, "/etc/a $name"));
        var missing = await Assert.ThrowsAsync<RpcException>(() => FetchAsync(scheduled, "/etc/none"));
        Assert.Contains("No such file", missing.Status.Detail, StringComparison.Ordinal);
        await host.RunAsync("while pgrep -x restic; do sleep 0.1; done; ! grep restic /proc/mounts");
    }

    private async Task<GuestBackup> BackUpAsync(ExecuteRequest resource, string guest, params string[] arguments)
    {
        var id = (await host.DoAsync(resource, ResourceAction.Notify, 60, [Command, .. arguments])).Reason;
        var report = (await host.ReportsAsync($"backup:{guest}", $"{id} (done|failed) ")).Split(' ', 3);
        Assert.True(report[1] == "done", report[2]);
        return Assert.Single(await ListAsync(report[2]));
    }

    private async Task<IEnumerable<GuestBackup>> ListAsync(string place) =>
        (await host.Guests.ListGuestBackupsAsync(new() { Directory = place }, cancellationToken: Cancel)).Backups;

    private async Task<byte[]> FetchAsync(string backup, string path)
    {
        using var call = host.Guests.FetchGuestFile(new() { Backup = backup, Path = path }, cancellationToken: Cancel);
        return [.. (await call.ResponseStream.ReadAllAsync(Cancel).ToListAsync(Cancel)).SelectMany(one => one.Data)];
    }
}
