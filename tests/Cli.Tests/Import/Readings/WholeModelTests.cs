using Microkernel.Replay.Trials;
using Microkernel.V1;

namespace Microkernel.Import.Tests.Readings;

/// <summary>What shows only once all files are read, and the scheduler has planned their faults.</summary>
public class WholeModelTests
{
    private const string Pair = """
        node 1: east
        node 2: west
        primitive addr IPaddr2 params ip=192.0.2.10

        """;

    private const string Mount = Pair + """
        primitive files Filesystem params device=/dev/drbd0 directory=/srv fstype=xfs
        primitive disk ocf:linbit:drbd params drbd_resource=data
        ms mirror disk

        """;

    [Theory]
    [InlineData("one-nopreempt-1")]
    [InlineData("inner-quotes-1")]
    [InlineData("drbd-auto-promote-1")]
    [InlineData("drbd-later-hosts-1.res")]
    [InlineData("set-warning-1.crm")]
    public void Site_ThatFailedOverBefore_StillDoes(string name) => Assert.Empty(Trial(Import(name)));

    [Fact]
    public void Check_ThatStopsKeepalivedAndWeighsTooLittle_IsReportedForBoth()
    {
        var result = Import("check-ends-daemon-1");

        result.Reports("watch.sh:3: no counterpart: stopping keepalived no longer moves an address");
        Finds(result, "if track-proxy fails on east, front stays there");
    }

    [Theory]
    [InlineData("", "if ping fails, nothing moves")]
    [InlineData("location near addr rule pingd: defined pingd", "if ping fails on east, addr stays there")]
    public void Ping_ThatMovesNothing_IsReported(string rule, string finding) => Finds(
        ImportedTexts.Of(Pair + $"""
            primitive ping ocf:pacemaker:ping params host_list=192.0.2.1
            clone pings ping
            location home addr 100: east
            {rule}
            """),
        finding);

    [Fact]
    public void UniqueClone_ThatPrefersAHost_IsPromotedOnTheOther() => Assert.Empty(Trial(ImportedTexts.Of(Pair + """
        primitive db Stateful
        ms dbs db meta globally-unique=true
        location home dbs role=Master 100: east
        """)));

    [Fact]
    public void NotifyScript_OfOneHostOnly_NeedsNoOtherHost() => Assert.Empty(Trial(ImportedTexts.OfHosts(
        "vrrp_instance front {\nnotify /bin/all\nvirtual_ipaddress { 192.0.2.10 }\n}",
        "vrrp_instance front {\nvirtual_ipaddress { 192.0.2.10 }\n}")));

    [Fact]
    public void Resource_WithOnlyOneHost_IsReported() => Finds(
        ImportedTexts.Of(Pair + "location never addr -inf: west"), "if east fails, no other host takes over addr");

    [Theory]
    [InlineData("west", "with all hosts healthy, files is planned on west, away from its disk")]
    [InlineData("east", "if the disk fails on east, files is planned on east, away from its disk")]
    public void Mount_ThatNothingTiesToItsDisk_IsReported(string host, string finding) => Finds(
        ImportedTexts.Of(Mount + $"location a files 9: {host}\nlocation b mirror role=Master 9: east"), finding);

    [Theory]
    [InlineData("mirror", "away from its disk")]
    [InlineData("mirror:Master", "may start before its disk")]
    [InlineData("mirror:Master\norder o Mandatory: mirror files", "may start before its disk")]
    public void Mount_TiedToItsDiskButNotToThePromotion_IsReported(string tie, string finding) => Assert.Contains(
        finding, Assert.Single(Trial(ImportedTexts.Of(Mount + $"colocation c inf: files {tie}"))),
        StringComparison.Ordinal);

    [Fact]
    public void Mount_InAGroupThatFollowsThePromotion_IsSound() => Assert.Empty(Trial(ImportedTexts.Of(Mount + """
        group site addr files
        colocation c inf: site mirror:Master
        order o Mandatory: mirror:promote site:start
        """)));

    [Fact]
    public void Rule_ThatNeedsAnAttributeWhichNothingSets_IsReported() => Finds(
        ImportedTexts.Of(Pair + "location near addr rule -inf: not_defined ping"),
        "with all hosts healthy, addr runs nowhere");

    [Fact]
    public void Mount_ThatPromotedItsDisk_StartsAfterThePromotion()
    {
        var order = Import("drbd-auto-promote-1").Get("data-then-files").Order;

        Assert.Equal(OrderAction.Promote, order.FirstAction);
    }

    [Fact]
    public void Disk_ReadBeforeAFurtherHost_IsKeptToItsOwnHosts() => Assert.Equal(
        ["east", "west"],
        Import("drbd-later-hosts-1.res").Get("mail-only-where-it-is").Location.Rules[0].When.Terms
            .Select(term => term.Attribute.Value));

    [Fact]
    public void Order_WithinAColocatedSet_GetsNoWarning() =>
        Assert.DoesNotContain("no Colocation", Import("set-warning-1.crm").ToText(), StringComparison.Ordinal);

    [Fact]
    public void Order_OfTwoThatFollowAThird_GetsNoWarning() =>
        Assert.DoesNotContain("no Colocation", Import("common-anchor-1.sh").ToText(), StringComparison.Ordinal);

    [Theory]
    [InlineData("inf: a addr", "inf: b addr", false)]
    [InlineData("inf: a files", "inf: b addr\ncolocation z inf: files addr", false)]
    [InlineData("inf: a mirror:Master", "inf: b mirror:Master", false)]
    [InlineData("inf: a mirror:Master", "inf: b mirror", true)]
    [InlineData("inf: a addr", "100: b addr", true)]
    [InlineData("inf: a addr", "-inf: b addr", true)]
    public void Order_OfTwoThatFollowAThird_GetsAWarningIfTheyMayBeApart(string one, string other, bool warns)
    {
        var result = ImportedTexts.Of(Mount
            + $"primitive a Dummy\nprimitive b Dummy\norder o Mandatory: a b\ncolocation x {one}\ncolocation y {other}");

        Assert.Equal(warns, result.ToText().Contains("no Colocation", StringComparison.Ordinal));
    }

    [Fact]
    public void Variable_ThatThePlaybookSets_IsInserted() =>
        Assert.Equal("192.0.2.10", Import("own-variable-1.yml").Get("addr").Resource.Parameters["ip"]);

    [Theory]
    [InlineData("tgt", "group san addr target", true)]
    [InlineData("tgt", "group san target\norder first Mandatory: addr san", true)]
    [InlineData("tgt", "group san target addr", false)]
    [InlineData("lio-t", "group san addr target", false)]
    public void Address_BeforeATargetOfTgt_IsReported(string kind, string order, bool isReported)
    {
        var result = ImportedTexts.Of(
            Pair + $"primitive target iSCSITarget params iqn=iqn.2026-01.org.example:a implementation={kind}\n{order}");

        Assert.Equal(isReported, result.ToText().Contains("start the address last", StringComparison.Ordinal));
    }

    private static void Finds(ImportResult result, string finding) =>
        Assert.StartsWith(finding, Assert.Single(Trial(result)), StringComparison.Ordinal);

    private static IReadOnlyList<string> Trial(ImportResult result) =>
        FailoverTrial.Run(result.Objects, DateTimeOffset.UnixEpoch);

    private static ImportResult Import(string name) =>
        Importer.ImportPaths([Path.Combine(AppContext.BaseDirectory, "Readings", name)]);
}
