using Microkernel.Model;
using Microkernel.Model.Validation;
using Microkernel.V1;

namespace Microkernel.Import.Tests;

public class KeepalivedTests
{
    [Fact]
    public void Instance_OfTwoHosts_IsOneGroupThatPrefersTheHigherPriority()
    {
        var result = ImportedTexts.OfHosts(Conf(), Conf("priority 120"));

        Assert.Equal(["ip-192.0.2.10", "ip-192.0.2.11"], result.Get("front").Group.Members);
        Assert.Equal(["192.0.2.10", "24", "eth0"], result.Get("ip-192.0.2.10").Resource.Parameters.Values);
        Assert.Equal(["192.0.2.11", "32", "eth1", "web"], result.Get("ip-192.0.2.11").Resource.Parameters.Values);
        Assert.Equal((10_000, 12_000), (result.Get("front-n1").Location.Score, result.Get("front-n2").Location.Score));
        Assert.Equal(Scores.MinusInfinity, result.Get("front-link-eth0").Location.Rules[0].Score);
        Assert.DoesNotContain("hush", result.ToText(isVerbose: true) + result.ToYaml(), StringComparison.Ordinal);
        result.Reports(" 0 left out");
        result.Reports("only when it is fenced");
    }

    [Theory]
    [InlineData("", "keepalived_script,root")]
    [InlineData("user root", null)]
    public void Script_WithoutAUser_RunsAsKeepalivedScriptIfThatExists(string setting, string? user)
    {
        var text = $"vrrp_script alive {{\nscript /bin/true\n{setting}\n}}\n" + Conf("track_script {\nalive\n}");

        var result = Importer.Import(text, "keepalived.conf", new ImportOptions());

        Assert.Equal(user, result.Get("track-alive").Resource.Parameters.GetValueOrDefault("user"));
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData("nopreempt", Scores.Infinity)]
    [InlineData("nopreempt\nstate MASTER", 1)]
    public void Addresses_MoveBack_UnlessTheBestHostDoesNotPreempt(string settings, int stickiness) => Assert.Equal(
        stickiness, ImportedTexts.OfHosts(Conf("priority 9\nnopreempt"), Conf(settings)).Get("front").Group.Stickiness);

    [Fact]
    public void Instances_ThatShareOnlySomeAddresses_AreOneGroupWithEachOnce()
    {
        var result = ImportedTexts.OfHosts(Conf(), Conf().Replace("2.11", "2.12", StringComparison.Ordinal));

        var group = Assert.Single(result.Objects, one => one.Group is not null).Group;
        Assert.Equal(["ip-192.0.2.10", "ip-192.0.2.11", "ip-192.0.2.12"], group.Members);
        result.Reports("all move together");
    }

    [Fact]
    public void Address_OnAnotherInterface_NeedsThatLinkToo() => Assert.Equal(
        Scores.MinusInfinity, ImportedTexts.OfHosts(Conf()).Get("front-link-eth1").Location.Rules[0].Score);

    [Theory]
    [InlineData("conf.d/back.conf", true)]
    [InlineData("back.conf", true)]
    [InlineData("conf.d/back.conf.disabled", false)]
    [InlineData("retired/back.conf", false)]
    public void File_BesideTheMainOne_CountsOnlyIfItIsIncluded(string path, bool counts)
    {
        var result = Importer.Import(
        [
            Input("keepalived.conf", Conf() + "\ninclude /etc/keepalived/conf.d/*.conf"),
            Input(path, "vrrp_instance back { virtual_ipaddress { fd00::1 } }"),
        ]);

        Assert.Equal(counts, result.Objects.Any(one => one.Name() == "back"));
        result.Reports(counts ? " 0 left out" : "does not include this file");

        static ImportInput Input(string name, string text) =>
            new($"n1/{name}", $"n1/{name}", System.Text.Encoding.UTF8.GetBytes(text)) { Host = "n1" };
    }

    [Fact]
    public void SyncGroup_IsOneGroup() => Assert.Equal(3, ImportedTexts.OfHosts(Conf()
        + "\nvrrp_instance back { virtual_ipaddress { fd00::1 } }\nvrrp_sync_group all { group { front\nback } }")
        .Get("all").Group.Members.Count);

    [Theory]
    [InlineData("", 3000, "1")]
    [InlineData("weight 0", Scores.MinusInfinity, "0")]
    public void TrackedScript_CountsByItsWeight(string options, int score, string value)
    {
        var result = ImportedTexts.OfHosts(Conf($"track_script {{ proxy {options} }}"));

        var rule = result.Get("front-track-proxy").Location.Rules[0];
        var test = rule.When.Terms[0].Attribute;
        Assert.Equal((score, AttributeComparison.Equal, value), (rule.Score, test.Comparison, test.Value));
    }

    [Theory]
    [InlineData("", "track-proxy", "3", "2", null)]
    [InlineData("weight 5 reverse", "track-proxy-reversed", "2", "3", "true")]
    public void TrackedScript_KeepsRiseAndFall(string options, string name, string rise, string fall, string? invert)
    {
        var check = ImportedTexts.OfHosts(Conf($"track_script {{ proxy {options} }}")).Get(name).Resource.Parameters;

        Assert.Equal((rise, fall, invert), (check["rise"], check["fall"], check.GetValueOrDefault("invert")));
    }

    [Theory]
    [InlineData("test 'a #b' = 'a #b'", 0)]
    [InlineData("exit 3", 3)]
    [InlineData("""/bin/sh -c \"exit 4\" """, 4)]
    [InlineData("test a&b = a&c", 1)]
    [InlineData("echo a | grep -q b", 1)]
    public void TrackedScript_RunByAShell_EndsAsItsAuthorMeant(string script, int exitCode)
    {
        var check = ImportedTexts.OfHosts(Conf("track_script { proxy }", script)).Get("track-proxy").Resource;

        Assert.Equal(exitCode, Subprocess.Run("sh", "-c", check.Parameters["command"]).ExitCode);
    }

    [Fact]
    public void Address_ChangedWithoutItsNotifyScripts_IsRefused()
    {
        var result = ImportedTexts.OfHosts(Conf("notify /bin/all"));

        result.Get("ip-192.0.2.10").Resource.Parameters["ip"] = "192.0.2.20";
        Assert.Equal("front-notify", Assert.Single(ObjectValidator.ValidateSet(result.Objects)).Name);

        result.Get("front-notify").Resource.Parameters["address"] = "192.0.2.20";
        Assert.Empty(ObjectValidator.ValidateSet(result.Objects));
    }

    [Fact]
    public void NotifyScripts_ThatDiffer_StayWithTheirHosts()
    {
        var scripts = ImportedTexts.OfHosts(
            Conf("notify /bin/all\nnotify_master \"/bin/up n2\" proxy adm"),
            Conf("notify /bin/all\nnotify_master \"/bin/up n1\"")).Get("front-notify").Resource.Parameters;

        Assert.Equal(("192.0.2.10", "/bin/all"), (scripts["address"], scripts["any"]));
        Assert.Equal(("/bin/up n2", "/bin/up n1"), (scripts["on.n1.master"], scripts["on.n2.master"]));
        Assert.Equal("proxy:adm", scripts["on.n1.master-user"]);
    }

    [Theory]
    [InlineData("@n2 priority 90", "not followed")]
    [InlineData("priority ${P}", "not followed")]
    [InlineData("priority high", "expected a whole number")]
    [InlineData("interface ens3", "differ from n1/file")]
    [InlineData("track_script { other }", "no vrrp_script of this name")]
    [InlineData("notify_fault \"systemctl stop keepalived\"", "no longer moves an address")]
    public void Statement_ThatIsNotImported_IsReported(string statement, string remark) =>
        ImportedTexts.OfHosts(Conf(), Conf(statement)).Reports(remark);

    [Theory]
    [InlineData(100, 30, "differ from n1/file")]
    [InlineData(255, -30, "ignored weights at priority 255")]
    [InlineData(250, 30, "between 1 and 254")]
    [InlineData(20, -30, "between 1 and 254")]
    public void Weight_ThatCountedDifferently_IsReported(int priority, int weight, string remark) => ImportedTexts
        .OfHosts(Conf("track_script { proxy }"), Conf($"priority {priority}\ntrack_script {{ proxy weight {weight} }}"))
        .Reports(remark);

    [Fact]
    public void Weight_InASyncGroup_IsReported() => ImportedTexts.OfHosts(Conf("track_script { proxy }")
        + "\nvrrp_instance back { virtual_ipaddress { fd00::1 } }\nvrrp_sync_group all { group { front\nback } }")
        .Reports("ignored checks with a weight in a sync group");

    [Fact]
    public void TrackedScript_MayBeMissingOnAHost_WhichTheReportSays() =>
        ImportedTexts.OfHosts(Conf("track_script { proxy }")).Reports("if it cannot be run, it fails here");

    [Fact]
    public void File_OfNoKnownHost_SaysThatItsPriorityIsLost() =>
        ImportedTexts.Of(Conf()).Reports("no node is preferred");

    [Theory]
    [InlineData("}")]
    [InlineData("track_script {")]
    public void Braces_ThatDoNotMatch_AreAnError(string more) =>
        Assert.False(Importer.Import(Conf(more), "keepalived.conf").Succeeded);

    private static string Conf(string more = "", string script = "pidof haproxy") => $$"""
        ! The proxy's addresses
        vrrp_script proxy {
            script "{{script}}"
            timeout 600
            rise 3
            fall 2
            weight -30
        }
        vrrp_instance front
        {
            interface eth0 # outside
            authentication { auth_pass hush }
            virtual_ipaddress {
                192.0.2.10/24
                192.0.2.11 dev eth1 label eth1:web
            }
            {{more}}
        }
        """;
}
