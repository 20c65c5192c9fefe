using Microkernel.Manifests;
using Microkernel.Model;

namespace Microkernel.Import.Tests;

/// <summary>What <c>pcs config</c> prints, as pcs 0.9 and 0.11 have it, means what the CIB says.</summary>
public class PcsConfigTests
{
    private const string Old = """
        Cluster Name: c
        Corosync Nodes:
         n1 n2
        Pacemaker Nodes:
         n1 n2

        Resources:
         Group: g
          Resource: ip (class=ocf provider=heartbeat type=IPaddr2)
           Attributes: cidr_netmask=24 ip=192.0.2.9
           Operations: monitor interval=10s (ip-monitor-interval-10s)
                       start interval=0s timeout=20s (ip-start-interval-0s)
         Master: ms
          Meta Attrs: master-max=1 interleave=true
          Resource: disk (class=ocf provider=linbit type=drbd)
           Attributes: drbd_resource=r0
           Operations: monitor interval=20s role=Master (disk-monitor-interval-20s)

        Stonith Devices:
        Fencing Levels:

        Location Constraints:
          Resource: g
            Enabled on: n1 (score:50) (id:location-g)
        Ordering Constraints:
          promote ms then start g (kind:Mandatory) (id:order-ms-g)
        Colocation Constraints:
          g with ms (score:INFINITY) (rsc-role:Started) (with-rsc-role:Master) (id:colocation-g-ms)

        Resources Defaults:
         resource-stickiness=7
        Operations Defaults:
         No defaults set

        Cluster Properties:
         stonith-enabled: false
        """;

    private const string New = """
        Cluster Name: c
        Corosync Nodes:
         n1 n2
        Pacemaker Nodes:
         n1 n2

        Resources:
          Group: g
            Resource: ip (class=ocf provider=heartbeat type=IPaddr2)
              Attributes: ip-instance_attributes
                cidr_netmask=24
                ip=192.0.2.9
              Operations:
                monitor: ip-monitor-interval-10s
                  interval=10s
                start: ip-start-interval-0s
                  interval=0s timeout=20s
          Clone: ms
            Meta Attributes: ms-meta_attributes
              interleave=true
              promotable=true
              promoted-max=1
            Resource: disk (class=ocf provider=linbit type=drbd)
              Attributes: disk-instance_attributes
                drbd_resource=r0
              Operations:
                monitor: disk-monitor-interval-20s
                  interval=20s role=Promoted

        Location Constraints:
          resource 'g' prefers node 'n1' with score 50 (id: location-g)
        Colocation Constraints:
          Started resource 'g' with Promoted resource 'ms' (id: colocation-g-ms)
            score=INFINITY
        Order Constraints:
          promote resource 'ms' then start resource 'g' (id: order-ms-g)
            kind=Mandatory

        Resources Defaults:
          Meta Attrs: build-resource-defaults
            resource-stickiness=7

        Cluster Properties: cib-bootstrap-options
          stonith-enabled=false
        """;

    private const string Cib = """
        <cib validate-with="pacemaker-3.7"><configuration>
        <crm_config><cluster_property_set id="o"><nvpair id="o1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
        <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
        <resources>
          <group id="g"><primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2">
            <instance_attributes id="a"><nvpair id="a1" name="ip" value="192.0.2.9"/><nvpair id="a2" name="cidr_netmask" value="24"/></instance_attributes>
            <operations><op id="m" name="monitor" interval="10s"/><op id="s" name="start" interval="0s" timeout="20s"/></operations></primitive></group>
          <clone id="ms"><meta_attributes id="b"><nvpair id="b1" name="promotable" value="true"/><nvpair id="b2" name="promoted-max" value="1"/>
            <nvpair id="b3" name="interleave" value="true"/></meta_attributes>
            <primitive id="disk" class="ocf" provider="linbit" type="drbd">
            <instance_attributes id="c"><nvpair id="c1" name="drbd_resource" value="r0"/></instance_attributes>
            <operations><op id="n" name="monitor" interval="20s" role="Promoted"/></operations></primitive></clone>
        </resources>
        <constraints>
          <rsc_location id="location-g" rsc="g" node="n1" score="50"/>
          <rsc_order id="order-ms-g" first="ms" first-action="promote" then="g" then-action="start" kind="Mandatory"/>
          <rsc_colocation id="colocation-g-ms" rsc="g" rsc-role="Started" with-rsc="ms" with-rsc-role="Promoted" score="INFINITY"/>
        </constraints>
        <rsc_defaults><meta_attributes id="d"><nvpair id="d1" name="resource-stickiness" value="7"/></meta_attributes></rsc_defaults>
        </configuration></cib>
        """;

    [Theory]
    [InlineData(Old)]
    [InlineData(New)]
    public void Import_PrintedConfiguration_IsThatOfTheCib(string printed) => Assert.Equal(Plain(Cib), Plain(printed));

    [Fact]
    public void Import_ConstraintInAnUnknownForm_IsNamedWithWhereItStandsInFull()
    {
        var result = Importer.Import(
            "Cluster Name: c\nColocation Constraints:\n  a beside b\n", "pcs.txt");

        Assert.Contains(
            "pcs cluster cib", Assert.Single(result.Report, e => e.Severity == ImportSeverity.LeftOut).Outcome,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Resources:\n Resource: two names (class=lsb type=a)\n", "pcs cluster cib")]
    [InlineData("Of A Later Version:\n something\n", "pcs cluster cib")]
    [InlineData("Quorum:\n  Options:\n    wait_for_all: 1\n", "corosync.conf")]
    public void Import_PartThatIsNotRead_IsNamedWithTheFileThatHasIt(string part, string file) =>
        Assert.Contains(file, Assert.Single(
            Importer.Import($"Cluster Name: c\n{part}", "pcs.txt").Report).Outcome, StringComparison.Ordinal);

    [Fact]
    public void Import_OptionsOfConstraintsAndNodes_Count()
    {
        var objects = Importer.Import("""
            Cluster Name: c
            Pacemaker Nodes:
             n1 n2

            Resources:
              Resource: a (class=ocf provider=pacemaker type=Dummy)
              Resource: b (class=ocf provider=pacemaker type=Dummy)

            Location Constraints:
              resource pattern '[ab]' avoids node 'n2' with score 5 (id: l)
            Ordering Constraints:
              start a then stop b (kind:Optional) (non-symmetrical) (Options: require-all=false) (id:o)

            Resources Defaults:
              Meta Attrs: d
                resource-stickiness=200 (id: d-resource-stickiness)

            Node Attributes:
             n1: rack=a
            """, "pcs.txt").Objects;

        Assert.Equal([-5, -5], objects.Where(o => o.Location is not null).Select(o => o.Location.Score));
        var order = objects.Single(o => o.Order is not null).Order;
        Assert.Equal((V1.OrderAction.Stop, false, false), (order.ThenAction, order.Symmetrical, order.RequireAll));
        Assert.Equal(200, objects.Single(o => o.Cluster is not null).Cluster.Stickiness);
        Assert.Equal("a", objects.Single(o => o.Node is not null && o.Name() == "n1").Node.Attributes["rack"]);
    }

    private static List<string> Plain(string text)
    {
        var result = Importer.Import(text, "config");
        Assert.True(result.Succeeded, result.ToText());
        return
        [
            .. result.Objects.Select(o => o.Clone()).Select(o =>
            {
                o.Metadata = new V1.ObjectMeta { Name = o.Name() };
                return ManifestWriter.ToYaml([o]).ReplaceLineEndings(" ");
            }).Order(StringComparer.Ordinal),
        ];
    }
}
