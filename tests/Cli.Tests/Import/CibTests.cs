using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Import.Tests;

/// <summary>What sets of values in a CIB mean for the resources and operations that they are for.</summary>
public class CibTests
{
    [Fact]
    public void Import_PropertiesInSeveralSets_ThatOfPacemakersToolsWins() => Assert.Equal(
        NoQuorumPolicy.Freeze,
        Import(options: """
            <cluster_property_set id="other" score="9"><nvpair id="a" name="no-quorum-policy" value="stop"/></cluster_property_set>
            <cluster_property_set id="cib-bootstrap-options"><nvpair id="b" name="no-quorum-policy" value="freeze"/></cluster_property_set>
            """).Single(o => o.Cluster is not null).Cluster.NoQuorumPolicy);

    [Fact]
    public void Import_DefaultOfFailures_IsThatOfOperationsThatAreNotDeclaredToo()
    {
        var resource = ResourceOf(Import(more: """
            <op_defaults><meta_attributes id="d"><nvpair id="d1" name="on-fail" value="block"/></meta_attributes></op_defaults>
            """), "a");

        Assert.Equal(
            [Operation.Start, Operation.Stop, Operation.Monitor],
            resource.Operations.Where(o => o.OnFail == OnFail.Block).Select(o => o.Operation));
    }

    [Fact]
    public void Import_DefaultsWithARuleOnTheAgent_AreThoseOfItsResourcesAlone()
    {
        var objects = Import(more: """
            <rsc_defaults>
              <meta_attributes id="r" score="1"><rule id="r1" boolean-op="and" score="0">
                <rsc_expression id="r2" class="ocf" provider="pacemaker" type="Stateful"/></rule>
                <nvpair id="r3" name="resource-stickiness" value="7"/></meta_attributes>
              <meta_attributes id="s"><nvpair id="s1" name="resource-stickiness" value="3"/></meta_attributes>
            </rsc_defaults>
            """);

        Assert.Equal(3, objects.Single(o => o.Cluster is not null).Cluster.Stickiness);
        Assert.Equal((false, 7), (ResourceOf(objects, "a").HasStickiness, ResourceOf(objects, "b").Stickiness));
    }

    [Fact]
    public void Import_DefaultsWithARuleOnTheTime_AreReported() => Assert.Contains(
        Importer.Import(Cib(string.Empty, """
            <rsc_defaults><meta_attributes id="r"><rule id="r1" score="0"><date_expression id="r2" operation="date_spec">
              <date_spec id="r3" hours="9-16"/></date_expression></rule>
              <nvpair id="r4" name="resource-stickiness" value="7"/></meta_attributes></rsc_defaults>
            """), "cib.xml").Report,
        e => e.Severity == ImportSeverity.NoCounterpart && e.Outcome.Contains("rule", StringComparison.Ordinal));

    [Fact]
    public void Import_UtilizationWithoutAStrategy_IsNotLookedAtAsBefore() => Assert.Equal(
        PlacementStrategy.None,
        Import(resource: "<utilization id=\"u\"><nvpair id=\"u1\" name=\"cpu\" value=\"64\"/></utilization>")
            .Single(o => o.Cluster is not null).Cluster.PlacementStrategy);

    [Fact]
    public void Import_SetSharedByReference_IsFollowedWithoutAWord()
    {
        var result = Importer.Import(Cib(string.Empty, string.Empty, """
            <meta_attributes id-ref="shared"/>
            """), "cib.xml");

        Assert.Equal(5, ResourceOf(result.Objects, "a").Priority);
        Assert.DoesNotContain(result.Report, e => e.Severity > ImportSeverity.ChangedMeaning);
    }

    [Fact]
    public void Import_RoleOfAStart_AsGraphicalToolsWroteIt_DoesNotLoseItsTimeout() => Assert.Equal(
        90,
        ResourceOf(Import(resource: """
            <operations><op id="o" name="start" interval="0" timeout="90s" role="Started" disabled="false"/></operations>
            """), "a").Operations.Single(o => o.Operation == Operation.Start).Timeout.Seconds);

    [Theory]
    [InlineData("password", "****", "masked")]
    [InlineData("login", "lrm://", "cibsecret get")]
    public void Import_SecretThatTheFileLacks_IsNamedAsMissing(string name, string value, string part)
    {
        var result = Importer.Import(Cib(string.Empty, string.Empty, $"""
            <instance_attributes id="i"><nvpair id="i1" name="{name}" value="{value}"/></instance_attributes>
            """), "cib.xml");

        Assert.Contains(part, Assert.Single(result.Report, e => e.Severity == ImportSeverity.LeftOut).Outcome,
            StringComparison.Ordinal);
    }

    [Fact]
    public void Import_Ticket_NamesTheResourcesThatWaitAtTheOtherSite() => Assert.Contains(
        Importer.Import(Cib(string.Empty, string.Empty, string.Empty, """
            <rsc_ticket id="t" ticket="T" rsc="a" loss-policy="stop"/>
            """), "cib.xml").Report,
        e => e.Outcome.EndsWith("set targetRole Stopped on a", StringComparison.Ordinal));

    [Fact]
    public void Import_ConstraintOnANodeThatLeft_DeclaresNoNode()
    {
        var result = Importer.Import(Cib(string.Empty, string.Empty, string.Empty, """
            <rsc_location id="l" rsc="a" node="gone" score="50"/>
            """), "cib.xml");

        Assert.Equal(["n1", "n2"], result.Objects.Where(o => o.Node is not null).Select(o => o.Name()));
        Assert.DoesNotContain(result.Objects, o => o.Location is not null);
        Assert.Contains(result.Report, e => e.Outcome.Contains("no node gone", StringComparison.Ordinal));
    }

    [Fact]
    public void Import_PingNode_IsNoMember() => Assert.Equal(
        ["n1"],
        Importer.Import("""
            <cib validate-with="pacemaker-1.2"><configuration><crm_config/><nodes>
              <node id="1" uname="n1" type="normal"/><node id="2" uname="10.0.0.1" type="ping"/></nodes>
            <resources/><constraints/></configuration></cib>
            """, "cib.xml").Objects.Where(o => o.Node is not null).Select(o => o.Name()));

    private static IReadOnlyList<V1.Object> Import(string options = "", string more = "", string resource = "")
    {
        var result = Importer.Import(Cib(options, more, resource), "cib.xml");
        Assert.True(result.Succeeded, result.ToText());
        return result.Objects;
    }

    private static ResourceSpec ResourceOf(IEnumerable<V1.Object> objects, string name) =>
        objects.Single(o => o.Resource is not null && o.Name() == name).Resource;

    private static string Cib(string options, string more, string resource = "", string constraint = "") => $"""
        <cib validate-with="pacemaker-3.7"><configuration><crm_config>{options}</crm_config>
        <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
        <resources>
          <primitive id="a" class="ocf" provider="pacemaker" type="Dummy">{resource}</primitive>
          <primitive id="b" class="ocf" provider="pacemaker" type="Stateful">
            <meta_attributes id="shared"><nvpair id="shared1" name="priority" value="5"/></meta_attributes></primitive>
        </resources><constraints>{constraint}</constraints>{more}</configuration></cib>
        """;
}
