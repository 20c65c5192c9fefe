using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Tests.Systemd;

namespace Microkernel.EndToEnd.MachineTests.Stock;

/// <summary>Backups of running guests.</summary>
public sealed class StockBackupTests(KeptCluster kept) : StockTest(kept)
{
    [Fact(Explicit = true)]
    public async Task Debian_AnswersAtItsAddress_AndItsBackupUnderWritesBootsWithACleanFileSystem()
    {
        await Cluster.Admin.ShellAsync("rm -f key; ssh-keygen -q -N '' -t ed25519 -f key");
        await MkctlAsync(
            $"create vm debian --memory 384M --disk fast:768M --image {Images}/debian.qcow2 --ssh-keys key.pub"
            + " --bridge br0 --address 10.1.4.20/24 --gateway 10.1.4.100");
        Assert.Contains("default via 10.1.4.100", await SshAsync("10.1.4.20", "ip route"), StringComparison.Ordinal);
        await SshAsync(
            "10.1.4.20",
            "(while seq $((++n)) >file$n; do sync; sleep 1; done) &>/dev/null & until [ -s file2 ]; do sleep 1; done");
        var host = await HostOfAsync("debian");

        await MkctlAsync("vm backup debian --to /var/backups");

        Assert.Matches("debian .* frozen", await MkctlAsync("vm backups /var/backups"));
        await HangsAsync(host);
        await MkctlAsync(
            "vm restore /var/backups/office/debian --pool fast --name copy --bridge br0 --address 10.1.4.21/24");
        var log = await SshAsync("10.1.4.21", "test -s file1 && dmesg | grep EXT4");
        Assert.DoesNotMatch("recover|orphan|error", log);
        await DeleteGuestsAsync("copy");
    }

    [Fact(Explicit = true)]
    public async Task Target_MissingFullOrHung_IsReportedAndNeverStopsTheGuest()
    {
        await CreateGuestAsync("saved");
        var host = await HostOfAsync("saved");
        await MkctlAsync("set saved backup-directory=/backup backup-interval=1m backup-keep=2");
        await ReportsAsync("MK-GUEST-BACKUP", "no directory");

        await host.RunAsync("mkdir /full; mount -t tmpfs -o size=128k tmpfs /full");
        await RefusedAsync("vm backup saved --to /full", "No space left");

        await OnBothAsync("truncate -s 64M /disk; mke2fs -q -t ext4 /disk; mount --mkdir /disk /backup");
        await host.RunAsync("until ls /backup/office/saved/*Z; do sleep 3; done");
        await MkctlAsync("set saved backup-interval=366d");
        await WaitForAsync(status => status.Problems.All(one => one.Code != "MK-GUEST-BACKUP"), "no problem");
        await MkctlAsync("vm backup saved");
        await MkctlAsync("vm backup saved");
        Assert.Equal("2", await host.ShellAsync("ls /backup/office/saved | wc -l", Cancellation));
        await host.RunAsync(
            "systemd-run -p Type=forking qemu-nbd --fork -rk /run/read $(ls /backup/*/*/*/*.qcow2 | head -1)");
        await MkctlAsync("vm backup saved");
        Assert.Equal("3", await host.ShellAsync("ls /backup/office/saved | wc -l", Cancellation));
        // A scrape leaves out a driver that needs more than a second, as an emulated one often does.
        await host.RunAsync("""
            for name in guest_cpu_seconds_total guest_last_backup_timestamp_seconds pool_free_bytes; do
                until curl --silent localhost:7480/metrics | grep "^microkernel_$name{.*} [1-9]"; do sleep 2; done
            done
            """);

        var frozen = host.RunAsync("until ls -d /backup/*/*/*.partial; do :; done; fsfreeze --freeze /backup");
        var interrupted = RefusedAsync("vm backup saved", "interrupted");
        await frozen;
        await host.RunAsync("until pgrep qemu-img; do sleep 1; done");
        Assert.Equal(1, await BootsAsync("saved", host));
        await PlaceAsync("saved", Cluster.Beside(host));
        await interrupted;
        await host.RunAsync("fsfreeze --unfreeze /backup");
        Assert.Equal(1, await BootsAsync("saved", host));
        await DeleteGuestsAsync("saved");
    }

    [Fact(Explicit = true)]
    public async Task Driver_StoppedDuringABackup_LeavesNoExportToFillTheHost()
    {
        await CreateGuestAsync("long", size: "100G");
        var host = await HostOfAsync("long");
        await MkctlAsync("set long backup-directory=/var/backups");
        await host.RunAsync("until pgrep qemu-img; do sleep 2; done; virsh domjobinfo long | grep Backup");

        await host.RunAsync($"systemctl stop {ClusterPrograms.LibvirtDriver}");

        await host.RunAsync("until virsh domjobinfo long | grep None; do sleep 2; done");
        await host.RunAsync($"systemctl start {ClusterPrograms.LibvirtDriver}");
        Assert.Equal(1, await BootsAsync("long", host));
        await DeleteGuestsAsync("long");
    }

    private async Task HangsAsync(SystemdHost host)
    {
        await SshAsync("10.1.4.20", "pkill -STOP qemu-ga");
        await ReportsAsync("MK-GUEST-HUNG", "debian");
        await host.RunAsync("virsh domstate debian | grep running");
        await DeleteGuestsAsync("debian");
    }

    private async Task<string> SshAsync(string address, string command)
    {
        Say($"ssh {address} {command}");
        await Cluster.Admin.ShellAsync($"until ping -c 1 {address}; do sleep 5; done");
        return await Cluster.Admin.ShellAsync($"""
            ssh="ssh -F none -i key -o BatchMode=yes -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null"
            until $ssh root@{address} '{command}'; do [ $? = 255 ]; sleep 5; done
            """);
    }
}
