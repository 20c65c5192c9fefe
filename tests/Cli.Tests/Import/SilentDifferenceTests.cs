namespace Microkernel.Import.Tests;

/// <summary>What the old software did without being told is kept, or reported.</summary>
public class SilentDifferenceTests
{
    [Theory]
    [InlineData("/srv/orders", V1.TargetRole.Stopped)]
    [InlineData("/var/lib/mysql", V1.TargetRole.Unspecified)]
    public void MySql_WhoseDataMayBeElsewhere_IsDisabled(string mount, V1.TargetRole role) =>
        Assert.Equal(role, OnDisk(mount, """<mysql name="it"/>""").Get("it").Resource.TargetRole);

    [Theory]
    [InlineData("", "/srv/homes/.clumanager/nfs")]
    [InlineData("nfspath='state'", "/srv/homes/state")]
    public void NfsServer_KeepsItsStateOnTheVolumeAroundIt(string setting, string folder) => Assert.Equal(
        folder,
        OnDisk("/srv/homes", $"<nfsserver name='it' {setting}/>").Get("it").Resource.Parameters["nfs_shared_infodir"]);

    [Theory]
    [InlineData("direct-store /dev/sdc", "lun.1.device")]
    [InlineData("backing-store /dev/sdc\nlun 4", "lun.4.device")]
    [InlineData("<backing-store /dev/sdc>\nbs-type aio\nallow-in-use yes\n</backing-store>", "lun.1.device")]
    public void DiskOfTgt_BecomesAnOrdinaryLun_WhoseNewIdIsReported(string lines, string parameter)
    {
        var result = ImportedTexts.Of($"<target iqn.2020-03.org.example:it>\n{lines}\n</target>\n");

        Assert.Equal(["implementation", "iqn", parameter], ParametersOf(result).Keys.Order());
        result.Reports("a new WWID");
    }

    [Fact]
    public void AddressOfHeartbeat_KeepsItsLabelAndLeavesTheLoopback()
    {
        var parameters = ParametersOf(ImportedTexts.Of("east IPaddr2::192.0.2.43/24/eth0:web\n"));

        Assert.Equal(("eth0", "web", "true"), (parameters["nic"], parameters["iflabel"], parameters["lvs_support"]));
    }

    [Fact]
    public void NoBreakSpace_InXml_StaysInAValueAndSeparatesAttributes() => Assert.Equal(
        "/srv/my\u00A0files",
        OnDisk("/srv/my\u00A0files", "<ip\u00A0address='192.0.2.1'/>").Get("disk").Resource.Parameters["directory"]);

    [Fact]
    public void TypographicQuotes_AreReported() => ImportedTexts
        .Of("# \u201Cfine\u201D\npcs resource create it ocf:heartbeat:Dummy fake=\u201Cx\u201D\n")
        .Reports("line 2 has a typographic quote");

    private static Google.Protobuf.Collections.MapField<string, string> ParametersOf(ImportResult result) =>
        result.Objects.Single(one => one.Resource is not null).Resource.Parameters;

    private static ImportResult OnDisk(string mount, string element) => ImportedTexts.Of($"""
        <cluster name="shop"><clusternodes><clusternode name="n1"/><clusternode name="n2"/></clusternodes>
        <rm><service name="s"><fs name="disk" device="/dev/sdb" mountpoint="{mount}">{element}</fs></service></rm>
        </cluster>
        """);
}
