using System.Diagnostics;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Tests.Systemd;

namespace Microkernel.EndToEnd.MachineTests.Stock;

/// <summary>Time follows the data, not the size.</summary>
public sealed class StockSizeTests(KeptCluster kept) : StockTest(kept)
{
    [Fact(Explicit = true)]
    public async Task Guest_With500GiB_IsRedundantAlmostAsSoonAsOneWith1GiB()
    {
        // The first guest also waits for the emulator to translate the programs.
        await TimeAsync("first", "8M");
        var small = await TimeAsync("small", "1G");
        var large = await TimeAsync("large", "500G");

        Say($"1 GiB: {small.TotalSeconds:F1} s; 500 GiB: {large.TotalSeconds:F1} s; ratio {large / small:F2}");
        Assert.InRange(large / small, 0, 1.5);

        async Task<TimeSpan> TimeAsync(string name, string size)
        {
            var begun = Stopwatch.GetTimestamp();
            await CreateGuestAsync(name, size: size);
            var took = Stopwatch.GetElapsedTime(begun);
            Assert.Equal(1, await BootsAsync(name, Cluster.Beside(await HostOfAsync(name))));
            Assert.InRange(await CountAsync(N1, $"{name}-disk0", "sent"), 0, 8 << 10);
            await DeleteGuestsAsync(name);
            return took;
        }
    }

    [Fact(Explicit = true)]
    public async Task Volume_NewOrGrownOverOldData_HasZerosOnBothHostsWithoutAResync()
    {
        await OnBothAsync("""
            lvcreate --yes --name old --size 48m mk_fast
            dd if=/usr/bin/qemu-system-x86_64 of=/dev/mk_fast/old bs=1M count=16 oflag=direct
            dd if=/usr/bin/qemu-system-x86_64 of=/dev/mk_fast/old bs=1M count=16 seek=32 oflag=direct
            lvremove --yes mk_fast/old
            """);

        await MkctlAsync("create volume blank fast:16M");
        await HostOfAsync("blank");
        await MkctlAsync("volume grow blank 200G");

        await OnBothAsync("cmp --bytes=48M /dev/mk_fast/blank /dev/zero");
        Assert.Equal(0, await CountAsync(N1, "blank", "sent") + await CountAsync(N2, "blank", "sent"));
        await MkctlAsync("volume destroy blank --yes");
    }

    [Fact(Explicit = true)]
    public async Task Resync_UnderAWriter_KeepsHalfOfItsSpeedAndFollowsThePoolsRate()
    {
        await MkctlAsync("create volume busy fast:100G");
        var source = await HostOfAsync("busy");
        await Cluster.Beside(source).RunAsync("drbdadm invalidate busy");
        await WaitForAsync(
            status => status.Resources.SelectMany(one => one.Instances)
                .Any(one => one.Progress?.Activity.EndsWith(" left", StringComparison.Ordinal) == true),
            "the time that is left");

        var idle = await RateAsync("sleep 20");
        var written = await RateAsync("""
            timeout 20 python3 -c 'import os, time
            disk = os.open("/dev/microkernel/busy", os.O_WRONLY | os.O_SYNC)
            while os.pwrite(disk, bytes(128 << 10), 99 << 30): time.sleep(0.1)' || [ $? = 124 ]
            """);
        await MkctlAsync("set fast resync-max-rate=2M");
        await OnBothAsync("until drbdsetup show busy | grep 'c-max-rate.*2048k'; do sleep 2; done");
        var limited = await RateAsync("sleep 10");

        Say($"KiB/s: idle {idle:F0}, under a writer {written:F0}, limited {limited:F0}");
        Assert.InRange(written, idle / 2, double.MaxValue);
        Assert.InRange(limited, 1, 3 << 10);
        await MkctlAsync("volume destroy busy --yes");
        await MkctlAsync("set fast resync-max-rate=");

        async Task<double> RateAsync(string meanwhile)
        {
            var (before, begun) = (await CountAsync(source, "busy", "out-of-sync"), Stopwatch.GetTimestamp());
            await source.RunAsync(meanwhile);
            var after = await CountAsync(source, "busy", "out-of-sync");
            return (before - after) / Stopwatch.GetElapsedTime(begun).TotalSeconds;
        }
    }

    [Fact(Explicit = true)]
    public async Task TwentyVolumes_InOneManifest_AllStartAtTheFirstAttempt()
    {
        var names = Enumerable.Range(1, 20).Select(number => $"v{number}").ToList();

        await Cluster.Admin.ApplyAsync(string.Concat(names.Select(name => $$"""
            ---
            kind: Resource
            metadata: { name: {{name}} }
            spec:
              agent: drbd:volume
              clone: { max: 2, notify: true, promotable: {} }
              parameters: { pool: fast, size: 10G }

            """)));

        await InSyncAsync(names);
        var devices = await Task.WhenAll(Cluster.Hosts.Select(host => host.RunAsync("readlink /dev/microkernel/v*")));
        Assert.Equal(devices[0], devices[1]);
        Assert.Distinct(devices[0].Split('\n'));
        Assert.DoesNotContain(
            await Cluster.EventsAsync(N1.Name),
            one => one.Code is "OperationFailed" or "MonitorFailed" && names.Contains(one.About.Name));
        await MkctlAsync($"delete resource {string.Join(' ', names)} --wait");
    }
}
