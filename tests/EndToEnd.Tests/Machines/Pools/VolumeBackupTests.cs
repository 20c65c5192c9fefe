using Microkernel.EndToEnd.MachineTests.Stacks;

namespace Microkernel.EndToEnd.MachineTests.Pools;

/// <summary>Each host has its own directory for the backups of the file system data.</summary>
public sealed class VolumeBackupTests : PoolTest
{
    private const string Backups = "/srv/backups";

    [Fact(Explicit = true)]
    public async Task Volume_IsBackedUpAndRestored_AndOutlivesAFullSnapshotAndAPowerCut()
    {
        await FormAsync();
        await MkctlAsync("set cluster/cluster spec.monitorInterval=15s");
        await MkctlAsync(CreatePool);
        await MkctlAsync("create volume data fast:48M --directory /srv/data");
        var host = await Cluster.WhereAsync("data-files");
        await Cluster.RunOnBothAsync($"mkdir {Backups}; sync");
        await Cluster.RunAsync(host, "echo first >/srv/data/file; sync");

        await MkctlAsync($"set data backup-directory={Backups}");
        await HasBackupsAsync(1);
        await OutlivesAFullSnapshotAsync(host);
        await IsRestoredAsync();
        await OutlivesAPowerCutAsync(host);
    }

    private async Task OutlivesAFullSnapshotAsync(string host)
    {
        await Cluster.RunAsync(host, "lvcreate --quiet --yes --name=ballast --size=440M mk_fast");
        await HoldAfterAsync(host, "qemu-img", "convert*", "agent run data admin-backup");

        await Cluster.RunAsync(host, """
            dd if=/dev/zero of=/srv/data/large bs=1M count=20 conv=fsync; echo second >/srv/data/file; sync
            kill $(pgrep --exact --full 'sleep 3600')
            """);

        await Cluster.WaitForAsync(
            s => s.Problems.Any(one => one.Message.Contains("snapshot had room for", StringComparison.Ordinal)),
            "the failure is reported");
        await HasBackupsAsync(1);
        await Cluster.RunAsync(host, "lvremove --yes mk_fast/ballast; [ ! -e /dev/mk_fast/data.snap ]");
    }

    private async Task IsRestoredAsync()
    {
        await RefusedAsync($"create volume old fast:8M --backup {Backups}/lab/data", "at least 48M");

        await MkctlAsync($"create volume old fast:48M --directory /srv/old --backup {Backups}/lab/data");

        await Cluster.RunAsync(await Cluster.WhereAsync("old-files"), "grep first /srv/old/file");
    }

    private async Task OutlivesAPowerCutAsync(string host)
    {
        await HoldAfterAsync(host, "qemu-img", "convert*", "agent run data admin-backup");
        await Cluster.RunAsync(host, "echo third >/srv/data/file; sync");

        await PowerCycleAsync(host);

        await InSyncAsync("data");
        await Cluster.RunAsync(MachineStack.Other(host), "grep third /srv/data/file");
        await Cluster.RunAsync(host, "while [ -e /dev/mk_fast/data.snap ]; do sleep 1; done");
        // The other host has made one of its own, and the one that was cut off does not count.
        await HasBackupsAsync(2);
        await MkctlAsync("volume grow data 64M");
    }

    private Task HasBackupsAsync(int count) => EventuallyAsync(
        async () => (await MkctlAsync("volume backups data")).Split($"{Backups}/lab/data/").Length == count + 1,
        $"{count} backups");
}
