using Microkernel.Core.Tests.Drivers;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.State;
using Microkernel.V1;

namespace Microkernel.Core.Tests.Attributes;

public sealed class AttributeOwnerTests
{
    private static readonly AttributeOfNode Uplinks = new("n1", "uplinks"), Promotion = new("n1", "promotion:data");

    [Fact]
    public async Task Attribute_ThatNobodyTold_IsFree()
    {
        await using var bench = await DriverBench.StartAsync();
        await bench.AddAsync("i0");

        Assert.Null(AttributeOwner.Of(ClusterSnapshot.Empty, Uplinks, reportedBy: null, bench.Host));
    }

    [Fact]
    public async Task Attribute_ThatAnAttachedDriverTold_IsItsOwn()
    {
        await using var bench = await DriverBench.StartAsync();
        await bench.AddAsync("i0");

        Assert.Equal("world", AttributeOwner.Of(Told("world"), Uplinks, reportedBy: null, bench.Host));
        Assert.Equal("world", AttributeOwner.Of(ClusterSnapshot.Empty, Uplinks, reportedBy: "world", bench.Host));
    }

    [Fact]
    public async Task Attribute_OfADriverThatIsGone_IsFree()
    {
        await using var bench = await DriverBench.StartAsync();
        await bench.AddAsync("i0");

        Assert.Null(AttributeOwner.Of(Told("bonding"), Uplinks, reportedBy: null, bench.Host));
    }

    [Fact]
    public async Task PromotionScore_OfADeclaredResource_BelongsToTheDriverOfItsAgent()
    {
        await using var bench = await DriverBench.StartAsync();
        await bench.AddAsync("i0");
        var snapshot = ClusterSnapshot.Empty.Declare(
            "data", found => found.Resource = new ResourceSpec { Agent = WorldAgent.FullName });

        Assert.Equal("world", AttributeOwner.Of(snapshot, Promotion, reportedBy: "thief", bench.Host));
    }

    private static ClusterSnapshot Told(string driver)
    {
        var snapshot = Snapshots.Online("n1").Attribute("n1", "uplinks", "2");
        snapshot.Attributes[Uplinks].Driver = driver;
        return snapshot;
    }
}
