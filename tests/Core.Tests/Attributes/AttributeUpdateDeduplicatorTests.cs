using Microkernel.Core.Tests.Transitions;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.State;

namespace Microkernel.Core.Tests.Attributes;

public sealed class AttributeUpdateDeduplicatorTests
{
    private static readonly AttributeOfNode Status = new("n1", "status"), Other = new("n1", "other");

    private readonly AttributeUpdateDeduplicator _changes = new();

    [Fact]
    public void Change_ToldAgain_CountsOnce()
    {
        Assert.True(_changes.IsNew("ocf", Status, 7));
        Assert.False(_changes.IsNew("ocf", Status, 7));
        Assert.False(_changes.IsNew("ocf", Status, 6));
        Assert.True(_changes.IsNew("ocf", Status, 8));
    }

    [Fact]
    public void Change_OfAnotherAttributeOrDriver_CountsForItself()
    {
        Assert.True(_changes.IsNew("ocf", Status, 7));
        Assert.True(_changes.IsNew("ocf", Other, 6));
        Assert.True(_changes.IsNew("drbd", Status, 1));
    }

    [Fact]
    public void Change_WithoutANumber_AlwaysCounts()
    {
        Assert.True(_changes.IsNew("bonding", Status, 0));
        Assert.True(_changes.IsNew("bonding", Status, 0));
    }

    [Fact]
    public void Stored_IsWhatTheStreamHadToldBeforeTheWrite()
    {
        _changes.StreamedTo("ocf", 7);
        var written = _changes.Streamed;
        _changes.StreamedTo("ocf", 9);
        Assert.Equal(0u, _changes.StoredOf("ocf"));

        _changes.StoredTo(written);

        Assert.Equal(7u, _changes.StoredOf("ocf"));
    }

    [Fact]
    public void Attribute_OfTheCluster_IsSetOnAllNodes()
    {
        var snapshot = Snapshots.Online("n1", "n2", "n3");

        IEnumerable<string> SetBy(string name, string node) => NodeAttributes.SetBy(
            snapshot, new AttributeChange { Name = name, Node = node }, self: "n1").Select(at => at.Node).Order();

        Assert.Equal(["n1", "n2", "n3"], SetBy("cluster:primary", ""));
        Assert.Equal(["n1"], SetBy("status", ""));
        Assert.Equal(["n2"], SetBy("status", "n2"));
    }
}
