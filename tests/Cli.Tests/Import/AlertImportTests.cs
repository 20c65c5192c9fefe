using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Import.Tests;

public class AlertImportTests
{
    private const string Cib = """
        <cib validate-with="pacemaker-3.7"><configuration><crm_config/><nodes><node id="1" uname="n1"/></nodes><resources/><constraints/>
        <alerts>
          <alert id="snmp" path="/usr/local/bin/alert_snmp.sh">
            <select><select_nodes/><select_fencing/><select_attributes><attribute id="x" name="standby"/></select_attributes></select>
            <meta_attributes id="m"><nvpair id="m1" name="timeout" value="15s"/><nvpair id="m2" name="timestamp-format" value="%H:%M"/></meta_attributes>
            <instance_attributes id="i"><nvpair id="i1" name="trap_community" value="hidden"/><nvpair id="i2" name="trap_version" value="2c"/></instance_attributes>
            <recipient id="r1" value="10.0.0.1"/>
            <recipient id="r2" value="10.0.0.2"><meta_attributes id="n"><nvpair id="n1" name="timeout" value="5s"/></meta_attributes></recipient>
          </alert>
        </alerts></configuration></cib>
        """;

    private const string Crm = """
        node n1
        alert snmp "/usr/local/bin/alert_snmp.sh" \
            attributes trap_community=hidden trap_version=2c \
            meta timeout=15s timestamp-format="%H:%M" \
            select nodes fencing attributes { standby } \
            to 10.0.0.1 \
            to { 10.0.0.2 meta timeout=5s }
        """;

    [Theory]
    [InlineData(Cib, "cib.xml")]
    [InlineData(Crm, "cluster.crm")]
    public void Import_AlertWithTwoRecipients_IsAnAlertForEachWithItsOwnValues(string text, string file)
    {
        var result = Importer.Import(text, file);

        Assert.True(result.Succeeded, result.ToText());
        var scripts = result.Objects.Where(o => o.Alert is not null).Select(o => o.Alert.Script).ToList();
        Assert.Equal([("10.0.0.1", 15L), ("10.0.0.2", 5L)], scripts.Select(
            script => (script.Recipient, script.Timeout.Seconds)));
        Assert.All(scripts, script =>
        {
            Assert.Equal(("/usr/local/bin/alert_snmp.sh", "%H:%M"), (script.Path, script.TimestampFormat));
            Assert.Equal([AlertKind.Node, AlertKind.Fencing], script.Kinds);
            Assert.Equal(["trap_version"], script.Parameters.Keys);
            Assert.Equal(
                "hidden",
                result.Objects.Single(o => o.Secret is not null
                    && o.Name() == script.SecretParameters["trap_community"].Secret).Secret.Values["trap_community"]);
        });
        Assert.Contains("not for changes of attributes", result.ToText(), StringComparison.Ordinal);
        Assert.DoesNotContain("hidden", result.ToText(), StringComparison.Ordinal);
    }

    [Fact]
    public void Import_AlertAsPcsConfigPrintsIt_HasPathRecipientAndOptions()
    {
        var result = Importer.Import("""
            Cluster Name: office
            Corosync Nodes:
             n1
            Pacemaker Nodes:
             n1

            Resources:
             Resource: a (class=ocf provider=heartbeat type=Dummy)

            Alerts:
             Alert: log (path=/usr/local/bin/alert_file.sh)
              Options: debug_exec_order=true
              Meta options: timeout=15s
              Recipients:
               Recipient: log-recipient (value=/var/log/alerts.log)
                Meta options: timestamp-format=%H:%M
            """, "pcs-config.txt");

        Assert.Equal(
            new ScriptAlert
            {
                Path = "/usr/local/bin/alert_file.sh",
                Recipient = "/var/log/alerts.log",
                Parameters = { ["debug_exec_order"] = "true" },
                Timeout = new() { Seconds = 15 },
                TimestampFormat = "%H:%M",
                User = "hacluster",
            },
            Assert.Single(result.Objects, o => o.Alert is not null).Alert.Script);
    }

    [Fact]
    public void Import_DisabledAlert_IsLeftOut() => Assert.DoesNotContain(
        Importer.Import(
            Cib.Replace("name=\"timeout\" value=\"15s\"", "name=\"enabled\" value=\"false\"", StringComparison.Ordinal),
            "cib.xml").Objects,
        o => o.Alert is not null);
}
