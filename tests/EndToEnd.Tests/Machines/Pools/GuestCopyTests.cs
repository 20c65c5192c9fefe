using System.Globalization;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.MachineTests.Stacks;
using Microkernel.EndToEnd.Processes;

namespace Microkernel.EndToEnd.MachineTests.Pools;

/// <summary>A guest that counts its boots and seconds on its disk is imported, and copied in every way.</summary>
public sealed class GuestCopyTests : GuestTest
{
    private const string Backups = "/srv/backups";

    private static string Appliance => Path.Combine(LabPaths.Repository, "artifacts", "web.ova");

    [Fact(Explicit = true)]
    public async Task ImportedGuest_IsSnapshottedTestedAndFollowed_AndRolledBackAfterAPowerCut()
    {
        (await Command.RunAsync([LabPaths.Asset("build-appliance"), Appliance], null, Patience, Cancellation))
            .EnsureSuccess();
        await FormAsync(ClusterPrograms.LibvirtDriver);
        await StartLibvirtAsync();
        await MkctlAsync("set cluster/cluster spec.monitorInterval=30s");
        await MkctlAsync(CreatePool);
        await IsImportedAndMigratesAsync();
        await IsSnapshottedAsync();
        await IsRestoredOnScheduleAsync();
        await IsFollowedAndTakenOverAsync();
        await GetsADiskInALargerPoolAsync();
        await IsRolledBackAfterAPowerCutDuringACloneAsync();
    }

    private async Task IsImportedAndMigratesAsync()
    {
        // The shared folder cannot lock a file, and an export leaves 1 GiB of the system's disk free.
        await Cluster.RunOnBothAsync($"cp {LabPaths.OnHost(Appliance)} /srv/web.ova; tune2fs -m 0 /dev/vda");
        await MkctlAsync("vm import /srv/web.ova --pool fast --from n1 --bridge br0");
        await CountsAsync("web", "web-disk0", boots: 1);

        await MkctlAsync("move web --wait");

        await CountsAsync("web", "web-disk0", boots: 1);
        await Cluster.RunAsync(
            await Cluster.WhereAsync("web"), "virsh dumpxml web | tr -d '\\n' | grep -q \"bus='sata'.*e1000e\"");
    }

    private async Task IsSnapshottedAsync()
    {
        var before = await CountAsync("n1", "web-disk0");

        await MkctlAsync("vm snapshot web first");

        var saved = await CountAsync("n1", "web-disk0b");
        Assert.Equal(saved, await CountAsync("n2", "web-disk0b"));
        Assert.InRange(saved, before, await CountAsync("n1", "web-disk0"));
        await CountsAsync("web", "web-disk0", boots: 1);
        await RefusedAsync("set web volumes=web-disk0b --force", "the snapshot first of web");
    }

    private async Task IsRestoredOnScheduleAsync()
    {
        await Cluster.RunOnBothAsync($"mkdir {Backups}");

        await MkctlAsync($"set web backup-directory={Backups} restore-test-interval=30d");

        await Cluster.WaitForAsync(s => s.Resources.Any(r => r.Name == "web-trial-disk0"), "the test has begun");
        var test = (await MkctlAsync("job list --output name")).Trim().Split('/')[^1];
        Assert.Matches("succeeded", await MkctlAsync($"job watch {test}"));
        Assert.Matches(@"Z +[0-9-]{10}\s", await MkctlAsync("vm list"));
        Assert.DoesNotMatch("trial", await MkctlAsync("volume list"));
    }

    /// <summary>The backups of another cluster's guest mail are made from that of web.</summary>
    private async Task IsFollowedAndTakenOverAsync()
    {
        var host = await Cluster.WhereAsync("web");
        await ArrivesAsync("20200101T000000Z");
        await MkctlAsync($"vm follow {Backups}/far/mail --pool fast");
        await RefusedAsync("enable mail --force", "standby copy");

        await ArrivesAsync("20200102T000000Z");
        await RefusedAsync("vm take-over --originals-are-off", "vm refresh mail");
        await MkctlAsync("vm refresh mail");
        Assert.Matches("mail .*standby.*2020-01-02", await MkctlAsync("vm list"));
        Assert.DoesNotMatch("mail-disk0b", await MkctlAsync("volume list"));

        await MkctlAsync("vm take-over --originals-are-off");
        await CountsAsync("mail", "mail-disk0c", boots: 2);
        await MkctlAsync("vm delete mail");

        Task ArrivesAsync(string time) => Cluster.RunAsync(host, $"""
            mkdir -p {Backups}/far/mail; cd {Backups}/far/mail; cp -a {Backups}/lab/web/*Z {time}
            sed -i 's/"web"/"mail"/; s/"[0-9]*T[0-9]*Z"/"{time}"/; s/"mac-addresses": "../"mac-addresses": "06/' \
                {time}/manifest.json
            """);
    }

    private async Task GetsADiskInALargerPoolAsync()
    {
        await Cluster.RunOnBothAsync($"pvresize --yes --setphysicalvolumesize 300M {Data.Path}");
        Assert.Matches("n1 +508M.*\n.*n2 +508M", await MkctlAsync("pool grow fast"));

        await MkctlAsync("vm add-disk web fast:8M");

        await Cluster.RunAsync(await Cluster.WhereAsync("web"), "virsh domblklist web | grep web-disk1");
        await CountsAsync("web", "web-disk0", boots: 1);
    }

    private async Task IsRolledBackAfterAPowerCutDuringACloneAsync()
    {
        var host = await Cluster.WhereAsync("web");
        await HoldAfterAsync(host, "qemu-img", "convert*", "vm clone web half");
        var acknowledged = await CountAsync(host, "web-disk0");

        await Cluster.Lab[host].KillAsync(Cancellation);

        Assert.InRange(await CountAsync(MachineStack.Other(host), "web-disk0"), acknowledged, (2, 0));
        await Cluster.WhereAsync("web", notOn: host);
        await CountsAsync("web", "web-disk0", boots: 2);
        await MkctlAsync("vm rollback web first --yes");
        await CountsAsync("web", "web-disk0b", boots: 2);
        Assert.Matches("half.*failed|failed.*half", await MkctlAsync("job list"));
        Assert.DoesNotMatch("half", await MkctlAsync("vm list"));
        await MkctlAsync("vm clone web twin");
        await CountsAsync("twin", "twin-disk0", boots: 3);
    }

    /// <summary>Waits until a guest counts in one of its boots.</summary>
    private async Task CountsAsync(string guest, string volume, int boots)
    {
        var node = await Cluster.WhereAsync(guest);
        var first = await CountAsync(node, volume);
        await EventuallyAsync(
            async () => await CountAsync(node, volume) is var now && now != first && now.Boots == boots,
            $"{guest} counts in its boot {boots}");
    }

    private async Task<(int Boots, int Seconds)> CountAsync(string node, string volume)
    {
        var words = await Cluster.RunAsync(
            node, $"dd if=/dev/mk_fast/{volume} bs=4k count=1 iflag=direct status=none | od -An -tu4 -j512 -N8");
        var numbers = words.Trim().Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(word => int.Parse(word, CultureInfo.InvariantCulture)).ToList();
        return (numbers[0], numbers[1]);
    }
}
