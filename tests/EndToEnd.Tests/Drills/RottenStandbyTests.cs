using Microkernel.EndToEnd.Topology;
using Microkernel.V1;
using static Microkernel.EndToEnd.Tests.Drills.DrillStack;

namespace Microkernel.EndToEnd.Tests.Drills;

/// <summary>
/// The standby rots, one fault after the other, while everything runs on the other host. Each fault concerns a resource
/// of its own, so one power cut shows what each leads to.
/// </summary>
public sealed class RottenStandbyTests : LabTest
{
    private const string Active = "vapp1", Standby = "vapp2";

    /// <summary>Makes a host sound; it may be run again.</summary>
    private const string Provision = """
        mkdir -p /etc/site /var/lib/site/unmounted /var/lib/site/read-only /var/lib/site/full /var/lib/site/no-inodes
        cd /etc/site
        for name in program daemon tool; do printf '#!/bin/sh\n' >$name; chmod +x $name; done
        echo current | tee missing.conf stale.conf once.conf >sound.conf
        hostname >licence
        ln -sf /dev/zero disk
        grep -q ^site: /etc/passwd || echo site:x:4321:4321::/:/bin/false >>/etc/passwd
        for folder in /var/lib/site/*; do
            ! mountpoint -q $folder || umount $folder
            mount -t tmpfs -o size=64k tmpfs $folder && echo rows >$folder/data
        done
        for name in no-script no-daemon; do
            printf '#!/bin/sh\nDAEMON=/etc/site/%s\nserved=/run/site-%s\n' $([ $name = no-daemon ] && echo daemon || echo missing) $name >/etc/init.d/$name
            echo 'case $1 in start) [ ${0##*/} = no-script ] || $DAEMON || exit 5; echo current >$served;;' >>/etc/init.d/$name
            echo 'stop) rm -f $served;; status) [ -e $served ] || exit 3;; esac' >>/etc/init.d/$name
            chmod +x /etc/init.d/$name
        done
        ip link show spare >/dev/null 2>&1 || { ip link add spare type veth peer spare-end; ip link set spare up; ip link set spare-end up; }
        rm -f /run/lagging
        """;

    private static readonly Fault[] Faults =
    [
        OnHost("no-script", "agent: 'lsb:no-script'", "rm /etc/init.d/no-script", "lacks the agent lsb:no-script"),
        OnHost(
            "no-daemon", "agent: 'lsb:no-daemon'", "rm /etc/site/daemon",
            "/etc/site/daemon, which /etc/init.d/no-daemon starts, is missing"),
        OnHost("no-program", Site(
            "program: /etc/site/program"), "rm /etc/site/program", "/etc/site/program (program) is missing"),
        OnHost(
            "no-mode", Site("program: /etc/site/tool"), "chmod -x /etc/site/tool",
            "/etc/site/tool (program) is not executable"),
        OnHost(
            "no-config", Site("config: /etc/site/missing.conf"), "rm /etc/site/missing.conf",
            "/etc/site/missing.conf (config) is missing"),
        OnHost(
            "old-config", Site("config: /etc/site/stale.conf"), "echo old >/etc/site/stale.conf",
            "stale.conf differs from that on vapp1"),
        OnHost("no-user", Site("user: site"), "sed -i /^site:/d /etc/passwd", "the user site is missing"),
        OnHost(
            "no-disk", Site("device: /etc/site/disk"), "ln -sf /dev/gone /etc/site/disk",
            "/etc/site/disk (device) is missing"),
        OnHost("unmounted", Site(
            "datadir: /var/lib/site/unmounted"), "umount /var/lib/site/unmounted", "which is not mounted there"),
        OnHost(
            "read-only", Site("datadir: /var/lib/site/read-only"), "mount -o remount,ro /var/lib/site/read-only",
            "is on a read-only file system"),
        OnHost("full", Site(
            "datadir: /var/lib/site/full"), "! cat /dev/zero >/var/lib/site/full/dump", "is on a full file system"),
        OnHost("unlicensed", Site("licensed: 'yes'"), "echo vapp1 >/etc/site/licence", "no licence for vapp2"),
        OnHost(
            "no-inodes", Site("datadir: /var/lib/site/no-inodes"),
            "mount -o remount,nr_inodes=2 /var/lib/site/no-inodes", "without free inodes"),
        OnHost("no-nic", Address("10.9.0.1, nic: spare"), "ip link delete spare", "the interface spare is missing") with
        {
            Works = (cluster, host) => cluster.HoldsAsync(host, "ip address | grep -q 10.9.0.1/"),
        },
        new("no-cable", Address("10.1.4.150"), cluster => cluster.Lab.Links.UnplugAsync(Standby, LabTopology.Service),
            "service for 10.1.4.150 has no link")
        {
            Works = (cluster, _) => cluster.HoldsAsync(
                "client", "ip neighbour flush all; timeout 2 bash -c ': </dev/tcp/10.1.4.150/7480'"),
        },
        new("behind",
            "agent: 'ocf:lab:replica', operations: [{ operation: monitor, interval: 2s }], clone: { promotable: { max: 1 } }",
            FallBehindAsync,
            "no replica of behind could be promoted"),
        ByCommand("banned", Site(""), "ban banned vapp2", "banned would run nowhere"),
        ByCommand(
            "too-big", Site("") + ", utilization: { memory: 3072 }", "set vapp2 utilization.memory=2048", "memory"),
        ByCommand("unmanaged", Site(""), "unmanage unmanaged", "unmanaged would run nowhere"),
        ByCommand("off-site", Site(""), "set vapp2 attributes.san=no", "off-site would run nowhere"),
        new("failed-once", Site("config: /etc/site/once.conf") + ", migrationThreshold: 1", FailOnceAsync,
            "failed-once would run nowhere"),
    ];

    private static string Manifest =>
        Object("Node", Active, "utilization: { memory: 4096 }, attributes: { san: 'yes' }")
        + Object("Node", Standby, "utilization: { memory: 4096 }, attributes: { san: 'yes' }")
        + Object("Resource", "front", "agent: 'ocf:heartbeat:IPaddr2', parameters: { ip: 10.20.2.150 }")
        + Object("Location", "front-home", $"resource: front, node: {Active}, score: 50")
        + Object("Order", "behind-front", "first: front, then: unlicensed")
        + Object(
            "Location", "on-san",
            "resource: off-site, rules: [{ score: -INFINITY, when: { terms: [{ attribute: { attribute: san, comparison: notEqual, value: 'yes' } }] } }]")
        + string.Concat(Faults.Select(fault => (fault.Resource, fault.Spec))
            .Append((Resource: "sound", Spec: Site("config: /etc/site/sound.conf"))).Select(one =>
            Object("Resource", one.Resource, one.Spec + ", stickiness: 1000")
            + Object("Location", one.Resource
                + "-home", $"resource: {one.Resource}, node: {Active}, score: 50{(one.Resource == "behind" ? ", role: promoted" : "")}")));

    [Fact]
    public async Task Drill_LatentFaults_NamesEachAndAPowerCutLeavesExactlyThoseDown()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "only root can give a host users of its own");
        await using var lab = await StartLabAsync(LabTopology.TwoNodes);
        var cluster = await TestCluster.StartAsync(lab, new DrillStack());
        await Task.WhenAll(cluster[Active].ShellAsync(Provision), cluster[Standby].ShellAsync(Provision));
        await cluster[Active].ApplyAsync(Manifest);
        await cluster.WaitUntilSoundAsync();
        await cluster.WaitForAsync(
            Active, status => Instances(status, "behind").Count(one => one.HasPromotionScore) == 2, "two replicas");
        (await cluster[Active].MkctlAsync("move", "behind", Active, "--wait")).EnsureSuccess();
        await cluster.AssertSoundAsync(Active);

        var named = new HashSet<string>();
        foreach (var fault in Faults)
        {
            await fault.Plant(cluster);
            var report = await cluster.DrillAsync(Active);
            var found = Assert.Single(report.Findings, finding => named.Add(finding.Message));
            Show(found.Message);
            Assert.Contains(fault.Resource, found.Message, StringComparison.Ordinal);
            Assert.Contains(fault.Named, found.Message, StringComparison.Ordinal);
            // Whether other settings work is not known.
            Assert.Equal(fault.Resource == "old-config" ? DrillWeight.Warning : DrillWeight.Obstacle, found.Weight);
            Assert.Equal([DrillVerdict.Fails, DrillVerdict.Survives], report.Losses.Select(loss => loss.Verdict));
        }

        Assert.Equal(11, (await cluster[Active].MkctlAsync("drill")).ExitCode);
        Assert.Empty(await BrokenAsync(cluster, Active));
        await cluster.CutPowerAsync(Active);
        await cluster.WaitForAsync(
            Standby,
            status => status is { Quorate: true, Transition: null }
                && Instances(status, "sound").Any(one => one is { Node: Standby, State: RunState.Started })
                && status.Resources.All(resource => resource.State is RunState.Started or RunState.Stopped),
            "the end of the failover");
        Assert.True(await cluster.ServesAsync(Standby, "sound"));
        Assert.Equal(Faults.Select(fault => fault.Resource), await BrokenAsync(cluster, Standby));

        // Nothing but the faults has kept them down.
        await cluster[Standby].ShellAsync(Provision);
        await lab.Links.PlugAsync(Standby, LabTopology.Service);
        await cluster[Standby].ApplyAsync(Manifest);
        foreach (var line in (string[])["unban banned", "manage unmanaged", "cleanup", "restart old-config"])
        {
            (await cluster[Standby].MkctlAsync(line.Split(' '))).EnsureSuccess();
        }

        List<string> broken = [];
        await Eventually.TrueAsync(async () => (broken = await BrokenAsync(cluster, Standby)).Count == 0, () =>
            $"{string.Join(", ", broken)} to work", 60);
    }

    private static async Task<List<string>> BrokenAsync(TestCluster<DrillStack> cluster, string host)
    {
        var broken = new List<string>();
        foreach (var fault in Faults)
        {
            if (!await (fault.Works?.Invoke(cluster, host) ?? cluster.ServesAsync(host, fault.Resource)))
            {
                broken.Add(fault.Resource);
            }
        }

        return broken;
    }

    private static async Task FallBehindAsync(TestCluster<DrillStack> cluster)
    {
        await cluster[Standby].ShellAsync("touch /run/lagging");
        await cluster.WaitForAsync(Active, status => Instances(status, "behind")
            .Count(one => one.HasPromotionScore) == 1, "a replica without a score");
    }

    /// <summary>A start failed there long ago; the cause was fixed, and nobody cleaned up.</summary>
    private static async Task FailOnceAsync(TestCluster<DrillStack> cluster)
    {
        await cluster[Standby].ShellAsync("rm /etc/site/once.conf");
        (await cluster[Active].MkctlAsync("move", "failed-once", Standby)).EnsureSuccess();
        await cluster.WaitForAsync(
            Active,
            status => status.Transition is null && status.Resources.Single(
                one => one.Name == "failed-once") is { Failures.Count: 1, State: RunState.Started, Nodes: [Active] },
            "a failed start");
        (await cluster[Active].MkctlAsync("cancel", "failed-once")).EnsureSuccess();
        await cluster[Standby].ShellAsync("echo current >/etc/site/once.conf");
    }

    private static IEnumerable<InstanceStatus> Instances(GetStatusResponse status, string resource) =>
        status.Resources.Where(one => one.Name == resource).SelectMany(one => one.Instances);

    private static string Site(string parameters) => $"agent: 'ocf:lab:site', parameters: {{ {parameters} }}";

    private static string Address(string parameters) =>
        $"agent: 'ocf:heartbeat:IPaddr2', parameters: {{ cidr_netmask: '24', ip: {parameters} }}";

    private static Fault OnHost(string resource, string spec, string script, string named) =>
        new(resource, spec, cluster => cluster[Standby].ShellAsync(script), named);

    private static Fault ByCommand(string resource, string spec, string line, string named) =>
        new(resource, spec, async cluster => (await cluster[Active].MkctlAsync(line.Split(' ')))
            .EnsureSuccess(), named);

    /// <param name="Resource">The one resource that it concerns.</param>
    /// <param name="Spec">How that is declared.</param>
    /// <param name="Plant">Plants it.</param>
    /// <param name="Named">What the drill must say.</param>
    private sealed record Fault(string Resource, string Spec, Func<TestCluster<DrillStack>, Task> Plant, string Named)
    {
        /// <summary>
        /// Gets how to see on a host that the resource works; by default it serves its current content.
        /// </summary>
        public Func<TestCluster<DrillStack>, string, Task<bool>>? Works { get; init; }
    }
}
