using Microkernel.Import.Tests.Export;
using Microkernel.Manifests;
using Microkernel.Model;

namespace Microkernel.Import.Tests;

/// <summary>Commands of the crm shell mean what crmsh itself makes of them: both are imported and compared.</summary>
public class CrmShellTests
{
    private const string Resources = """
        primitive a ocf:pacemaker:Dummy op monitor interval=10
        primitive b ocf:pacemaker:Dummy op monitor interval=10
        primitive c ocf:pacemaker:Dummy op monitor interval=10
        primitive d ocf:pacemaker:Dummy op monitor interval=10
        primitive s ocf:pacemaker:Stateful op monitor interval=10 role=Promoted op monitor interval=11 role=Unpromoted
        ms m s
        property stonith-enabled=false
        """;

    public static TheoryData<string, string> Constructs => new()
    {
        {
            "orders", """
            order o1 Mandatory: a b c
            order o2 inf: [ a b ] c
            order o3 0: a ( b c ) d
            order o4 Serialize: a b
            order o5 inf: m:promote a:start
            order o6 optional: a:stop b:stop
            order o7 inf: a b symmetrical=false
            order o8 inf: a b c:stop
            order o9 inf: ( a b sequential=true ) c
            order o10 inf: a b require-all=false c
            order o11 Mandatory: [ a b ] ( c d:stop ) m:promote
            """
        },
        {
            "colocations", """
            colocation c1 inf: a m:Promoted
            colocation c2 -inf: b c
            colocation c3 100: a ( b c )
            colocation c5 mandatory: c d node-attribute=rack
            colocation c6 inf: ( a b ) m:Promoted
            colocation c7 -20: [ a b ] c
            """
        },
        {
            "locations", """
            location l1 a 100: n1
            location l2 b role=Started -inf: n2
            location l3 c rule #uname eq n1
            location l4 m rule $role=Promoted -inf: #uname ne n1 and defined #uname
            location l5 d rule 50: rack eq b or speed number:gt 5
            location l6 { a b } inf: n1
            location l7 /^[cd]$/ -20: n2
            location l8 a rule -inf: date spec hours=0-5
            location l9 b resource-discovery=never -inf: n1
            location l10 c rule speed: defined speed
            location l11 m role=Promoted 50: n1
            location l12 { a sequential=false b } inf: n2
            location l13 d rule 5: #uname eq n1 rule -5: #uname eq n2
            """
        },
        {
            "sets", """
            primitive e ocf:pacemaker:Dummy
            primitive f ocf:pacemaker:Dummy
            primitive g ocf:pacemaker:Dummy
            primitive h ocf:pacemaker:Dummy
            order night-batch Mandatory: h g:stop f:stop e
            order any-feed Mandatory: [h d:stop c] b
            order late-option Optional: ( h g:stop sequential=true ) a
            order carried-option Optional: sequential=no h e d:stop b:STOP
            order two-phases Mandatory: h e ( c b sequential=true ) symmetrical=false
            order in-turn Mandatory: [ h e sequential=true ] b:start m:promote
            order fresh-options Optional: h sequential=false e ( c ) b a
            colocation front 40: d:Started b:Started ( a m:Promoted )
            colocation spread -15: (d c b)
            location cellar { d ( c b ) m:Promoted } -30: n2
            rsc_ticket harbour quay: d m:Promoted loss-policy=freeze
            """
        },
        {
            "conditions", """
            location fast-disks d rule 70: disk eq nvme and firmware version:gte 4.2
            location small-hosts c rule -25: cores number:lt 8 or not_defined cores
            location by-battery b rule $id=charge battery: defined battery
            location not-the-annex a rule -inf: building string:ne main rule 15: floor lte 2
            location writer m rule $role=Promoted 200: uplink gt 1 rule $role=Promoted -inf: #uname eq n2
            location stocktaking d rule -inf: date in start=2031-01-02 end=2031-01-05
            location trial c rule 30: date in start=2030-06-01 weeks=6 and #uname eq n1
            location weekend b rule 45: date spec weekdays=6-7 months=4-9
            location lease a rule -60: date gt 2032-03-31 or date lt 2029-10-01
            """
        },
        {
            "resources", """
            PRIMITIVE e ocf:pacemaker:Dummy PARAMS state=/run/e META target-role=Stopped OP monitor interval=5 OCF_CHECK_LEVEL=10
            primitive f ocf:pacemaker:Dummy fake=1 meta migration-threshold=3
            primitive g @t params fake=2
            rsc_template t ocf:pacemaker:Dummy params state=/run/t op monitor interval=7
            group gr e f meta resource-stickiness=5
            clone cl a meta clone-max=2 interleave=true target-role=Started
            xml <rsc_colocation id="x1" score="INFINITY" rsc="b" with-rsc="gr"/>
            tag two c d
            location l11 two 10: n1
            monitor c:Started 20:5
            """
        },
        {
            "shared", """
            primitive h ocf:pacemaker:Dummy params $id=h-params state=/run/h op monitor $id=h-monitor interval=9
            primitive i ocf:pacemaker:Dummy params $id-ref=h-params
            primitive r ocf:pacemaker:Stateful
            ms mr r meta master-max=1 notify=true
            clone ca a meta promotable=false interleave=true globally-unique=false
            rsc_defaults $id=rd migration-threshold=3 failure-timeout=1h
            op_defaults on-fail=restart
            """
        },
        {
            "tickets", """
            rsc_ticket t1 T: a b loss-policy=stop
            rsc_ticket t2 U: m:Promoted
            """
        },
        {
            "properties", """
            node 1: n1 attributes rack=a utilization cpu=8
            primitive p stonith:fence_dummy params pcmk_host_list="n1 n2"
            primitive q stonith:fence_dummy params pcmk_host_list="n1 n2"
            fencing_topology attr:rack=a p q
            rsc_defaults rsc-options: resource-stickiness=7
            op_defaults op-options timeout=600
            property more-options: no-quorum-policy=freeze node-action-limit=3
            """
        },
    };

    [Theory]
    [MemberData(nameof(Constructs))]
    public async Task Import_Commands_GiveWhatTheXmlOfCrmshGives(string kind, string commands)
    {
        Assert.SkipUnless(Pacemaker.IsInstalled && Pacemaker.HasShell, "crmsh or pacemaker-cli-utils is not installed");
        var text = $"{Resources}\n{commands}\n";
        var xml = await Pacemaker.LoadAsync(text, ["n1", "n2"]);

        var own = Importer.Import($"node 1: n1\nnode 2: n2\n{text}", $"{kind}.crm");
        var shell = Importer.Import(xml, "cib.xml");

        Assert.True(own.Succeeded && shell.Succeeded, own.ToText() + shell.ToText());
        Assert.DoesNotContain(own.Report, e => e.Severity == ImportSeverity.LeftOut);
        Assert.Equal(Plain(shell), Plain(own));
        Assert.Equal(Tickets(shell), Tickets(own));
    }

    [Theory]
    [InlineData("( a b c", 22, "Expected \")\" for this \"(\"")]
    [InlineData("[ a b ) c", 22, "Expected \"]\" for this \"[\"")]
    [InlineData("( a [ b c ] ) d", 22, "sets cannot be nested")]
    [InlineData("a b c] d", 27, "Expected a resource, found \"]\"")]
    [InlineData("a ( ) b", 26, "Expected a resource, found \")\"")]
    [InlineData("a b c sequential=often", 28, "found \"sequential=often\"")]
    [InlineData("a b c ordered=true", 28, "sequential=true|false or require-all=true|false")]
    [InlineData("", 1, "Expected a resource")]
    public void Import_MalformedSet_IsLeftOutWithItsPlace(string sets, int column, string message)
    {
        var result = Importer.Import($"order bad Mandatory: {sets}\n{Resources}\n", "cluster.crm");

        var entry = Assert.Single(result.Report, e => e.Severity == ImportSeverity.LeftOut);
        Assert.Contains(message, entry.Outcome, StringComparison.Ordinal);
        Assert.Equal((1, column), (entry.Line, entry.Column));
        Assert.DoesNotContain(result.Objects, o => o.Order is not null);
    }

    private static List<string> Tickets(ImportResult result) =>
        [.. result.Report.Where(e => e.Outcome.Contains("ticket", StringComparison.Ordinal)).Select(e => e.Outcome)];

    // Where each came from does not matter.
    private static List<string> Plain(ImportResult result) =>
    [
        .. result.Objects.Select(o => o.Clone()).Select(o =>
        {
            o.Metadata = new V1.ObjectMeta { Name = o.Name() };
            return ManifestWriter.ToYaml([o]).ReplaceLineEndings(" ");
        }).Order(StringComparer.Ordinal),
    ];
}
