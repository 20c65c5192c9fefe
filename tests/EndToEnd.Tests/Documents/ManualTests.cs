using System.Text.RegularExpressions;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Power;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Systemd;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Documents;

/// <summary>
/// Follows the manual's main procedures on hosts with systemd. Shell blocks are read from the pages, and the steps that
/// a page gives in prose are written out here.
/// </summary>
[Expects(Harm.Fencing)]
public sealed class ManualTests : LabTest, IAsyncLifetime
{
    private const string SaveBackup = "tar -cPf /srv/shared/backup.tar /var/backups/vmcluster.mkb /root/passphrase";
    private const string FetchBackup = "tar -xPf /srv/shared/backup.tar";

    // Sections of pages that several tests share.
    private const string Removal = "Uninstalling";
    private static readonly string[] Backups = ["Taking a backup", "Restoring a backup"];
    private static readonly string[] Blackout = ["Only one host returns from a power cut"];

    private readonly TutorialStack _site = new();
    private readonly GuidePage _removal = new("installing.md", section => section == Removal);

    private SystemdHost First => _site.First;

    private SystemdHost Second => _site.Second;

    public async ValueTask InitializeAsync() => await TestCluster.StartAsync(TutorialStack.Topology, _site);

    public ValueTask DisposeAsync() => _site.Cluster?.DisposeAsync() ?? ValueTask.CompletedTask;

    [Fact]
    public async Task GettingStarted_AsWritten_FailsOverBothWaysAndUninstalls()
    {
        var page = _site.Tutorial;
        await page.RunAsync(First, "mkctl drill");
        await GuidePage.TypeAsync(First, "mkctl status");

        await page.RunAsync(First, "mkctl fence");
        await _site.AssertServesAsync(First);
        Assert.Equal([SystemdHost.PowerCut], Second.BootEnds);
        await GuidePage.TypeAsync(First, "mkctl status");
        await GuidePage.TypeAsync(First, "mkctl events --limit 20");
        await Second.TurnOnAsync(Cancellation);
        await _site.WaitForNodesAsync(2);
        await _site.AssertServesAsync(First);

        await GuidePage.TypeAsync(Second, "mkctl fence vapp1");
        await _site.AssertServesAsync(Second);
        await First.TurnOnAsync(Cancellation);
        await _site.WaitForNodesAsync(2);

        await page.RunAsync(First, "mkctl set fencinglevel");
        await PrepareForArbiterAsync();
        await page.RunAsync(First, "mkctl create fence-device tiebreaker");
        await AwaitArbiterAsync();
        Assert.DoesNotMatch("needs a person", await GuidePage.TypeAsync(First, "mkctl drill"));

        var board = $"{IpmiSimulator.AddressOf(Second.Spec, TutorialStack.Topology)}/32";
        (await _site.Cluster.Lab.ExecuteAsync(["ip", "address", "flush", "to", board])).EnsureSuccess();
        await _site.LoseAsync(Second);
        await Second.TurnOnAsync(Cancellation);
        await _site.WaitForNodesAsync(2);

        await GuidePage.TypeAsync(First, "mkctl cluster stop --wait");
        await OnBothAsync(host => _removal.RunAsync(host, "apt purge"));
        await OnBothAsync("test ! -e /etc/microkernel/pki; test ! -e /var/lib/microkernel; ! pidof apache2");
        page.AssertAllBlocksRan();
        _removal.AssertAllBlocksRan();
    }

    [Fact]
    public async Task GettingStarted_LogsRotatedAndApacheUpdated_ReachTheServerAndStartNoSecondOne()
    {
        var server = await _site.AssertServesAsync(First);

        // An empty log is not rotated.
        await OnBothAsync("echo >>/var/log/apache2/access.log; logrotate --force /etc/logrotate.d/apache2");
        await Eventually.TrueAsync(
            async () => await _site.AssertServesAsync(First) == server
                && await First.ShellAsync("cat /var/log/apache2/access.log", Cancellation) != "",
            "the same server to write to the new log");

        // The hosts reach no mirror. This replaces the program and runs the package's scripts, as an update does.
        await OnBothAsync("""
            cp -p /usr/sbin/apache2 /usr/sbin/apache2.new
            mv /usr/sbin/apache2.new /usr/sbin/apache2
            dpkg-reconfigure --frontend noninteractive apache2
            """);
        var updated = await _site.AssertServesAsync(First);
        Assert.Equal("/usr/sbin/apache2", await First.ShellAsync($"readlink /proc/{updated}/exe", Cancellation));
        await OnBothAsync("! systemctl is-enabled apache2");
        Assert.DoesNotContain(await _site.Cluster.EventsAsync(First.Name), one => one.Code == "MonitorFailed");
    }

    [Fact]
    public async Task Backup_RestoredAsWritten_UndoesALaterChangeAndKeepsTheServiceRunning()
    {
        var page = RepairPage(Backups);
        var server = await _site.AssertServesAsync(First);
        await page.RunAsync(First, "mkctl backup ");
        await page.RunAsync(First, "mkctl backups verify");
        await First.ShellAsync($"{SaveBackup}; mkctl label site-web added=later", Cancellation);
        await Second.ShellAsync(FetchBackup, Cancellation);

        await page.RunAsync(Second, "mkctl restore");
        await page.RunAsync(First, "mkctl restore");
        Assert.Matches("site-web +running +running on vapp1", await page.RunAsync(First, "mkctl resume"));
        await page.RunAsync(First, "mkctl backups schedule");
        await First.ShellAsync(
            "systemctl is-active microkernel-backup.timer && systemctl start microkernel-backup", Cancellation);

        await _site.WaitForNodesAsync(2);
        Assert.Equal(server, await _site.AssertServesAsync(First));
        Assert.Empty(await First.ShellAsync("mkctl get resources --selector added=later -o name", Cancellation));
        Assert.Empty(First.BootEnds.Concat(Second.BootEnds));
        await _site.AssertFailsOverAsync();
        page.AssertAllBlocksRan();
    }

    [Fact]
    public async Task Backup_RestoredOnReinstalledHosts_StartsTheServiceOnlyOnceResumed()
    {
        var page = RepairPage(Backups);
        await page.RunAsync(First, "mkctl backup ");
        await First.ShellAsync(SaveBackup, Cancellation);
        await Task.WhenAll(First.KillAsync(Cancellation), Second.KillAsync(Cancellation));

        await OnBothAsync(async host =>
        {
            host.ReplaceDisks();
            await _site.InstallAsync(host);
            await _site.Tutorial.RunAsync(host, "apt install apache2");
            await host.ShellAsync(FetchBackup, Cancellation);
            await page.RunAsync(host, "mkctl restore");
        });

        Assert.Matches("start +site-web +vapp1", await GuidePage.TypeAsync(First, "mkctl resume --dry-run"));
        await OnBothAsync("! pidof apache2");
        await page.RunAsync(First, "mkctl resume");
        // This also shows that the fence device's password was decrypted.
        await _site.AssertFailsOverAsync();
    }

    [Fact]
    public async Task Upgrade_AsWritten_KeepsTheServiceRunningAndFencesNobody()
    {
        var page = new GuidePage("installing.md", section => section != Removal);
        var server = await _site.AssertServesAsync(First);
        var before = await _site.WaitForNodesAsync(2);
        await OfferPackagesAsync("99.0.0");

        await page.RunAsync(First, "mkctl backup");
        await OnBothAsync(host => page.RunAsync(host, "apt update"));
        await page.RunAsync(First, "mkctl node upgrade");

        await OnBothAsync("dpkg-query --show microkernel-core | grep -F 99.0.0");
        var after = await _site.WaitForNodesAsync(2);
        Assert.All(before.Nodes.Zip(after.Nodes), node => Assert.True(node.Second.CoreEpoch > node.First.CoreEpoch));
        Assert.Equal(server, await _site.AssertServesAsync(First));

        await page.RunAsync(First, "mkctl standby");
        await First.RebootAsync(Cancellation);
        await _site.WaitForAsync(
            status => status is { Quorate: true, Voters: 2, Nodes: [{ State: NodeState.Online, Standby: true }, _] },
            "vapp1 back, and still in standby");
        await page.RunAsync(First, "mkctl unstandby");
        await GuidePage.TypeAsync(First, "mkctl node down vapp1 --wait");
        await GuidePage.TypeAsync(First, "mkctl node up vapp1 --wait");

        await _site.WaitForNodesAsync(2);
        await _site.AssertServesAsync(Second);
        Assert.Equal([SystemdHost.Reboot], First.BootEnds.Concat(Second.BootEnds));
        page.AssertAllBlocksRan();
    }

    [Fact]
    public async Task TwoNodes_AsWritten_RecoverFromABlackoutAndGainEachKindOfTieBreaker()
    {
        var page = new GuidePage("fencing.md");
        var blackout = RepairPage(Blackout);

        await Task.WhenAll(First.KillAsync(Cancellation), Second.KillAsync(Cancellation));
        await First.TurnOnAsync(Cancellation);
        await _site.WaitForAsync(status => Has(status, "MK-TWO-NODES"), "vapp1 waiting for vapp2");
        await GuidePage.TypeAsync(First, "mkctl status");
        await blackout.RunAsync(First, "mkctl recover");
        blackout.AssertAllBlocksRan();
        await _site.AssertServesAsync(First);
        await Second.TurnOnAsync(Cancellation);
        await _site.WaitForNodesAsync(2);

        await PrepareForArbiterAsync();
        await page.RunAsync(First, "mkctl create fence-device");
        await UseAndDeleteArbiterAsync();

        await _site.InstallAsync(_site.Third);
        var printed = await page.RunAsync(_site.Third, "microkernel-arbiter add");
        var command = Regex.Match(printed, @"mkctl create.*\n.*").Value
            .Replace("ADDRESS", "10.1.4.3", StringComparison.Ordinal)
            .Replace("NODE --node NODE", "vapp1 --node vapp2", StringComparison.Ordinal);
        await GuidePage.TypeAsync(First, command, Regex.Match(printed, "key: (.*)").Groups[1].Value);
        await UseAndDeleteArbiterAsync();

        await Task.WhenAll(page.RunAsync(First, "mkctl node add"), _site.JoinAsync(_site.Third));
        await _site.WaitForNodesAsync(3);
        await _site.AssertServesAsync(First);
        page.AssertAllBlocksRan();
    }

    [Fact]
    public async Task Recover_AfterTheOtherRanAlone_TheOtherDropsItsHistoryAndCanTakeOver()
    {
        await _site.LoseAsync(First);
        await GuidePage.TypeAsync(Second, "mkctl label site-ip changed=alone");
        await Second.KillAsync(Cancellation);

        await First.TurnOnAsync(Cancellation);
        await _site.WaitForAsync(status => Has(status, "MK-TWO-NODES"), "vapp1 waiting for vapp2");
        await RepairPage(Blackout).RunAsync(First, "mkctl recover");
        var server = await _site.AssertServesAsync(First);
        await GuidePage.TypeAsync(First, "mkctl label site-web changed=alone");

        await Second.TurnOnAsync(Cancellation);
        await _site.WaitForNodesAsync(2);
        await WaitForEventAsync("HistoryDropped");
        await Second.ShellAsync("test -d /var/lib/microkernel/raft/dropped-*", Cancellation);
        Assert.Empty(await Second.ShellAsync("journalctl --quiet --boot --unit apache2", Cancellation));
        Assert.Equal(server, await _site.AssertServesAsync(First));

        await _site.AssertFailsOverAsync();
        await OnBothAsync(async host => Assert.Matches(
            @"^\S*site-web$",
            await host.ShellAsync("mkctl get resources --selector changed=alone -o name", Cancellation)));
    }

    [Fact]
    public async Task Rejoin_WithAnEmptyDataDirectory_TheHostVotesAgainAndCanTakeOver()
    {
        var server = await _site.AssertServesAsync(First);
        // The next boot empties the directory before the core starts.
        await Second.ShellAsync("echo 'R! /var/lib/microkernel/*' >/etc/tmpfiles.d/new-disk.conf", Cancellation);
        await Second.KillAsync(Cancellation);
        await _site.WaitForAsync(
            status => status is { Quorate: true, Nodes: [_, { State: NodeState.Offline }] }, "vapp1 running alone");

        await Second.TurnOnAsync(Cancellation);
        await WaitForEventAsync("NodeRejoined");
        await _site.WaitForNodesAsync(2);

        Assert.Equal(server, await _site.AssertServesAsync(First));
        await _site.AssertFailsOverAsync();
    }

    [Fact]
    public async Task Disasters_HandledAsWritten_BringTheServiceBack()
    {
        // This test answers for every section that the others leave.
        var page = new GuidePage("repair.md", section => !Backups.Concat(Blackout).Contains(section));
        await page.RunAsync(First, "mkctl report");

        await page.RunAsync(First, "mkctl get all");
        await GuidePage.TypeAsync(First, "mkctl disable site --wait");
        var refusal = await GuidePage.TypeAsync(First, "! mkctl apply -f /root/declared.yaml --wait");
        Assert.Contains("mkctl enable site", refusal, StringComparison.Ordinal);
        await OnBothAsync("! pidof apache2");
        await GuidePage.TypeAsync(First, "mkctl enable site --wait");
        await _site.AssertServesAsync(First);

        await GuidePage.TypeAsync(First, "mkctl move site --to vapp2 --wait");
        var bmc = IpmiSimulator.AddressOf(Second.Spec, TutorialStack.Topology);
        await First.ShellAsync($"ip route add unreachable {bmc}", Cancellation);
        await Second.KillAsync(Cancellation);
        await _site.WaitForAsync(status => Has(status, "MK-TWO-NODES"), "vapp1 waiting for a proof");
        await GuidePage.TypeAsync(First, "mkctl status");
        await page.RunAsync(First, "mkctl fence confirm", "vapp2");
        await _site.AssertServesAsync(First);
        await _site.WaitForAsync(status => !status.Nodes.Any(node => node.Fencing), "the end of the last attempt");

        Second.ReplaceDisks();
        await First.ShellAsync($"ip route delete unreachable {bmc}", Cancellation);
        await _site.InstallAsync(Second);
        await _site.Tutorial.RunAsync(Second, "apt install apache2");
        await Task.WhenAll(page.RunAsync(First, "mkctl node replace"), _site.JoinAsync(Second));
        await _site.AssertFailsOverAsync();

        await _site.InstallAsync(_site.Third);
        await GuidePage.TypeAsync(First, "mkctl node add witness --witness");
        await _site.JoinAsync(_site.Third);
        await _site.WaitForNodesAsync(3);
        await Task.WhenAll(Second.KillAsync(Cancellation), _site.Third.KillAsync(Cancellation));
        await _site.WaitForAsync(status => !status.Quorate, "no quorum");
        Assert.Matches("(?s)fence +- +vapp2.*start +site-web +vapp1", await page.RunAsync(First, "mkctl restore"));
        await _site.AssertServesAsync(First);
        await _site.WaitForAsync(
            status => status.Problems.Count(one => one.Remedy.Contains("old cluster", StringComparison.Ordinal)) == 2,
            "a warning against starting either lost host");
        await GuidePage.TypeAsync(First, "mkctl status");
        await GuidePage.TypeAsync(First, "mkctl node remove witness --with-references");

        await Second.TurnOnAsync(Cancellation);
        await _site.WaitForAsync(status => Has(status, "MK-SUPERSEDED"), "vapp2 kept out with its old log");
        await _site.AssertServesAsync(First);
        await _removal.RunAsync(Second, "apt purge");
        await _site.Tutorial.RunAsync(Second, "apt update");
        await Task.WhenAll(page.RunAsync(First, "mkctl node replace"), _site.JoinAsync(Second));
        await _site.AssertFailsOverAsync();
        page.AssertAllBlocksRan();
    }

    private static GuidePage RepairPage(string[] sections) => new("repair.md", section => sections.Contains(section));

    private static bool Has(GetStatusResponse status, string code) => status.Problems.Any(one => one.Code == code);

    private Task WaitForEventAsync(string code) => Eventually.TrueAsync(
        async () => (await _site.Cluster.EventsAsync(First.Name)).Any(one => one.Code == code), $"the event {code}");

    private Task OnBothAsync(string script) => OnBothAsync(host => host.ShellAsync(script, Cancellation));

    private async Task OnBothAsync(Func<SystemdHost, Task> step)
    {
        await step(First);
        await step(Second);
    }

    /// <summary>Packs the same programs under another version, so that apt runs the scripts of an upgrade.</summary>
    private async Task OfferPackagesAsync(string version)
    {
        string[] pack =
        [
            "env", $"MICROKERNEL_VERSION={version}", Path.Combine(LabPaths.Repository, "packaging", "link-deb"),
            Path.Combine(_site.Shared, "packages"), SystemdImage.ProgramsOnHost,
        ];
        (await Command.RunAsync(pack, null, First.Patience, Cancellation)).EnsureSuccess();
        await OnBothAsync("cp /srv/shared/packages/* /srv/microkernel");
    }

    /// <summary>Files stand in for the watchdogs and the disk. <c>ArbiterTests</c> has the devices.</summary>
    private async Task PrepareForArbiterAsync()
    {
        Subprocess.Run("cc", "-shared", "-fPIC", "-o", $"{_site.Shared}/watchdog.so", LabPaths.Asset("watchdog.c"))
            .Succeeded();
        await OnBothAsync("""
            unit=/etc/systemd/system/microkerneld.service.d
            mkdir -p $unit
            truncate --size 1M /srv/shared/arbiter
            test ! -e /dev/watchdog
            printf 'f /dev/watchdog\nL /dev/mapper/arbiter - - - - /srv/shared/arbiter\n' >/etc/tmpfiles.d/arbiter.conf
            systemd-tmpfiles --create arbiter.conf
            printf '[Service]\nEnvironment=LD_PRELOAD=/srv/shared/watchdog.so\n' >$unit/watchdog.conf
            systemctl daemon-reload
            """);
        await OnBothAsync(host => _site.Tutorial.RunAsync(host, "apt install microkernel-driver-arbiter"));
        await _site.WaitForNodesAsync(2);
    }

    private async Task AwaitArbiterAsync() => await _site.WaitForAsync(
        status => status.FenceDevices.Any(device => device.Name == "tiebreaker") && !Has(status, "MK-ARBITER"),
        "both nodes relying on the arbiter");

    private async Task UseAndDeleteArbiterAsync()
    {
        await AwaitArbiterAsync();
        await GuidePage.TypeAsync(First, "mkctl status");
        await GuidePage.TypeAsync(First, "mkctl delete FencingLevel vapp1-2 vapp2-2");
        await GuidePage.TypeAsync(First, "mkctl delete FenceDevice tiebreaker");
    }
}
