using Microkernel.EndToEnd.Tests.Systemd;

namespace Microkernel.EndToEnd.MachineTests.Stock;

/// <summary>A copy that may be wrong does not take over by itself.</summary>
public sealed class StockCopyTests(KeptCluster kept) : StockTest(kept)
{
    [Fact(Explicit = true)]
    public async Task Repair_OfOneDamagedBlock_CopiesOnlyThat()
    {
        await CreateOnN2Async("mended");
        await DamageOnN1Async("mended");
        var before = await CountAsync(N2, "mended", "sent");

        await MkctlAsync("drbd repair mended --keep n2");

        await InSyncAsync("mended");
        await N1.RunAsync("cmp --bytes=32M /dev/mk_fast/mended /dev/zero");
        Assert.Equal(4, await CountAsync(N2, "mended", "sent") - before);
        await MkctlAsync("volume destroy mended --yes");
    }

    [Fact(Explicit = true)]
    public async Task Copies_ThatDifferOrWereCutOffAtTheEndOfAResync_WaitForTheLostHost()
    {
        await CreateOnN2Async("differs");
        await CreateOnN2Async("lags");
        await DamageOnN1Async("differs");
        await CutAtTheEndOfAResyncAsync("lags");
        await N2.RunAsync("echo acknowledged | dd of=/dev/microkernel/lags bs=4k conv=sync oflag=direct");

        await CutPowerAsync(N2);

        await ReportsAsync("MK-DRBD-DISCONNECTED", "lags: n1 is not promoted until it has met n2");
        await N1.RunAsync("ip rule delete priority 10; ip rule delete priority 10");
        await N1.RunAsync("! drbdadm role differs lags | grep ^Primary");
        await BootAsync(N2);
        await InSyncAsync("lags");
        await OnBothAsync("head -c 12 /dev/mk_fast/lags | grep acknowledged");
        await N2.RunAsync("cmp --bytes=32M /dev/mk_fast/differs /dev/zero");
        Assert.Equal(N2, await HostOfAsync("differs"));
        await MkctlAsync("volume destroy differs --yes");
        await MkctlAsync("volume destroy lags --yes");
    }

    [Fact(Explicit = true)]
    public async Task Volume_WhoseCopiesAreBothGone_IsNotCreatedAgain()
    {
        await MkctlAsync("create volume gone fast:8M");
        await MkctlAsync("disable gone --wait");
        await OnBothAsync("lvremove --yes mk_fast/gone mk_fast/gone.drbd");

        await MkctlAsync("enable gone");

        await ReportsAsync("MK-VOLUME-LOST");
        await MkctlAsync("volume destroy gone --yes");
    }

    [Fact(Explicit = true)]
    public async Task Array_OnAVolume_IsNotAssembledByTheHost()
    {
        await CreateOnN2Async("raid");
        await N2.RunAsync("""
            mdadm --create /dev/md9 --run --force --level=1 --raid-devices=1 --bitmap=none /dev/microkernel/raid
            udevadm settle
            mdadm --stop /dev/md9
            """);
        await MkctlAsync("disable raid --wait");

        await OnBothAsync("lvchange -an mk_fast/raid; lvchange -ay mk_fast/raid; udevadm settle");

        await OnBothAsync("mdadm --examine /dev/mk_fast/raid; ! grep -s dm- /proc/mdstat");
        await MkctlAsync("volume destroy raid --yes");
    }

    private async Task CreateOnN2Async(string volume)
    {
        await MkctlAsync($"create volume {volume} fast:32M");
        await PlaceAsync(volume, N2);
    }

    private async Task DamageOnN1Async(string volume)
    {
        await N1.RunAsync($"dd if=/dev/urandom of=/dev/mk_fast/{volume} bs=4k seek=9 count=1 oflag=direct");
        await MkctlAsync($"drbd verify {volume}");
        await ReportsAsync("MK-DRBD-MISMATCH", "on n1");
        await OnBothAsync($"while drbdsetup status {volume} | grep Verify; do sleep 1; done");
    }

    /// <summary>A delay widens the moment in which only the target knows that the resync has ended.</summary>
    private async Task CutAtTheEndOfAResyncAsync(string volume)
    {
        await N1.RunAsync($"drbdadm disconnect {volume}");
        await N2.RunAsync($"dd if=/dev/urandom of=/dev/microkernel/{volume} bs=4k count=1 oflag=direct");
        await N1.RunAsync($"""
            minor=$(drbdadm sh-minor {volume})
            tc qdisc add dev hb0 root netem delay 700ms
            drbdadm connect {volume}
            until grep "^$minor:.*ds:UpToDate/" /proc/drbd; do :; done
            for end in sport dport; do echo rule add priority 10 $end $((16000 + minor)) blackhole; done | ip -batch -
            tc qdisc delete dev hb0 root
            """);
    }
}
