using System.Globalization;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.V1;

namespace Microkernel.EndToEnd.MachineTests.Stacks;

/// <summary>The storage appliance of docs/operator-guide/storage-appliance.md, as RAID 1 and as RAID 5.</summary>
public sealed class ApplianceTests : StackTest
{
    private static readonly string[] Two = ["n1", "n2"], Three = ["n1", "n2", "n3"];

    private static readonly int Rounds = int.Parse(
        Environment.GetEnvironmentVariable("MICROKERNEL_ROUNDS") ?? "1", CultureInfo.InvariantCulture);

    [Fact(Explicit = true)]
    public Task Raid1Rounds_EachHostLosesPowerInTurn_ClientLosesNothingAndArrayBecomesWhole() => RoundsAsync(Two);

    [Fact(Explicit = true)]
    public async Task Raid1Failover_ServingHostLosesPower_ClientLosesNothing()
    {
        await using var appliance = await StartAsync(Two);
        var active = await appliance.WholeAsync();

        await appliance.CutPowerAsync(active);
        await appliance.WithoutAsync(active);

        await appliance.AssertClientLostNothingAsync();
        await appliance.AssertClientKeptItsLockAsync();
    }

    [Fact(Explicit = true)]
    public Task Raid5Rounds_EachHostLosesPowerInTurn_ClientLosesNothingAndArrayBecomesWhole() => RoundsAsync(Three);

    [Fact(Explicit = true)]
    public Task Raid1Resync_SourceLosesPower_StaysDownUntilItIsBack() => SecondLossAsync(Two);

    [Fact(Explicit = true)]
    public Task Raid5Resync_SourceLosesPower_StaysDownUntilItIsBack() => SecondLossAsync(Three);

    [Fact(Explicit = true)]
    public async Task Raid1Record_HostDiesBeforeItRecordsALostLeg_NothingWasAcknowledgedWithoutThatLeg()
    {
        await using var appliance = await StartAsync(Two);
        var active = await appliance.WholeAsync();
        var other = MachineStack.Other(active);

        var driver = await new HostService(appliance.Cluster.Lab[active], "microkernel-driver-md")
            .ProcessIdAsync(Cancellation);
        await appliance.Cluster.RunAsync(active, $"""
            kill -STOP {driver}
            disk=$(basename "$(readlink -f /dev/disk/by-path/*files.{other}-lun-1)")
            echo offline >/sys/block/$disk/device/state
            until grep -q blocked {Appliance.Sysfs}/dev-$disk/state; do sleep 0.2; done
            """);
        await appliance.CutPowerAsync(active);
        await appliance.WritesOnAsync();
        await appliance.PowerOnAsync(active);
        await appliance.AssertNothingLostAsync();

        // The other way round the loss is recorded, and only the operator can start from the old leg.
        await appliance.CutPowerAsync(active);
        await appliance.WithoutAsync(active);
        await appliance.WritesOnAsync();
        await appliance.Cluster.Admin.DoAsync("disable", "files", "--wait");
        await appliance.PowerOnAsync(active);
        await appliance.Cluster.OnBothAsync($"files-leg-{active}");
        await appliance.Cluster.Admin.DoAsync("disable", $"files-disk-{other}", "--wait");
        await appliance.Cluster.Admin.DoAsync("enable", "files");
        Assert.Contains($"mkctl md accept {Appliance.Array} {active}", await appliance.RefusedAsync(Two));
        await appliance.SaysAsync("md", "accept", Appliance.Array, active, "--yes");
        Assert.Contains("JOB_STATE_SUCCEEDED", await appliance.SaysAsync("job", "list", "-o", "json"));
        await appliance.WithoutAsync(other);
        await appliance.WritesOnAsync();
    }

    [Fact(Explicit = true)]
    public async Task Raid1Disk_ServedByIscsi_OutlivesANewDiskAndAForgottenRecord()
    {
        await using var appliance = await StartAsync(Two, byIscsi: true);
        var active = await appliance.WholeAsync();

        await appliance.CutPowerAsync(active);
        await appliance.WritesOnAsync();
        appliance.ReplaceDisk(active);
        await appliance.PowerOnAsync(active);
        await appliance.AssertNothingLostAsync();

        await appliance.Cluster.Admin.DoAsync("disable", "files", "--wait");
        await appliance.Cluster.Admin.DoAsync("md", "forget", Appliance.Array);
        await appliance.Cluster.Admin.DoAsync("enable", "files");
        await appliance.AssertNothingLostAsync();
    }

    private static async Task<Appliance> StartAsync(string[] nodes, bool byIscsi = false)
    {
        var lab = await BuildPairAsync(withWriter: true, withThird: nodes.Length == 3, diskMiB: 36);
        try
        {
            return await Appliance.StartAsync(lab, lab[Writer], nodes, byIscsi);
        }
        catch
        {
            await lab.DisposeAsync();
            throw;
        }
    }

    private static async Task RoundsAsync(string[] nodes)
    {
        await using var appliance = await StartAsync(nodes);
        var first = await appliance.WholeAsync();
        string[] turn = [first, .. nodes.Except([first])];
        foreach (var node in Enumerable.Repeat(turn, Rounds).SelectMany(round => round))
        {
            await appliance.CutPowerAsync(node);
            await appliance.WithoutAsync(node);
            await appliance.WritesOnAsync();
            await appliance.PowerOnAsync(node);
            await appliance.WholeAsync();
        }

        await appliance.AssertNothingLostAsync();
    }

    private static async Task SecondLossAsync(string[] nodes)
    {
        await using var appliance = await StartAsync(nodes);
        var cluster = appliance.Cluster;

        // A whole array spares the leg of the host that runs it.
        var behind = await appliance.WholeAsync();
        await cluster.Admin.DoAsync("standby", behind, "--wait");
        await appliance.WithoutAsync(behind);
        await appliance.WritesOnAsync();
        var active = await cluster.WhereAsync(Appliance.Array);
        await cluster.RunAsync(active, $"cd {Appliance.Sysfs} && echo 5 | tee sync_speed_min >sync_speed_max");
        await cluster.Admin.DoAsync("unstandby", behind);
        await cluster.WaitForAsync(s => Appliance.ArrayOf(s).Instances is [{ Progress: not null }], "a resync");

        Assert.Contains("cannot spare it", await appliance.SaysAsync("standby", active));
        await appliance.WritesOnAsync();
        Assert.Contains($"resync of {behind}", await appliance.SaysAsync("status"));
        await appliance.SaysAsync("md", "show", Appliance.Array);
        Assert.Matches($"leg=\"{behind}\".*state=\"rebuilding\".*}} 1", await LegMetricsAsync(appliance, active));
        var held = await cluster.WaitForAsync(s => s.Pending.Any(p => p.Kind == PendingKind.Standby), "it pending");
        Assert.Equal([active], Appliance.ArrayOf(held).Nodes);
        await cluster.Admin.DoAsync("unstandby", active);
        await RebootAndPatchWaitAsync(appliance, active);

        await appliance.CutPowerAsync(active);
        var why = await appliance.RefusedAsync(nodes.Except([active]));
        Assert.Contains($"{active} is current and does not answer", why);
        await appliance.SaysAsync("status");
        await appliance.PowerOnAsync(active);
        await appliance.AssertNothingLostAsync();
        await ThroughMdadmAsync(appliance, nodes.Length == 2 ? "raid1" : "raid5");
    }

    /// <summary>Takes the first scrape that includes the driver: one that answers slowly is left out.</summary>
    private static Task<string> LegMetricsAsync(Appliance appliance, string node) =>
        appliance.Cluster.RunAsync(node, """
            scrape() { printf 'GET /metrics HTTP/1.0\r\n\r\n' | socat -t 60 - tcp:127.0.0.1:7480,shut-none; }
            until scrape | grep ^microkernel_md_leg_state; do sleep 1; done
            """);

    /// <summary>A reboot runs <c>node down</c> as here, but without a time limit.</summary>
    private static async Task RebootAndPatchWaitAsync(Appliance appliance, string needed)
    {
        Assert.Contains(
            "cannot spare it",
            await appliance.SaysAsync("node", "down", needed, "--wait", "--force", "--timeout", "10s"));
        await appliance.Cluster.Admin.DoAsync("node", "up", needed, "--wait");

        var drill = appliance.Cluster[needed].InstallDriver(ClusterPrograms.Drill);
        await drill.StartAsync(Cancellation);
        await appliance.Cluster.WaitForAsync(
            s => s.Nodes.Any(node => node.Drivers.Any(one => one is { Name: "drill", State: DriverState.Active })),
            "the drill, which runs the command");
        Assert.Contains("cannot spare it", await appliance.SaysAsync(
            "node", "patch", "--node", needed, "--yes", "--wait", "3s", "--", "touch", "/run/patched"));
        await appliance.Cluster.RunAsync(needed, "grep md_files /proc/mdstat && test ! -e /run/patched");
    }

    /// <summary>mdadm takes the array only when it is released, and the cluster takes it over from mdadm.</summary>
    private static async Task ThroughMdadmAsync(Appliance appliance, string level)
    {
        await appliance.Cluster.Admin.DoAsync("disable", "files", "--wait");
        await appliance.Cluster.RunAsync("n1", $"""
            echo 'AUTO -all' >/etc/mdadm/mdadm.conf
            legs=$(ls /dev/disk/by-path/*-lun-1)
            if mdadm --assemble --run /dev/md0 $legs; then exit 1; fi
            udevadm settle
            {ClusterPrograms.OnHost(ClusterPrograms.MdDriver)} release $legs
            udevadm settle
            mdadm --assemble /dev/md0 $legs
            grep {level} /sys/block/md0/md/level && grep 0 /sys/block/md0/md/degraded || exit 1
            e2fsck -fn /dev/md0
            mount /dev/md0 /mnt && echo 'by mdadm' >/mnt/note && umount /mnt || exit 1
            udevadm settle
            mdadm --stop /dev/md0
            """);
        await appliance.Cluster.Admin.DoAsync("enable", "files");
        await appliance.AssertNothingLostAsync();
        Assert.Equal(
            "by mdadm\n", await appliance.Cluster.RunAsync(await appliance.WholeAsync(), "cat /srv/files/note"));
    }
}
