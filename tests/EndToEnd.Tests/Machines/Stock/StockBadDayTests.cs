using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Tests.Systemd;

namespace Microkernel.EndToEnd.MachineTests.Stock;

/// <summary>Guests while something is already broken. Each story ends with a check that no host was fenced.</summary>
public sealed class StockBadDayTests(KeptCluster kept) : StockTest(kept)
{
    [Fact(Explicit = true)]
    public async Task Stops_OfFiveGuestsAtOnceUnderLoadAndWithAVolumeHeldOpen_FenceNobody()
    {
        string[] guests = ["s1", "s2", "s3", "s4", "s5"];
        foreach (var guest in guests)
        {
            await CreateGuestAsync(guest);
            await PlaceAsync(guest, N2);
        }

        await N2.RunAsync("""
            systemd-run --unit=holder sh -c 'exec sleep infinity </dev/microkernel/s1-disk0'
            systemd-run --unit=load sh -c 'for n in 1 2 3; do sha1sum /dev/zero & done; wait'
            virsh suspend s2
            """);
        await MkctlAsync($"disable {string.Join(' ', guests)} --wait");

        await ReportsAsync("MK-GUEST-CLEANUP", "s1");
        await ReportsAsync("MK-GUEST-POWER-CUT", "s2");
        await N2.RunAsync("systemctl stop holder load");
        await N2.RunAsync("until drbdadm role s1-disk0 | grep ^Secondary; do sleep 2; done");
        await DeleteGuestsAsync(guests);
    }

    [Fact(Explicit = true)]
    public async Task Backup_ToATargetThatFailsAtItsEnd_LeavesTheGoodOne_ToWhichTheGuestIsPutBack()
    {
        await CreateGuestAsync("back");
        await BootsAsync("back", N1);
        await MkctlAsync("disable back --wait");
        // The file system seems to have room, which its device has only until it is filled.
        await N1.RunAsync("""
            mount --mkdir -t tmpfs -o size=8M none /small; truncate -s 64M /small/fs
            mkfs.ext4 -q -O ^has_journal /small/fs; mount --mkdir -o loop /small/fs /target
            """);
        await MkctlAsync("vm backup back --to /target");
        await N1.RunAsync("cat /dev/zero >/small/rest || true");
        await MkctlAsync("enable back --wait");
        await PlaceAsync("back", N1);
        Assert.Equal(2, await BootsAsync("back", N1));
        await MkctlAsync("vm reset back --yes");
        Assert.Equal(3, await BootsAsync("back", N1));

        await RefusedAsync("vm backup back --to /target", "failed");

        Assert.Matches("back .* stopped .* yes", await MkctlAsync("vm backups /target"));
        await N1.RunAsync("rm /small/rest");
        await MkctlAsync("vm revert back /target/office/back --yes");
        Assert.Equal(2, await BootsAsync("back", N1, disk: "disk0b"));
        await MkctlAsync("set back volumes=back-disk0 --force");
        await RefusedAsync("volume destroy back-disk0 --yes", "back uses back-disk0");
        Assert.Equal(4, await BootsAsync("back", N1));
        await MkctlAsync("volume destroy back-disk0b --yes");
        await PowerOffWhileItIsDeletedAsync("back");
    }

    [Fact(Explicit = true)]
    public async Task Blackout_AfterWhichOneDiskIsDead_NeedsACommandOnlyForTheCopyThatMayBeOld()
    {
        await CreateGuestAsync("dark");
        await PlaceAsync("dark", N2);
        await BootsAsync("dark", N1);
        await MkctlAsync("create volume behind fast:8M");
        await PlaceAsync("behind", N2);
        await N1.RunAsync("drbdadm disconnect behind");

        await BlackOutAsync(N1, N2);
        File.Delete(Path.Combine(N2.Home, "DATA.disk"));
        await Cluster.Lab.TurnOnAsync(Cancellation);

        await HostOfAsync("dark", notOn: N2);
        Assert.Equal(2, await BootsAsync("dark", N1));
        await ReportsAsync("MK-DRBD-DISCONNECTED", "mkctl pool resolve fast --keep n1");
        await N1.RunAsync("drbdadm role behind | grep ^Secondary");
        await MkctlAsync("pool resolve fast --keep n1 --yes");
        await HostOfAsync("behind", notOn: N2);

        await CreateGuestAsync("meanwhile");
        Assert.Equal(1, await BootsAsync("meanwhile", N1));
        await MkctlAsync($"pool replace fast n2={PoolStack.Disk}");
        await InSyncAsync("dark-disk0", "behind", "meanwhile-disk0");
        Assert.Equal((2, 1), (await BootsAsync("dark", N2), await BootsAsync("meanwhile", N2)));
        await DeleteGuestsAsync("dark", "meanwhile");
        await MkctlAsync("volume destroy behind --yes");
    }

    [Fact(Explicit = true)]
    public async Task Host_ThatIsOffAndThenInstalledAnew_HoldsUpNoRestoreAndGetsItsCopiesBack()
    {
        await CreateGuestAsync("stays");
        await PlaceAsync("stays", N1);
        await BootsAsync("stays", N1);
        await N1.RunAsync("mkdir -p /backups");
        await MkctlAsync("vm backup stays --to /backups");
        await N2.RunAsync("""
            cat >/etc/systemd/system/install-anew.service <<END
            [Unit]
            Before=microkerneld.service
            [Service]
            Type=oneshot
            ExecStart=find /etc/microkernel /var/lib/microkernel /var/lib/drbd -mindepth 1 -delete
            ExecStart=systemctl disable install-anew
            [Install]
            WantedBy=multi-user.target
            END
            systemctl enable install-anew; sync
            """);
        await CutPowerAsync(N2);

        await MkctlAsync("vm restore /backups/office/stays --pool fast --name again");
        Assert.Equal(2, await BootsAsync("again", N1));

        File.Delete(Path.Combine(N2.Home, "DATA.disk"));
        await N2.TurnOnAsync(Cancellation);
        await N1.RunAsync("systemd-run --unit=replace sh -c 'mkctl node replace n2 --timeout 9m >/root/join'");
        var join = await N1.RunAsync("until grep -s 'mkctl join' /root/join; do sleep 1; done");
        await Cluster.EnterAsync(N2, join.Trim());
        await ReportsAsync("MK-POOL-DISK", "missing or blank");
        await MkctlAsync($"pool replace fast n2={PoolStack.Disk}");
        await InSyncAsync("stays-disk0", "again-disk0");
        await PlaceAsync("again", N2);

        Assert.Equal((1, 2), (await BootsAsync("stays", N2), await BootsAsync("again", N1)));
        await DeleteGuestsAsync("stays", "again");
    }

    private async Task PowerOffWhileItIsDeletedAsync(string guest)
    {
        await MkctlAsync($"set {guest} shutdown-timeout=30m");
        await (await HostOfAsync(guest)).RunAsync($"virsh suspend {guest}");
        await RefusedAsync($"vm reset {guest} --yes", "would stay so");
        await (await HostOfAsync(guest)).RunAsync(
            $"virsh resume {guest}; kill -STOP $(cat /run/libvirt/qemu/{guest}.pid)");
        var deletion = MkctlAsync($"vm delete {guest}");
        await WaitForAsync(status => status.Resources.Any(one => one.Name == guest && one.Deleted), "its deletion");
        await MkctlAsync($"vm power-off {guest} --yes");
        await deletion;
    }
}
