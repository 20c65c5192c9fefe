using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Tests.Systemd;

namespace Microkernel.EndToEnd.MachineTests.Stock;

/// <summary>Work on a host stops no guest.</summary>
public sealed class StockHostTests(KeptCluster kept) : StockTest(kept)
{
    [Fact(Explicit = true)]
    public async Task Guest_CreatedFromAnImage_MigratesLiveAndRestartsAfterAPowerCut()
    {
        await CreateGuestAsync("web");
        var first = await HostOfAsync("web");
        var second = Cluster.Beside(first);

        await MkctlAsync($"move web {second.Name} --wait");
        Assert.Equal(1, await BootsAsync("web", first));

        await CutPowerAsync(second);
        await HostOfAsync("web", notOn: second);
        Assert.Equal(2, await BootsAsync("web", first));
        await MkctlAsync("disable web");
        await first.RunAsync("virsh destroy web || true");
    }

    [Fact(Explicit = true)]
    public async Task Disk_FailsAndIsReplaced_WhileTheGuestsOfBothHostsKeepWriting()
    {
        await CreateGuestAsync("left", "--no-wait", format: "vmdk");
        await CreateGuestAsync("right", format: "vhdx");
        await PlaceAsync("left", N1);
        await PlaceAsync("right", N2);
        await MkctlAsync("create volume idle fast:8M");

        var removal = $"echo 1 >/sys/block/$(basename $(readlink {PoolStack.Disk}))/device/../remove";
        await N2.RunAsync(removal);
        await ReportsAsync("MK-DRBD-DISKLESS", "idle");
        await N2.RunAsync("echo 1 >/sys/bus/pci/rescan");
        await WaitForAsync(status => status.Problems.All(one => one.Code != "MK-POOL-DISK"), "the disk is back");
        await N2.RunAsync("for one in idle left-disk0 right-disk0; do drbdadm attach $one; done");
        await WaitForAsync(status => status.Problems.Count == 0, "its copies are used again");

        await N2.RunAsync(removal);
        await ReportsAsync("MK-DRBD-DISKLESS", "left");
        await ReportsAsync("MK-DRBD-DISKLESS", "right");
        await ReportsAsync("MK-DRBD-DISKLESS", "idle");
        await RefusedAsync("move left n2", "not possible");
        await N2.PowerOffAsync(Cancellation);
        File.Delete(Path.Combine(N2.Home, "DATA.disk"));
        await BootAsync(N2);
        await ReportsAsync("MK-POOL-DISK", "missing or blank");
        await RefusedAsync("pool replace fast n2=/dev/disk/by-id/virtio-4KN", "has sectors of 4096");
        await MkctlAsync($"pool replace fast n2={PoolStack.Disk}");
        await InSyncAsync("left-disk0", "right-disk0");
        await PlaceAsync("right", N2);

        Assert.Equal((1, 1), (await BootsAsync("left", N2), await BootsAsync("right", N2)));
        await DeleteGuestsAsync("left", "right");
        await MkctlAsync("volume destroy idle --yes");
    }

    [Fact(Explicit = true)]
    public async Task Reboot_WithFiveGuests_MigratesThemAtMostTwoAtATimeWithProgress()
    {
        string[] guests = ["g1", "g2", "g3", "g4", "g5"];
        foreach (var guest in guests)
        {
            await CreateGuestAsync(guest, "--no-wait");
            await Cluster.Admin.ApplyAsync(
                $"kind: Location\nmetadata: {{ name: {guest} }}\nspec: {{ resource: {guest}, node: n2, score: 50 }}");
            // One at a time: an emulated processor cannot start four guests within their timeout.
            await PlaceAsync(guest, N2);
        }

        var migrating = new List<string[]>();
        var reboot = N2.RebootAsync(Cancellation);
        await WaitForAsync(
            status =>
            {
                var leaving = status.Resources.SelectMany(one => one.Instances)
                    .Where(one => one.Progress?.Activity == "migrating to n1");
                migrating.Add([.. leaving.Select(one => one.Name)]);
                return reboot.IsCompleted;
            },
            "n2 has shut down");
        await reboot;
        await BootAsync(N2);

        Assert.InRange(migrating.Max(names => names.Length), 1, 2);
        Assert.Equal(guests, migrating.SelectMany(names => names).Distinct().Order());
        await InSyncAsync(guests.Select(guest => $"{guest}-disk0"));
        Assert.All(await Task.WhenAll(guests.Select(guest => BootsAsync(guest, N2))), boots => Assert.Equal(1, boots));
        await DeleteGuestsAsync(guests);
    }
}
