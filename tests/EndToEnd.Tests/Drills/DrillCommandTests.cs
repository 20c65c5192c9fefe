using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;
using static Microkernel.EndToEnd.Tests.Drills.DrillStack;

namespace Microkernel.EndToEnd.Tests.Drills;

/// <summary>What an operator of two hosts with a web server sees of drills.</summary>
public sealed class DrillCommandTests : LabTest
{
    private const string Reboot = "/run/lab/agents/fence_lab --action=reboot --plug=$(hostname)";

    private static readonly string Web =
        Object(
            "Resource", "address", "agent: 'ocf:heartbeat:IPaddr2', parameters: { ip: 10.1.4.150, cidr_netmask: '24' }")
        + Object("Resource", "httpd", "agent: 'lsb:httpd'") + Object("Group", "web", "members: [address, httpd]")
        + Object("Location", "home", "resource: web, node: vapp1, score: 10");

    [Fact]
    public async Task Sidecar_LeftAlone_ReportsInStatusMetricsAndWarningsAndRunsNoSiteScript()
    {
        await using var lab = await StartLabAsync(LabTopology.TwoNodes);
        var cluster = await StartWebAsync(lab, "--interval", "10s");

        await cluster.WaitForAsync(
            "vapp2", status => status.Drill?.Verdict == DrillVerdict.Survives, "a drill that nobody asked for");
        Assert.Matches(
            @"Drill +no obstacle found for the loss of any host, checked \d+ s ago", (await cluster["vapp2"].MkctlAsync(
            "status")).EnsureSuccess().Output);
        Assert.Contains(
            "microkernel_drill_survives{node=\"vapp1\"} 1", await MetricsAsync(cluster), StringComparison.Ordinal);

        const string Warning = "warning: with this change the cluster would not survive the loss of vapp1";
        var ban = Object("Location", "never", "resource: web, node: vapp2, score: -INFINITY");
        Assert.DoesNotContain("surviv", (await cluster["vapp2"].ApplyAsync(
            Object("Resource", "more", "agent: 'ocf:lab:site'"))).Error, StringComparison.Ordinal);
        Says(await cluster["vapp2"].ApplyAsync(ban, "--dry-run"), Warning);
        Says(await cluster["vapp2"].MkctlAsync(
            "delete", "fencinglevel", "vapp1-1", "--dry-run"), Warning + ": no FencingLevel");
        await lab["client"].Bmc.TurnOffAsync("client", Cancellation);
        Says(await cluster["vapp2"].ApplyAsync(
            Device("hostMap: { vapp1: client }")), Warning + ": bmc reports that vapp1 is off while it runs");
        await cluster["vapp2"].ApplyAsync(cluster.Stack.Fencing);
        await cluster.WaitForAsync(
            "vapp2", status => status.Drill.Verdict == DrillVerdict.Survives, "a sound cluster again");

        // Nothing in the store changes: only the next regular drill can find it.
        await cluster["vapp2"].ShellAsync("mv /etc/init.d/httpd /run/httpd");
        var rotten = await cluster.WaitForAsync(
            "vapp1", status => status.Drill.Verdict == DrillVerdict.Fails, "the missing script found");
        Assert.Equal("Resource/httpd", rotten.Problems.Where(one => one.Code == "MK-DRILL")
            .Select(one => $"{one.About.Kind}/{one.About.Name}").Single());
        Assert.Equal(10, (await cluster["vapp1"].MkctlAsync("status")).ExitCode);
        Assert.Contains(
            "microkernel_drill_survives{node=\"vapp1\"} 0", await MetricsAsync(cluster), StringComparison.Ordinal);
        Says(await cluster["vapp2"].MkctlAsync(
            "drill", "--real", "vapp1", "--yes"), "would not survive the loss of vapp1; nothing was done");
        await cluster["vapp2"].ShellAsync("mv /run/httpd /etc/init.d/httpd");
        await cluster.WaitForAsync("vapp1", status => status.Problems.Count == 0, "the problem gone");

        // The leader's own check of the device asks it for its description; nobody else may run it at all.
        var leader = (await cluster.StatusAsync("vapp1")).Leader;
        await cluster[leader].ShellAsync("""
            printf '#!/bin/sh\necho $(hostname) $(cat) >>/run/lab/site-calls\n' >/run/lab/agents/fence_site; chmod +x /run/lab/agents/fence_site
            """);
        await cluster[leader].ApplyAsync(Object("FenceDevice", "bmc", "agent: fence_site, monitorInterval: 1h"));
        await cluster.DrillAsync(leader);
        Assert.True(await cluster.HoldsAsync(
            leader, $"! grep -v ^{leader} /run/lab/site-calls"), "A device's new agent was run on the other host.");
        await cluster[leader].ApplyAsync(Object(
            "FenceDevice", "site", "agent: fence_site, parameters: { machine: vapp }, monitorInterval: 1h")
            + Level("vapp1", 1, "site") + Level("vapp2", 1, "site")
                .Replace("site }", "site, parameters: { machine: other } }", StringComparison.Ordinal));
        await cluster.WaitForAsync(leader, status =>
            status.Problems.Any(one => one is { Code: "MK-FENCE-DEVICE", About.Name: "site" }), "the leader's check");
        await cluster[leader].ShellAsync("! grep machine= /run/lab/site-calls; rm /run/lab/site-calls");
        var drill = await cluster[leader].MkctlAsync("drill");
        Assert.Equal(10, drill.ExitCode);
        Assert.Contains(
            "so the cluster may not survive the loss\n         of vapp1 or vapp2",
            drill.Output,
            StringComparison.Ordinal);
        Assert.False(
            await cluster.HoldsAsync(leader, "test -e /run/lab/site-calls"), "The drill has run the site's script.");
    }

    [Fact]
    public async Task Maintenance_OfASoundCluster_WarnsWhenItBeginsButNotWhenItEnds()
    {
        await using var lab = await StartLabAsync(LabTopology.TwoNodes);
        var cluster = await StartWebAsync(lab);
        await cluster.AssertSoundAsync("vapp1");

        Says(await cluster["vapp1"].MkctlAsync("maintenance", "on"), "would not survive the loss of vapp1");
        var supposed = await cluster["vapp1"].MkctlAsync("maintenance", "off", "--dry-run");
        var ended = await cluster["vapp1"].MkctlAsync("maintenance", "off");

        Assert.DoesNotContain("would not survive", supposed.Error + ended.Error, StringComparison.Ordinal);
    }

    [Fact]
    [Expects(Harm.Fencing)]
    public async Task RealDrill_ProbeByHttps_TrustsTheAuthoritiesOfTheHost()
    {
        await using var lab = await StartLabAsync(LabTopology.TwoNodes);
        await StartWebAsync(lab);
        // The service answers 503, so the drill ends after its first request.
        (await ShellAsync(
            """
            openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=web -addext subjectAltName=IP:127.0.0.1 \
                -keyout web.key -out web.crt
            printf 'HTTP/1.0 503 Busy\r\n\r\n' >page
            setsid -f openssl s_server -accept 127.0.0.1:8443 -key web.key -cert web.crt -HTTP >web.log 2>&1
            """)).EnsureSuccess();
        await Eventually.TrueAsync(async () => (await ShellAsync("grep ACCEPT web.log")).ExitCode == 0, "a web server");
        var drill = $"{ClusterPrograms.OnHost(ClusterPrograms.Client)} drill --real vapp1 --yes "
            + "--probe https://127.0.0.1:8443/page";

        Says(await ShellAsync($"SSL_CERT_FILE=web.crt {drill}"), "it answers 503; nothing was done");
        Says(await ShellAsync(drill), "UntrustedRoot; nothing was done");

        Task<CommandResult> ShellAsync(string script) =>
            lab["vapp2"].ExecuteAsync(["sh", "-ec", $"cd /run/host\n{script}"], TimeSpan.FromMinutes(2), Cancellation);
    }

    [Fact]
    [Expects(Harm.Fencing)]
    public async Task RealDrill_ThenThreePowerCuts_MeasuresTheOutageAndQuarantinesUntilReleased()
    {
        await using var lab = await StartLabAsync(LabTopology.TwoNodes);
        var cluster = await StartWebAsync(lab);
        await cluster["vapp2"].ApplyAsync(Level("vapp1", 1, "bmc", powerOn: true));

        Says(await cluster["vapp1"].MkctlAsync(
            "drill", "--real", "vapp1", "--yes"), "would go down with it; nothing was done");
        Says(await cluster["vapp2"].MkctlAsync("drill", "--real", "vapp1"), "--yes: missing");
        Says(await cluster["vapp2"].MkctlAsync(
            "drill", "--real", "vapp1", "--yes", "--probe", "tcp://10.1.4.150:81"), "nothing was done");
        var boot = await BootAsync(lab, "vapp1");
        var real = (await cluster.Workstation.MkctlAsync(
            "drill", "--real", "vapp1", "--yes", "--probe", "http://10.1.4.150/"))
            .EnsureSuccess();
        Assert.Matches(
            @"survived the loss of vapp1[\s\S]*Client +\d+\.\d\d s without a good answer[\s\S]*httpd +vapp2 +\d+\.\d\d s",
            real.Output);
        await cluster.WaitUntilSoundAsync();
        Assert.NotEqual(boot, await BootAsync(lab, "vapp1"));

        for (var count = 1; count <= 3; count++)
        {
            Assert.DoesNotContain((await cluster.StatusAsync("vapp2")).Nodes, node => node.Standby);
            await cluster.CutPowerAsync("vapp1");
            await Eventually.TrueAsync(() => lab["vapp1"].IsOnAsync(Cancellation), "vapp1 fenced and powered on");
            await cluster.WaitUntilSoundAsync();
        }

        await cluster.WaitForAsync(
            "vapp2", status => status.Problems.Any(one => one.Code == "MK-NODE-QUARANTINED"), "vapp1 in quarantine");
        await cluster["vapp2"].MkctlAsync("status");
        Says(await cluster["vapp2"].MkctlAsync("move", "web", "vapp1"), "vapp1 is in standby");
        (await cluster["vapp2"].MkctlAsync("unstandby", "vapp1")).EnsureSuccess();
        await Eventually.TrueAsync(
            async () => (await cluster["vapp2"].MkctlAsync(
                "get", "node", "vapp1", "-o", "yaml")).Output.Contains("drill/released", StringComparison.Ordinal),
            "the release noted");
        (await cluster["vapp2"].MkctlAsync("move", "web", "vapp1", "--wait")).EnsureSuccess();
        Assert.True(await cluster.HoldsAsync("vapp1", "test -s /run/httpd.pid"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Patch_HostByHost_RebootsEachWithoutAFencingAndStopsAtTheFirstDoubt(bool hasJobsSidecar)
    {
        await using var lab = await StartLabAsync(LabTopology.TwoNodes);
        var cluster = await StartWebAsync(lab);
        await cluster["vapp1"].ApplyAsync(Object(
            "Resource", "db",
            "agent: 'ocf:lab:replica', operations: [{ operation: monitor, interval: 2s }], clone: { promotable: {} }"));
        await cluster.WaitForAsync(
            "vapp1", status => status.Resources.SelectMany(one => one.Instances).Any(one => one.Promoted), "a primary");
        foreach (var node in cluster.Nodes.Values.Where(_ => hasJobsSidecar))
        {
            await node.InstallDriver(ClusterPrograms.Jobs).StartAsync(Cancellation);
            cluster.Stack.DriversOfEach = 6;
        }

        await cluster.WaitUntilSoundAsync();
        const string Resync = "[ $(hostname) = vapp1 ] || touch /run/host/resync";
        string[] patch = ["node", "patch", "--yes", "--reboot-command", Reboot, "--", "sh", "-c"];
        const string Note = "! test -s /run/httpd.pid && hostname | tee -a /run/lab/patched";

        await cluster["vapp2"].ShellAsync("mv /etc/init.d/httpd /run/httpd");
        Says(await cluster.Workstation.MkctlAsync([.. patch, Note]), "The drill has doubts");
        await cluster["vapp2"].ShellAsync("mv /run/httpd /etc/init.d/httpd");

        var failed = await cluster.Workstation.MkctlAsync([.. patch, "echo no space left; exit 100"]);
        Says(failed, "vapp2 | no space left");
        Assert.Equal(hasJobsSidecar, !failed.Error.Contains("microkernel-jobs", StringComparison.Ordinal));
        Says(failed, "The command exited with 100 on vapp2");
        (await cluster["vapp1"].MkctlAsync("node", "up", "vapp2", "--wait")).EnsureSuccess();
        await cluster.WaitUntilSoundAsync();

        string[] boots = [await BootAsync(lab, "vapp1"), await BootAsync(lab, "vapp2")];
        // As an upgrade of its package does, the command restarts the sidecar that runs it.
        var patching = cluster.Workstation.MkctlAsync(
            [
                .. patch,
                $"for action in stop start; do sh /run/services/service $action microkernel-drill; done; {Note}; {Resync}",
            ]);
        var resync = await cluster.WaitForAsync("vapp1", status =>
            status.Resources.Any(one => one.Instances.Any(its => its.Progress is not null)), "a resync");
        await cluster.WaitForAsync("vapp1", status => status.Drill.Time > resync.Time
            && status.Drill.Verdict != DrillVerdict.Unknown, "a drill, seconds later");
        Assert.True(await cluster.HoldsAsync(
            "vapp1", "test -s /run/httpd.pid && ! grep vapp1 /run/lab/patched"), "It has not waited for the resync.");
        await cluster["vapp2"].ShellAsync("rm /run/host/resync");
        (await patching).EnsureSuccess();
        Assert.Equal("vapp2\nvapp1\n", (await lab["client"].ExecuteAsync(
            ["cat", "/run/lab/patched"], null, Cancellation)).Output);
        Assert.Empty(boots.Intersect([await BootAsync(lab, "vapp1"), await BootAsync(lab, "vapp2")]));
        Assert.True(await cluster.HoldsAsync("vapp2", "test -s /run/httpd.pid"));
        Assert.DoesNotContain(
            await cluster.EventsAsync("vapp1"), happened => happened.Code == "FencingStarted");

        var harmful = await cluster["vapp2"].MkctlAsync(
            "node", "patch", "--yes", "--no-reboot", "--", "rm", "/etc/init.d/httpd");
        Says(harmful, "vapp1 is patched and back in service. Not patched: vapp2");
        Assert.True(await cluster.HoldsAsync("vapp2", "test -s /run/httpd.pid -a -x /etc/init.d/httpd"));
    }

    private static async Task<TestCluster<DrillStack>> StartWebAsync(Lab lab, params string[] drillOptions)
    {
        var cluster = await TestCluster.StartAsync(lab, new DrillStack(drillOptions));
        await cluster["vapp1"].ApplyAsync(Web);
        await cluster.WaitUntilSoundAsync();
        return cluster;
    }

    private static void Says(CommandResult result, string text) => Assert.Contains(
        text, string.Join(' ', result.Error.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)),
        StringComparison.Ordinal);

    private static async Task<string> BootAsync(Lab lab, string host) =>
        (await lab[host].ExecuteAsync(["cat", "/proc/sys/kernel/random/boot_id"], null, Cancellation))
            .EnsureSuccess().Output;

    private static async Task<string> MetricsAsync(TestCluster<DrillStack> cluster) =>
        (await cluster.Lab["vapp2"].ExecuteAsync(
        [
            "python3", "-c",
            "import urllib.request as r; print(r.urlopen('http://127.0.0.1:7480/metrics').read().decode())",
        ],
        null, Cancellation)).EnsureSuccess().Output;
}
