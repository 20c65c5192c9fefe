using Microkernel.Kernel.State;
using Microkernel.V1;

namespace Microkernel.Core.Tests.Transitions;

/// <summary>Which resources a node has yet to be looked at for, where locations say where to look.</summary>
public sealed class DiscoveryTests
{
    [Theory]
    [InlineData(ResourceDiscovery.Always, "r", "r")]
    [InlineData(ResourceDiscovery.Never, "", "r")]
    [InlineData(ResourceDiscovery.Exclusive, "r", "")]
    public void Location_SaysWhereToLook_OthersNeedNotBeLookedAt(
        ResourceDiscovery discovery, string onNamed, string onOther)
    {
        var snapshot = Cluster(new LocationSpec { Resource = "r", Node = "n1", Discovery = discovery });

        Assert.Equal(onNamed, Unprobed(snapshot, "n1"));
        Assert.Equal(onOther, Unprobed(snapshot, "n2"));
    }

    [Fact]
    public void Location_OfAGroup_SaysItOfEachMember()
    {
        var snapshot = Cluster(
            new LocationSpec { Resource = "g", Node = "n1", Discovery = ResourceDiscovery.Exclusive })
            .Declare("g", o => o.Group = new GroupSpec { Members = { "r" } });

        Assert.Equal("r", Unprobed(snapshot, "n1"));
        Assert.Equal("", Unprobed(snapshot, "n2"));
    }

    private static ClusterSnapshot Cluster(LocationSpec location) => Snapshots.Online("n1", "n2")
        .Declare("r", o => o.Resource = new ResourceSpec { Agent = "lsb:r" })
        .Declare("l", o => o.Location = location);

    private static string Unprobed(ClusterSnapshot snapshot, string node) =>
        string.Join(",", Discovery.Unprobed(snapshot, node));
}
