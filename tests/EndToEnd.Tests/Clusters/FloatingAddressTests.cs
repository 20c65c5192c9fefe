using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.MachineTests;
using Microkernel.EndToEnd.Probing;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>docs/operator-guide/services.md, on hosts without any fence device.</summary>
public sealed class FloatingAddressTests : LabTest
{
    private const string First = "vapp1", Second = "vapp2";

    private const string Create =
        "mkctl create address front 10.1.4.150/24 --check '/etc/init.d/httpd status' --interface service --prefer vapp1";

    private const string Import = """
        for host in vapp1:150 vapp2:100; do
        mkdir -p /run/site/${host%:*}
        cat >/run/site/${host%:*}/keepalived.conf <<END
        vrrp_script proxy {
            script "/etc/init.d/httpd status"
            interval 2
            timeout 5
        }
        vrrp_instance front {
            interface service
            priority ${host#*:}
            virtual_ipaddress {
                10.1.4.150/24
            }
            track_script {
                proxy
            }
        }
        END
        done
        mkctl import /run/site --apply
        """;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Address_CreatedOrImported_FollowsTheProxyAndTheLink(bool isImported)
    {
        await using var lab = await StartLabAsync(LabTopology.TwoNodes);
        await FormAsync(lab, isImported ? Import : Create);

        await lab[First].RunAsync("/etc/init.d/httpd stop");
        await IsOnAsync(lab, Second);
        await lab[First].RunAsync("/etc/init.d/httpd start");
        await IsOnAsync(lab, First);
        await lab.Links.UnplugAsync(First, LabTopology.Service);
        await IsOnAsync(lab, Second);
        await lab.Links.PlugAsync(First, LabTopology.Service);
        await IsOnAsync(lab, First);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Host_IsCutOff_TheOtherTakesTheAddressOnlyAfterAConfirmation(bool hasWitness)
    {
        await using var lab = await StartLabAsync(hasWitness ? LabTopology.Demo : LabTopology.TwoNodes);
        var cluster = await FormAsync(lab, Create);

        await lab.Links.IsolateAsync(First);
        await cluster.WaitForAsync(
            Second,
            status => status.Problems.Any(one => one.Code == (hasWitness ? "MK-NODE-UNCLEAN" : "MK-TWO-NODES")),
            "that it waits", Patience);
        await Eventually.TrueAsync(
            async () => await HasAddressAsync(lab, First) != hasWitness, "that only a minority gives it up", 120);
        Assert.False(await HasAddressAsync(lab, Second));

        await lab[First].KillAsync(Cancellation);
        await TypeAsync(lab, $"mkctl fence confirm {First} --i-know-it-is-off");
        await IsOnAsync(lab, Second);

        await TypeAsync(lab, "mkctl get all -l address=front -o yaml | mkctl delete -f -");
        await Eventually.TrueAsync(async () => !await HasAddressAsync(lab, Second), "the address to be gone");
    }

    [Fact]
    public async Task Check_EditedSoThatItFailsEverywhere_IsReportedAndTheAddressStays()
    {
        await using var lab = await StartLabAsync(LabTopology.TwoNodes);
        var cluster = await FormAsync(lab, Create);

        await TypeAsync(lab, "mkctl set front-check command=false");

        await cluster.WaitForAsync(
            Second,
            status => status.Problems.Any(one => one.Code == "MK-CHECK-FAILED"
                && status.Nodes.All(node => one.Message.Contains(node.Name, StringComparison.Ordinal))),
            "the failure on both hosts", Patience);
        await TypeAsync(lab, """
            mkctl plan | grep 'Nothing to do'
            mkctl set front-check spec.agent=check:port command= port=81 2>&1 | grep 'has not passed'
            """);
        Assert.True(await HasAddressAsync(lab, First));
        await TypeAsync(lab, "mkctl set front-check command='/etc/init.d/httpd status'");
        await lab[First].RunAsync("/etc/init.d/httpd stop");
        await IsOnAsync(lab, Second);
    }

    private static async Task<Cluster> FormAsync(Lab lab, string declare)
    {
        var cluster = await TestCluster.StartAsync(lab, new ClusterStack());
        await Task.WhenAll(new[] { First, Second }.Select(host => lab[host].RunAsync("/etc/init.d/httpd start")));
        await TypeAsync(lab, declare);
        await IsOnAsync(lab, First);
        await cluster.WaitForAsync(
            Second, status => status.Resources.All(one => one.State == RunState.Started), "all started", Patience);
        return cluster;
    }

    private static async Task TypeAsync(Lab lab, string commands) =>
        TestContext.Current.TestOutputHelper?.WriteLine(await lab[Second].RunAsync(
            $"exec 2>&1; PATH=$PATH:{Path.GetDirectoryName(ClusterPrograms.OnHost(ClusterPrograms.Client))}\n{commands}"));

    private static async Task<bool> HasAddressAsync(Lab lab, string host) => await lab[host].IsOnAsync(Cancellation)
        && (await lab[host].RunAsync($"ip -oneline address show to {Scenario.Url.Host}")).Length > 0;

    private static async Task IsOnAsync(Lab lab, string host)
    {
        await using var client = await HttpProbe.StartAsync(
            lab["client"], Scenario.Url, TimeSpan.FromMilliseconds(200), TimeSpan.FromSeconds(2));
        await client.WaitForAsync(answer => answer.Body == host, Patience);
        Assert.False(await HasAddressAsync(lab, host == First ? Second : First));
    }
}
