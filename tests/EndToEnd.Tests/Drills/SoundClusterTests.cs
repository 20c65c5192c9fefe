using Microkernel.EndToEnd.Demo;
using Microkernel.V1;
using static Microkernel.EndToEnd.Tests.Drills.DrillStack;

namespace Microkernel.EndToEnd.Tests.Drills;

/// <summary>A sound standby lacks much of what the active host has: mounts, links, addresses, pid files.</summary>
public sealed class SoundClusterTests : LabTest
{
    [Fact]
    public async Task Drill_OfDebiansAgentsOnSharedStorage_FindsNothingAndAPowerCutIsSurvived()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "only root can give a host an /etc of its own");
        await using var lab = await StartLabAsync();
        var cluster = await TestCluster.StartAsync(lab, new DrillStack());
        await cluster["vapp1"].ShellAsync(
            "mkdir -p /run/lab/san/db; echo current | tee /run/lab/san/app.conf >/run/lab/san/db/data");
        foreach (var host in (string[])["vapp1", "vapp2"])
        {
            await cluster[host].ShellAsync("mkdir /var/lib/shared; hostname >/etc/identity");
        }

        (string Name, string Spec)[] members =
        [
            ("files", "agent: 'ocf:heartbeat:Filesystem', parameters: { device: /run/lab/san, directory: /var/lib/shared, fstype: none, options: bind }"),
            ("link", "agent: 'ocf:heartbeat:symlink', parameters: { link: /etc/app.conf, target: /var/lib/shared/app.conf }"),
            ("address", "agent: 'ocf:heartbeat:IPaddr2', parameters: { ip: 10.1.4.150, cidr_netmask: '24' }"),
            ("app", "agent: 'ocf:lab:site', parameters: { config: /etc/app.conf, datadir: /var/lib/shared/db, user: nobody, device: /dev/zero }"),
            ("httpd", "agent: 'lsb:httpd'"),
            ("state", "agent: 'ocf:heartbeat:Dummy', parameters: { state: /var/lib/dummy.state }"),
        ];
        await cluster["vapp1"].ApplyAsync(string.Concat(members.Select(one => Object("Resource", one.Name, one.Spec)))
            + Object("Group", "shop", $"members: [{string.Join(", ", members.Select(one => one.Name))}]")
            + Object("Location", "home", "resource: shop, node: vapp1, score: 10")
            + Object("Resource", "everywhere", "agent: 'ocf:pacemaker:Dummy', clone: {}")
            + Annotated("own", "config", "agent: 'ocf:lab:site', parameters: { config: /etc/identity }")
            + Annotated("pinned", "all", "agent: 'ocf:lab:site'")
            + Object("Location", "pin", "resource: pinned, node: vapp2, score: -INFINITY"));
        (await cluster["vapp1"].MkctlAsync("apply", "-f", Scenario.Sample("instances/promotable.yaml")))
            .EnsureSuccess();
        await cluster.WaitForAsync(
            "vapp1", status => status.Resources.SelectMany(one => one.Instances).Any(one => one.Promoted), "a primary");
        await cluster.WaitUntilSoundAsync();

        Assert.Equal(0, (await cluster["witness"].MkctlAsync("drill")).ExitCode);

        await cluster.CutPowerAsync("vapp1");
        await Eventually.TrueAsync(() => cluster.ServesAsync("vapp2", "app"), "the service on the other host");
        var status = await cluster.WaitForAsync(
            "vapp2", now => now.Resources.All(one => one.Name == "pinned"
                || one is { State: RunState.Started, Nodes: ["vapp2"] }), "everything else too");
        Assert.NotEqual(DrillVerdict.Survives, status.Drill.Verdict);
    }

    private static string Annotated(string name, string ignored, string spec) =>
        $"---\nkind: Resource\nmetadata: {{ name: {name}, annotations: {{ drill/ignore: {ignored} }} }}\nspec: {{ {spec} }}\n";
}
