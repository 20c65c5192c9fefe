using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Import.Tests;

/// <summary>What an import must keep, or else report.</summary>
public class LossTests
{
    private const string Setup = "pcs cluster setup office n1 n2\n";
    private const string Power = "pcs stonith create power fence_apc pcmk_host_list=n1,n2";
    private const string Nodes = """
        <cluster name="shop"><clusternodes><clusternode name="n1"/><clusternode name="n2"/></clusternodes>
        """;

    [Theory]
    [InlineData("totem {\nversion: 2\n}", 6.6)]
    [InlineData(Setup, 6.6)]
    [InlineData("pcs cluster setup office n1 n2 n3\n", 8.03)]
    [InlineData(Nodes + "</cluster>", 12)]
    [InlineData("totem {\ntoken: 5000\nconsensus: 7000\n}", 12)]
    public void Silence_ThatTheOldClusterBore_IsToleratedHere(string file, double seconds) => Assert.InRange(
        EffectiveCluster.Of(ImportedTexts.Of(file).Objects.Select(one => one.Cluster).Single(one => one != null))
            .Tolerance.TotalSeconds,
        seconds, seconds + 0.5);

    [Fact]
    public void Disk_WithoutItsDrbdConf_IsReported() => ImportedTexts
        .Of(Nodes + """<rm><service name="s"><drbd name="d" resource="r0"/></service></rm></cluster>""")
        .Reports("import drbd.conf");

    [Theory]
    [InlineData(1, "broker@n2 two-broker@n1", "not probed")]
    [InlineData(0, "", "make it one Resource with a clone")]
    public void Script_InAServiceOfEachNode_IsProbedOnlyThereOrReported(int restricted, string skipped, string remark)
    {
        var result = ImportedTexts.Of($"""
            {Nodes}<rm><failoverdomains>
            <failoverdomain name="1" restricted="{restricted}"><failoverdomainnode name="n1"/></failoverdomain>
            <failoverdomain name="2" restricted="{restricted}"><failoverdomainnode name="n2"/></failoverdomain>
            </failoverdomains><resources><script name="broker" file="/etc/init.d/broker"/></resources>
            <service name="one" domain="1"><script ref="broker"/><ip address="192.0.2.1"/></service>
            <service name="two" domain="2"><script ref="broker"/></service></rm></cluster>
            """);

        Assert.Equal(skipped, string.Join(' ', result.Objects.Select(o => o.Location)
            .Where(one => one?.Discovery == ResourceDiscovery.Never).Select(one => $"{one.Resource}@{one.Node}")));
        result.Reports(remark);
    }

    [Fact]
    public void Levels_WithTheIdsOfPcs012_AreImported()
    {
        var result = ImportedTexts.Of($"{Setup}{Power}\npcs stonith level add --force -- 2 n1 power id=fl-n1-2");

        Assert.Contains(result.Objects, o => o.FencingLevel is { Node: "n1", Devices: [{ Device: "power" }] });
        Assert.Null(result.LostFencing);
    }

    [Theory]
    [InlineData("pcmk_off_timeout=600 pcmk_reboot_timeout=30")]
    [InlineData("pcmk_off_timeout=30 pcmk_reboot_timeout=600")]
    public void Device_WithTwoTimeouts_GetsTheLonger(string timeouts) =>
        Assert.Equal(600, ImportedTexts.Of($"{Setup}{Power} {timeouts}").Get("power").FenceDevice.Timeout.Seconds);

    [Fact]
    public void Device_ThatWasResetAndIsNowShutDown_IsReported() =>
        ImportedTexts.Of($"{Setup}pcs stonith create cloud fence_gce method=cycle").Reports("not reset");

    [Theory]
    [InlineData($"{Setup}{Power} password=$SECRET")]
    [InlineData($"{Setup}ssh n1 {Power}")]
    [InlineData($"{Setup}unused() {{\n{Power}\n}}")]
    [InlineData($"{Setup}{Power}\npcs stonith level add 1 n1 other")]
    [InlineData($"{Setup}pcs stonith create bmc fence_ipmilan ip=192.0.2.9")]
    [InlineData("crm configure primitive a Dummy\ncrm configure primitive b stonith:fence_apc \\\n params ip=$IP")]
    public void Fencing_ThatIsLost_IsTheLastLineOfTheReport(string script) => Assert.StartsWith(
        "warning: fencing is incomplete", ImportedTexts.Of(script).ToText().Split('\n')[^2], StringComparison.Ordinal);

    [Theory]
    [InlineData("modgroup g add c", "a b c")]
    [InlineData("modgroup g add c before a", "c a b")]
    [InlineData("modgroup g add c after a\nmodgroup g remove a", "c b")]
    [InlineData("modgroup g add c after x", "a b")]
    public void Crm_ModgroupThroughAPipe_ChangesTheGroup(string commands, string members) => Assert.Equal(
        members.Split(' '),
        ImportedTexts.Of(
            "cat <<END | sudo crm configure\nprimitive a Dummy\nprimitive b Dummy\nprimitive c Dummy\n"
            + $"group g a b\n{commands}\nEND\n").Get("g").Group.Members);

    [Fact]
    public void Device_ThatWasDisabled_IsReported() => ImportedTexts
        .Of("pcs stonith create power fence_apc ip=192.0.2.9 --disabled").Reports("was disabled, but is used here");

    [Fact]
    public void Group_WithAMemberThatIsLeftOut_KeepsTheOthersTogether()
    {
        var result = ImportedTexts.Of("""
            pcs resource create a Dummy
            pcs resource create b Dummy state=$UNKNOWN
            pcs resource create c Dummy
            pcs resource group add all a b c
            """);

        Assert.Equal(["a", "c"], result.Get("all").Group.Members);
        result.Reports("it lacks b");
    }

    [Theory]
    [InlineData("stop", "target-role=Stopped")]
    [InlineData("unmanage", "is-managed=false")]
    public void Crm_SwitchOfAResource_SetsItsMetaAttribute(string command, string meta) => Assert.Equal(
        ImportedTexts.Of($"crm configure primitive a Dummy meta {meta}").Get("a").Resource,
        ImportedTexts.Of($"crm configure primitive a Dummy\ncrm resource {command} a").Get("a").Resource);

    [Fact]
    public void Crm_ResourceCommands_ChangeItsValues()
    {
        var result = ImportedTexts.Of("""
            crm configure primitive db mysql params user=a group=b
            crm resource meta db set priority 100
            crm resource param db set user c
            crm resource param db delete group
            crm resource param db set test_passwd hush
            crm resource cleanup db
            """);

        var db = result.Objects.Single(o => o.Resource is not null).Resource;
        Assert.Equal(100, db.Priority);
        Assert.Equal([new("user", "c")], db.Parameters.ToList());
        Assert.DoesNotContain("hush", result.ToText(isVerbose: true), StringComparison.Ordinal);
        result.Reports(" 0 left out");
    }

    [Theory]
    [InlineData("crm configure < more.crm")]
    [InlineData("sed s/a/b/ more.crm | crm -F configure")]
    public void Crm_InputThatIsNotInTheFile_IsReported(string command) =>
        ImportedTexts.Of($"crm configure primitive a Dummy\n{command}").Reports("not followed");

    [Fact]
    public void Pcs_PrintsOfResourcesDevicesAndConstraints_AreOneConfiguration()
    {
        var result = ImportedTexts.Of(
            "Group: g\n  Resource: a (class=ocf provider=heartbeat type=IPaddr2)\n    Attributes: a-i\n      ip=1\n",
            " Resource: power (class=stonith type=fence_apc)\n  Attributes: pcmk_host_list=n1\n",
            "Location Constraints:\n  resource 'g' prefers node 'n1' with score 50 (id: near)\n");

        Assert.Equal("1", result.Get("a").Resource.Parameters["ip"]);
        Assert.Equal("fence_apc", result.Get("power").FenceDevice.Agent);
        Assert.Equal(50, result.Get("near").Location.Score);
    }

    [Theory]
    [InlineData("checkinterval=5\nvirtual=192.0.2.10:80\n\treal=192.0.2.21:80 gate\n", "ldirectord")]
    [InlineData("global\n  daemon\nfrontend web\n  bind :80\n", "HAProxy")]
    [InlineData("transport = UDP\narbitrator = 192.0.2.3\n", "booth")]
    [InlineData("[[promoter]]\n", "drbd-reactor")]
    public void File_OfANeighbouringTool_IsNamed(string file, string tool) =>
        Importer.Import(file, "file").Reports($"This is a file of {tool}");
}
