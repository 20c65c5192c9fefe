using Microkernel.Model;
using Microkernel.Scheduling;
using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Observation;

namespace Microkernel.Import.Tests.Readings;

/// <summary>Where an address that prefers n1 goes while its check has no result on some hosts.</summary>
public class StoppedCheckTests
{
    private const string Address = "ip-192.0.2.10";

    [Theory]
    [InlineData("n2", null, null, "n2")]
    [InlineData("n2", null, "1", "n2")]
    [InlineData("n2", "0", null, "n2")]
    [InlineData("n1", null, "1", "n1")]
    [InlineData("n2", "1", "1", "n1")]
    [InlineData("n1", "0", "1", "n2")]
    [InlineData("nowhere", null, null, "n1")]
    [InlineData("nowhere", null, "1", "n2")]
    public void Address_IsMovedByResults_AndNotByTheirAbsence(string from, string? first, string? second, string to) =>
        Assert.All([0, -30], weight => Assert.Equal(to, Place(weight, from, [first, second])));

    [Fact]
    public void Address_WithoutAnyResult_StillLeavesAHostInStandby() =>
        Assert.Equal("n1", Place(weight: 0, "n2", [null, null], standby: "n2"));

    private static string? Place(int weight, string from, string?[] results, string standby = "")
    {
        var objects = ImportedTexts.OfHosts(Conf(110, weight), Conf(100, weight)).Objects;
        var nodes = objects.Where(one => one.Node is not null).Zip(results, (node, result) => new NodeObservation
        {
            Name = node.Name(),
            Id = node.Node.Id,
            Condition = NodeCondition.Online,
            Standby = node.Name() == standby,
            Attributes = result is null ? [] : new Dictionary<string, string> { ["track-proxy"] = result },
            Resources = [Seen(Address, node.Name() == from), Seen("track-proxy", result is not null)],
        });
        var plan = Scheduler.Plan(new()
        {
            Time = DateTimeOffset.UnixEpoch,
            Quorate = true,
            Configuration = ClusterConfiguration.FromObjects(objects),
            Nodes = [.. nodes],
        });
        return plan.Placements.Single(place => place.Resource == Address).Node;
    }

    private static ResourceObservation Seen(string resource, bool runs) =>
        new() { Resource = resource, State = runs ? ObservedState.Started : ObservedState.Stopped };

    private static string Conf(int priority, int weight) => $$"""
        vrrp_script proxy { script "pidof haproxy" }
        vrrp_instance front {
            priority {{priority}}
            virtual_ipaddress { 192.0.2.10/24 }
            track_script { proxy weight {{weight}} }
        }
        """;
}
