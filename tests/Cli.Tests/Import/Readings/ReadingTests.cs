using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Import.Tests.Readings;

/// <summary>
/// Small files of old clusters, each of a kind that is easily read wrongly. What is right is what the tool said that
/// the file was made for: Pacemaker 2.1.5 with crmsh 4.4, Heartbeat's upgrade, corosync, rgmanager, drbdadm, tgt.
/// </summary>
public class ReadingTests
{
    private static readonly string Folder = Path.Combine(AppContext.BaseDirectory, "Readings");

    public static TheoryData<string> Names =>
        [.. Directory.EnumerateFileSystemEntries(Folder).Select(f => Path.GetFileName(f))
            .Order(StringComparer.Ordinal)];

    [Theory]
    [MemberData(nameof(Names))]
    public void Import_EachReading_GivesNoError(string name) => Assert.NotEmpty(Import(name).Report);

    [Fact]
    public void HeartbeatCib_OrderAfter_PromotesTheDiskAndThenStartsTheGroupThere()
    {
        var objects = Import("hb2cib-01.xml").Objects;

        var order = objects.Single(o => o.Order is not null).Order;
        Assert.Equal(("disk", OrderAction.Promote, "g", OrderAction.Start),
            (order.First, order.FirstAction, order.Then, order.ThenAction));
        var colocation = objects.Single(o => o.Colocation is not null).Colocation;
        Assert.Equal(("g", "disk", Role.Promoted), (colocation.Resource, colocation.With, colocation.WithRole));
    }

    [Fact]
    public void HeartbeatCib_AttributesOfAPrimitive_AreItsMetaAttributes()
    {
        var resource = Import("hb2cib-03.xml").Objects.Single(o => o.Resource is not null).Resource;

        Assert.True(resource.HasManaged && !resource.Managed);
        Assert.Equal(50, resource.Stickiness);
    }

    [Fact]
    public void CrmShell_SquareBrackets_AreASetOfWhichAnyIsEnoughInNoOrder()
    {
        var sets = Import("crm-01.crm").Objects.Single(o => o.Order is not null).Order.Sets;

        Assert.Equal((true, false, true, false),
            (sets[0].HasSequential, sets[0].Sequential, sets[0].HasRequireAll, sets[0].RequireAll));
        Assert.Equal(["c"], sets[1].Resources);
    }

    [Fact]
    public void CrmShell_WhatWasLeftForAMoment_IsNoLocation() =>
        Assert.DoesNotContain(Import("crm-03.crm").Objects, o => o.Location is not null);

    [Fact]
    public void CrmShell_ColocationsThatNameEachOther_AreOne()
    {
        var result = Import("crm-04.crm");

        Assert.True(result.Succeeded);
        Assert.Single(result.Objects, o => o.Colocation is not null);
    }

    [Fact]
    public void CrmShell_WordWithoutAValue_DoesNotHideWhatFollows() =>
        Assert.Equal(600, ClusterOf("crm-06.crm").OperationTimeout.Seconds);

    [Fact]
    public void CrmShell_InUtf16_IsRead() => Assert.Single(Import("crm-08.crm").Objects, o => o.Resource is not null);

    [Fact]
    public void CrmShell_AttributesOfAClone_AreReportedOnce()
    {
        var result = Import("crm-10.crm");

        Assert.Equal(2u, result.Objects.Single(o => o.Resource is not null).Resource.Clone_.Max);
        Assert.Single(result.Report, e => e.Source.Contains("clone-max", StringComparison.Ordinal));
    }

    [Fact]
    public void Cib_PropertiesAsPacemaker3NamesThem_Count() => Assert.False(ClusterOf("cib-01.xml").FencingEnabled);

    [Fact]
    public void Cib_RemoteNode_IsNeitherNodeNorResource()
    {
        var result = Import("cib-02.xml");

        Assert.DoesNotContain(result.Objects, o => o.Name() is "far" or "app-far");
        Assert.Equal(2, result.Report.Count(e => e.Severity == ImportSeverity.NoCounterpart));
    }

    [Fact]
    public void CorosyncConf_ThatBeginsWithItsCompatibility_IsRead() =>
        Assert.Equal(10, ClusterOf("corosync-01.conf").HeartbeatTimeout.Seconds);

    [Fact]
    public void ClusterConf_DrbdWithItsDrbdConf_IsOneDiskThatTheServiceFollows()
    {
        var objects = Import("clusterconf-01").Objects;

        var disk = Assert.Single(objects, o => o.Resource?.Agent == "drbd:resource");
        Assert.NotNull(disk.Resource.Clone_.Promotable);
        Assert.Equal("198.51.100.1:7789", disk.Resource.Parameters["on.n1.address"]);
        Assert.Equal(["srv"], objects.Single(o => o.Group is not null).Group.Members);
        Assert.Equal(Role.Promoted, objects.Single(o => o.Colocation is not null).Colocation.WithRole);
    }

    [Fact]
    public void ClusterConf_OracleAndTomcat_AreTheAgentsOfToday()
    {
        var resources = Import("clusterconf-03.conf").Objects.Where(o => o.Resource is not null)
            .ToDictionary(o => o.Name(), o => o.Resource);

        Assert.Equal(("ocf:heartbeat:oracle", "ORCL"), (resources["ORCL"].Agent, resources["ORCL"].Parameters["sid"]));
        Assert.Equal(
            ("ocf:heartbeat:oralsnr", "ORCL"), (resources["LISTENER"].Agent, resources["LISTENER"].Parameters["sid"]));
        Assert.Equal(("ocf:heartbeat:tomcat", "/usr/share/tomcat6"),
            (resources["tc"].Agent, resources["tc"].Parameters["catalina_home"]));
    }

    [Fact]
    public void Heartbeat_HaCfAndHaresources_GiveTimesARingAndAGroupOnItsDisk()
    {
        var objects = Import("heartbeat-01").Objects;

        var cluster = objects.Single(o => o.Cluster is not null).Cluster;
        Assert.Equal((2, 30, 120, Scores.Infinity),
            (cluster.HeartbeatInterval.Seconds, cluster.HeartbeatTimeout.Seconds, cluster.PostJoinDelay.Seconds,
                cluster.Stickiness));
        Assert.Equal("192.0.2.2",
            Assert.Single(objects, o => o.Ring is not null).Ring.Addresses.Single(a => a.Node == "n2").Address);
        var members = objects.Single(o => o.Group is not null).Group.Members
            .Select(m => objects.Single(o => o.Resource is not null && o.Name() == m).Resource).ToList();
        Assert.Equal(["ocf:heartbeat:Filesystem", "ocf:heartbeat:IPaddr2", "lsb:nfs-kernel-server"],
            members.Select(m => m.Agent));
        Assert.Equal("192.0.2.10 24 eth0",
            string.Join(' ', new[] { "ip", "cidr_netmask", "nic" }.Select(p => members[1].Parameters[p])));
        Assert.Equal(
            "data", Assert.Single(objects, o => o.Resource?.Agent == "drbd:resource").Resource.Parameters["resource"]);
        Assert.Equal("n1", objects.Single(o => o.Location is not null).Location.Node);
    }

    [Theory]
    [InlineData("keepalive 2\n", 2, 30)]
    [InlineData("keepalive 2\ndeadtime 3\n", 1, 3)]
    public void Heartbeat_TimesThatDoNotGoTogetherHere_AreBroughtTogether(string text, int interval, int timeout)
    {
        var result = Importer.Import($"{text}node n1 n2\n", "ha.cf");

        Assert.True(result.Succeeded, result.ToText());
        var cluster = result.Objects.Single(o => o.Cluster is not null).Cluster;
        Assert.Equal((interval, timeout), (cluster.HeartbeatInterval.Seconds, cluster.HeartbeatTimeout.Seconds));
    }

    [Theory]
    [InlineData("<resources><vm name='a' path='/etc/xen'/></resources><vm ref='a'/>", "a")]
    [InlineData(
        "<resources><service name='a'><ip address='192.0.2.9'/></service></resources><service ref='a'/>",
        "ip-192.0.2.9")]
    public void ClusterConf_ServiceThatNamesAnother_IsThatOne(string rm, string resource) => Assert.Contains(
        Importer.Import(
            $"<cluster name='c'><clusternodes><clusternode name='n1'/></clusternodes><rm>{rm}</rm></cluster>", "c")
            .Objects, o => o.Resource is not null && o.Name() == resource);

    [Fact]
    public void DrbdConf_BytesOfAnOldCodePageInAComment_DoNotMatter()
    {
        var result = Import("drbd-01.conf");

        Assert.Single(result.Objects, o => o.Resource is not null);
        Assert.Contains("ro-Daten", result.ToYaml(), StringComparison.Ordinal);
    }

    [Fact]
    public void TargetsConf_WithNothingButAnInclude_SaysWhatIsMissing() => Assert.Contains(
        Import("tgt-01.conf").Report, e => e.Line == 2 && e.Outcome.Contains("no such file", StringComparison.Ordinal));

    [Fact]
    public void PeInput_Compressed_IsTheCibThatItHolds() =>
        Assert.Equal(ImportFormat.Cib, Import("pe-input-01.bz2").Format);

    [Fact]
    public void Site_NodelistWithoutNames_IsJoinedByTheNumbersOfTheCib()
    {
        var objects = Import("site-01").Objects;

        Assert.Equal(["ha1", "ha2"], objects.Where(o => o.Node is not null).Select(o => o.Name()));
        Assert.Equal(["ha1 192.0.2.1", "ha2 192.0.2.2"],
            objects.Single(o => o.Ring is not null).Ring.Addresses.Select(a => $"{a.Node} {a.Address}"));
        Assert.True(objects.Single(o => o.Cluster is not null).Cluster.WaitForAll);
    }

    private static ClusterSpec ClusterOf(string name) =>
        Import(name).Objects.Single(o => o.Cluster is not null).Cluster;

    internal static ImportResult Import(string name)
    {
        var result = Importer.ImportPaths([Path.Combine(Folder, name)]);
        Assert.True(result.Succeeded, result.ToText());
        return result;
    }
}
